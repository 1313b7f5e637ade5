/**
 * Finds log files that are copies of other files in the same input, so that their records are not counted
 * twice.
 */
import { takeTurns } from '#common/take-turns';
import { type Located, readPart } from '../files/content.ts';
import { readRotation } from '../files/rotation.ts';
import { END_BYTES, filePart, tryReading } from './parsers/probe/file-ends.ts';

/** Shorter files may be equal by chance. */
const MIN_BYTES = 256;
/** Shorter prefixes may be equal by chance, when two nodes start within a second. */
const MIN_PREFIX_BYTES = 2_048;
/** Thousands of logs may start with the same banner, so each is compared only with those nearest in size. */
const MAX_COMPARED = 8;
const CHUNK_BYTES = 4 * 2 ** 20;

/**
 * A word or a date in a file name that marks a copy, such as `backup` or `(1)`, and does not name the program
 * that wrote the log.
 */
const OF_COPY =
  /(?<![a-z])(?:cop(?:y|ies)|dup(?:licate)?|backups?|bak|old|new|orig(?:inal)?|saved|previous|current|latest|errors?|all|combined|bundle|collect(?:ed|ion)?|dump|snapshot|export|download|archive|capture)(?![a-z])|\(\d{1,3}\)|20\d\d-?[01]\d-?[0-3]\d/i;

type Sized = Located & { bytes: number };

/**
 * Finds the files that equal another file or a prefix of it, byte for byte: logs that were collected twice, possibly
 * while growing. The logs of replicas are no copies. Among equal files the one with the shortest path is the original.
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
      if (areReplicas(file.path, other.path) || !(await isCopy(file, other, signal))) continue;
      originals.set(file, other);
      break;
    }
    if (!originals.has(file)) kept.push(file);
    byBeginning.set(beginning, kept);
  }
  return originals;
}

/**
 * Whether two paths name different writers, which may log the same, such as `web-1` and `web-2` or `east` and `west`.
 * A copy has the name of its original, perhaps with more words or folders.
 */
function areReplicas(path: string, other: string): boolean {
  const [parts = [], others = []] = [path, other].map((full) =>
    readRotation(full.replaceAll('\\', '/'), () => false).source.split('/'),
  );
  const differ = (name: string, depth: number): boolean => {
    const names = [name, others[depth] ?? ''];
    const [a = [], b = []] = names.map((text) => text.split(/[\s._-]+/));
    const [onlyA, onlyB] = [a.filter((word) => !b.includes(word)), b.filter((word) => !a.includes(word))];
    // In folder names, a word such as `backup` counts even if both names have it. In file names it counts
    // only if one name lacks it, because `backup-1.log` and `backup-2.log` are replicas of a service.
    const isOfCopy = OF_COPY.test((depth < parts.length - 1 ? names : [...onlyA, ...onlyB]).join(' '));
    return onlyA.length > 0 && onlyB.length > 0 && !isOfCopy;
  };
  return parts.length === others.length && parts.some(differ);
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
