/**
 * Input that is not a file on disk: pasted text, standard input and other pipes. Each has a path that stands for it. A
 * pipe can be read only once, so it is copied to the spool, a temporary file.
 */
import { createHash } from 'node:crypto';
import { createReadStream, fstatSync } from 'node:fs';
import { LRUCache } from 'lru-cache';
import { errorReason } from '#common/errors';
import { UserError } from '#common/user-error';
import { bufferContent, type Content } from './content.ts';
import { type Spool, SpoolError } from './spool.ts';

/** The file name under which pasted text appears in answers. */
export const PASTED_NAME = 'pasted';
const PASTED_PATH = /^pasted:[0-9a-f]{12}$/;
const MAX_KEPT = 16;

/** In memory only. An analysis keeps its own reference beyond eviction. */
const kept = new LRUCache<string, Content>({ max: MAX_KEPT });

/**
 * Keeps pasted log lines and returns a path that stands for them, so that a follow-up call need not repeat the text.
 * @throws UserError where the text is blank
 */
export function keepPasted(text: string): string {
  if (text.trim() === '') throw new UserError('"text" is empty. Pass the log lines, or use "paths".');
  // A paste usually lacks its last line feed, which in a file is a sign of a crash.
  const bytes = Buffer.from(/[\r\n]$/.test(text) ? text : `${text}\n`);
  const path = `${PASTED_NAME}:${createHash('sha256').update(bytes).digest('hex').slice(0, 12)}`;
  kept.set(path, bufferContent(bytes, Date.now()));
  return path;
}

/** Whether a path is one that {@link keepPasted} gives. */
export function isPasted(path: string): boolean {
  return PASTED_PATH.test(path);
}

/** @throws UserError where the text is no longer kept */
export function pastedContent(path: string): Content {
  const content = kept.get(path);
  if (content !== undefined) return content;
  throw new UserError(`The text of ${path} is no longer cached. Pass it as "text" to analyze_logs again.`);
}

/** What shells pass for `<(command)`. */
const DESCRIPTOR_PATH = /^\/(?:dev|proc\/self)\/fd\/(\d{1,6})$/;

/** The file descriptor that a path stands for: `-` and `/dev/stdin` are 0. Undefined for other paths. */
function parseDescriptor(path: string): number | undefined {
  if (path === '-' || path === '/dev/stdin') return 0;
  const digits = DESCRIPTOR_PATH.exec(path)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** The file name under which a pipe's data appears in answers; undefined for a path that names no pipe. */
export function pipeName(path: string): string | undefined {
  const descriptor = parseDescriptor(path);
  if (descriptor === undefined) return undefined;
  return descriptor === 0 ? 'stdin' : `pipe${descriptor}`;
}

/**
 * Reads standard input or another inherited descriptor to its end, into the spool.
 * @throws UserError where it is not open, or too large
 */
export async function readPipe(path: string, spool: Spool): Promise<Content> {
  const descriptor = parseDescriptor(path) ?? 0;
  const start = spool.size;
  try {
    const stats = fstatSync(descriptor);
    const stream = descriptor === 0 ? process.stdin : createReadStream(path);
    if (!stream.readableEnded) for await (const chunk of stream) spool.append(chunk);
    return spool.contentFrom(start, stats.isFile() ? stats.mtimeMs : Date.now());
  } catch (error) {
    const why = error instanceof SpoolError ? error.message : errorReason(error);
    throw new UserError(`Cannot read ${descriptor === 0 ? 'standard input' : path}: ${why}.`);
  }
}
