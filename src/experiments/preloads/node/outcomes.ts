/** Words the outcome of a call without its content, and makes the errors of one that is cut. */

import { Buffer } from 'node:buffer';
import { builtin } from './builtins.ts';
import { field } from './wrap.ts';

export function codeOf(error: unknown): string {
  const code = field(error, 'code');
  return typeof code === 'string' ? code : 'error';
}

/** `12 bytes 3fa2c1` */
export function digest(content: string | NodeJS.ArrayBufferView): string {
  const hash = builtin('node:zlib').crc32(content) >>> 8;
  return `${Buffer.byteLength(content)} bytes ${hash.toString(16).padStart(6, '0')}`;
}

export function errnoOf(code: 'EIO' | 'ECONNRESET'): number {
  return -builtin('node:os').constants.errno[code];
}

/** As Node.js words the end of a call whose signal was aborted. */
export function abortError({ reason }: AbortSignal): Error {
  const error = new Error('The operation was aborted', { cause: reason });
  return Object.assign(error, { code: 'ABORT_ERR', name: 'AbortError' });
}

/** As Node.js words the failure of a system call. */
export function systemError(code: 'EIO' | 'ECONNRESET', syscall: string, message: string, more = {}): Error {
  return Object.assign(new Error(message), { errno: errnoOf(code), code, syscall }, more);
}
