/**
 * Summarizes the result of a reported call without revealing its content, and makes the errors with which an injected
 * fault fails a call.
 */

import { Buffer } from 'node:buffer';
import { builtin } from './builtins.ts';
import { field } from './wrap.ts';

export function codeOf(error: unknown): string {
  const code = field(error, 'code');
  return typeof code === 'string' ? code : 'error';
}

/** The size and a short hash of some content, such as `12 bytes 3fa2c1`. */
export function digest(content: string | NodeJS.ArrayBufferView): string {
  const hash = builtin('node:zlib').crc32(content) >>> 8;
  return `${Buffer.byteLength(content)} bytes ${hash.toString(16).padStart(6, '0')}`;
}

export function errnoOf(code: 'EIO' | 'ECONNRESET'): number {
  return -builtin('node:os').constants.errno[code];
}

/** The error that Node.js gives for a call whose signal was aborted. */
export function abortError({ reason }: AbortSignal): Error {
  const error = new Error('The operation was aborted', { cause: reason });
  return Object.assign(error, { code: 'ABORT_ERR', name: 'AbortError' });
}

/** An error like the one that Node.js gives for a failed system call. */
export function systemError(code: 'EIO' | 'ECONNRESET', syscall: string, message: string, more = {}): Error {
  return Object.assign(new Error(message), { errno: errnoOf(code), code, syscall }, more);
}
