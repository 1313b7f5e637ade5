import type { LogFile } from '../event.ts';
import { END_BYTES, filePart } from '../formats/probe/file-ends.ts';

/** Shorter files may hold the same by chance. */
const MIN_BYTES = 256;
/** So may the beginnings of longer ones, where two nodes start within a second. */
const MIN_BEGINNING = 2_048;
/** Thousands of logs may begin with one banner: each is held against the nearest in size alone. */
const MOST_COMPARED = 8;

type Sized = Pick<LogFile, 'path' | 'bytes' | 'content'>;

/**
 * Leaves out files that hold the same as another, or as its beginning: logs that were collected twice, perhaps while they
 * grew. Of equal ones that with the shortest path stays. Both ends are compared: with their times, no two logs are alike there.
 */
export function withoutCopies<File extends Sized>(
  files: readonly File[],
  onCopy: (path: string) => void,
): File[] {
  const copies = new Set<File>();
  const byBeginning = new Map<string, File[]>();
  for (const file of files.toSorted((a, b) => b.bytes - a.bytes || a.path.length - b.path.length)) {
    const beginning = filePart(file, 0, MIN_BYTES);
    if (beginning.length < MIN_BYTES) continue;
    const kept = byBeginning.get(beginning) ?? [];
    if (kept.slice(-MOST_COMPARED).some((other) => isCopy(file, other))) copies.add(file);
    else kept.push(file);
    byBeginning.set(beginning, kept);
  }
  return files.filter((file) => {
    if (copies.has(file)) onCopy(file.path);
    return !copies.has(file);
  });
}

function isCopy(file: Sized, other: Sized): boolean {
  if (file.bytes !== other.bytes && file.bytes < MIN_BEGINNING) return false;
  const length = Math.min(END_BYTES, file.bytes);
  return [file.bytes - length, 0].every(
    (from) => filePart(file, from, length) === filePart(other, from, length),
  );
}
