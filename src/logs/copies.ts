import { takeTurns } from '../common/take-turns.ts';
import { type Located, readPart } from '../input/files/content.ts';
import { END_BYTES, filePart, tryReading } from './formats/probe/file-ends.ts';

/** Shorter files may be equal by chance. */
const MIN_BYTES = 256;
/** Shorter prefixes may be equal by chance, when two nodes start within a second. */
const MIN_PREFIX_BYTES = 2_048;
/** Thousands of logs may start with the same banner, so each is compared only with those nearest in size. */
const MAX_COMPARED = 8;
const CHUNK_BYTES = 4 * 2 ** 20;

type Sized = Located & { bytes: number };

/**
 * Finds the files that equal another file or a prefix of it, byte for byte: logs that were collected twice, possibly
 * while growing. Among equal files the one with the shortest path is the original.
 * @returns the original of each copy
 */
export async function findCopies<File extends Sized>(
  files: readonly File[],
  signal: AbortSignal | undefined,
): Promise<Map<File, File>> {
  const originals = new Map<File, File>();
  const byBeginning = new Map<string, File[]>();
  for (const file of files.toSorted((a, b) => b.bytes - a.bytes || a.path.length - b.path.length)) {
    if (file.bytes < MIN_BYTES) break;
    signal?.throwIfAborted();
    const beginning = filePart(file, 0, MIN_BYTES);
    if (beginning.length < MIN_BYTES) continue;
    const kept = byBeginning.get(beginning) ?? [];
    for (const other of kept.slice(-MAX_COMPARED)) {
      if (!(await isCopy(file, other, signal))) continue;
      originals.set(file, other);
      break;
    }
    if (!originals.has(file)) kept.push(file);
    byBeginning.set(beginning, kept);
  }
  return originals;
}

async function isCopy(file: Sized, other: Sized, signal: AbortSignal | undefined): Promise<boolean> {
  if (file.bytes !== other.bytes && file.bytes < MIN_PREFIX_BYTES) return false;
  // The end is compared first, because timestamps make nearly all different logs differ there.
  const end = Math.max(0, file.bytes - END_BYTES);
  if (!haveEqualPart(file, other, end, file.bytes - end)) return false;
  for (let from = 0; from < end; from += CHUNK_BYTES) {
    await takeTurns();
    signal?.throwIfAborted();
    if (!haveEqualPart(file, other, from, Math.min(CHUNK_BYTES, end - from))) return false;
  }
  return true;
}

function haveEqualPart(file: Located, other: Located, from: number, length: number): boolean {
  const [own, others] = [file, other].map((located) =>
    tryReading(located, (content) => readPart(content, from, length)),
  );
  return own !== undefined && others !== undefined && own.equals(others);
}
