import { createReadStream, fstatSync } from 'node:fs';
import { UserError } from '../user-error.ts';
import type { Content } from './content.ts';
import { reasonOf } from './file-error.ts';
import { type Spool, SpoolError } from './spool.ts';

/** What shells pass for `<(command)`. */
const DESCRIPTOR_PATH = /^\/(?:dev|proc\/self)\/fd\/(\d{1,6})$/;

/** The file descriptor that a path stands for: `-` and `/dev/stdin` are 0. Undefined for other paths. */
function descriptorOf(path: string): number | undefined {
  if (path === '-' || path === '/dev/stdin') return 0;
  const digits = DESCRIPTOR_PATH.exec(path)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** The file name under which a pipe's data appears in answers; undefined for a path that names no pipe. */
export function pipeName(path: string): string | undefined {
  const descriptor = descriptorOf(path);
  if (descriptor === undefined) return undefined;
  return descriptor === 0 ? 'stdin' : `pipe${descriptor}`;
}

/**
 * Reads standard input or another inherited descriptor to its end, into the spool.
 * @throws UserError where it is not open, or too large
 */
export async function readPipe(path: string, spool: Spool): Promise<Content> {
  const descriptor = descriptorOf(path) ?? 0;
  const start = spool.size;
  try {
    const stats = fstatSync(descriptor);
    const stream = descriptor === 0 ? process.stdin : createReadStream(path);
    if (!stream.readableEnded) for await (const chunk of stream) spool.append(chunk);
    return spool.contentFrom(start, stats.isFile() ? stats.mtimeMs : Date.now());
  } catch (error) {
    const why = error instanceof SpoolError ? error.message : reasonOf(error);
    throw new UserError(`Cannot read ${descriptor === 0 ? 'standard input' : path}: ${why}.`);
  }
}
