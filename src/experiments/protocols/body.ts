/**
 * What HTTP/1.1, HTTP/2 and WebSocket share: collects the start of a body, decompresses it, and turns it into words
 * with secrets masked. The words of a message are its printable text on one line, which logs show and by which faults
 * select it.
 */

import { brotliDecompressSync, constants, unzipSync, type ZlibOptions, zstdDecompressSync } from 'node:zlib';
import { REDACTED } from '#common/safety/secrets/redaction';
import { MAX_MESSAGE_BYTES, type Message } from './dissector.ts';
import { evidenceOf, learnPayload, namesSecret, veiled } from './secrets.ts';
import { sizeWords, wordsOf } from './words.ts';

type Decompress = (bytes: Buffer, options: ZlibOptions) => Buffer;

/** A body may grow to four times the kept bytes. Of one that grows more, only a prefix is decompressed. */
const MAX_DECOMPRESSED_BYTES = 4 * MAX_MESSAGE_BYTES;
const SIGNATURE_BYTES = 128;
const brotli: Decompress = (bytes, options) =>
  brotliDecompressSync(bytes, { ...options, finishFlush: constants.BROTLI_OPERATION_FLUSH });
const zstd: Decompress = (bytes, { maxOutputLength }) =>
  zstdDecompressSync(bytes, { maxOutputLength, finishFlush: constants.ZSTD_e_flush });
const DECOMPRESSORS = new Map<string, Decompress>([
  ['gzip', unzipSync],
  ['deflate', unzipSync],
  ['br', brotli],
  ['zstd', zstd],
]);

/** The start of a body that arrives in parts. */
export class Body {
  /** The size of all parts, including those that were not kept. */
  size = 0;
  private parts: Buffer[] = [];

  add(bytes: Buffer): void {
    const room = MAX_MESSAGE_BYTES - this.size;
    if (room > 0 && bytes.length > 0) this.parts.push(Buffer.copyBytesFrom(bytes, 0, room));
    this.size += bytes.length;
  }

  /** Returns what was kept, and starts again. */
  take(): Buffer {
    const { parts } = this;
    this.parts = [];
    this.size = 0;
    return parts.length === 1 && parts[0] ? parts[0] : Buffer.concat(parts);
  }
}

/** Decompresses the bytes or, if the result would be too large, a prefix of them. Undefined if they are not valid. */
export function decompressStart(
  bytes: Buffer,
  decompress: Decompress,
): { plain: Buffer; isWhole: boolean } | undefined {
  const options = { finishFlush: constants.Z_SYNC_FLUSH, maxOutputLength: MAX_DECOMPRESSED_BYTES };
  let [tooShort, tooLong] = [0, bytes.length + 1];
  // Each further try goes a quarter of the way from the prefix that gave nothing to the one that gave too much.
  for (let length = bytes.length; length > tooShort; length = tooShort + ((tooLong - tooShort + 2) >> 2)) {
    try {
      const [plain, isWhole] = [decompress(bytes.subarray(0, length), options), length === bytes.length];
      if (isWhole || plain.length > 0) return { plain, isWhole };
      // Zstandard gives nothing until a block is complete.
      tooShort = length;
    } catch (error) {
      if (!(error instanceof RangeError)) break;
      tooLong = length;
    }
  }
  return undefined;
}

/** The words of a body, or its size if its encoding cannot be read. */
export function bodyWords(bytes: Buffer, encoding = 'identity'): string {
  if (bytes.length === 0) return '';
  if (encoding === 'identity') return plainWords(bytes);
  const decompress = DECOMPRESSORS.get(encoding);
  const plain = decompress && decompressStart(bytes, decompress)?.plain;
  return plain?.length ? plainWords(plain) : sizeWords(bytes.length);
}

function plainWords(bytes: Buffer): string {
  const words = withoutSecretParts(wordsOf(bytes));
  const end = endOfSecretKey(bytes, words);
  if (end === undefined || end >= words.length) return words;
  // The word after the key may be its secret, so it is learned, to be masked wherever else it appears.
  learnPayload(words.slice(end).trimStart().split(' ', 1).join(), 'near');
  return `${words.slice(0, end)} ${REDACTED}`;
}

/**
 * Whether bytes begin unlike text: with control characters, or with the line feed that tags a Protocol Buffer's first
 * field.
 */
export function isBinary(bytes: Buffer): boolean {
  return /[^\t\n\r -\xff]|^\n/.test(bytes.toString('latin1', 0, SIGNATURE_BYTES));
}

/** How many characters are searched for a key that names a secret, which is more than a log line shows. */
const KEY_CHARS = 2_000;
/**
 * Matches a key, starting at three letters that could begin a word, so that stray binary bytes before it are skipped.
 */
const KEY = /(?:[A-Za-z][a-z]{2}|[A-Z]{3})[\w:/.-]*/g;

/**
 * The end of the first key that names a secret in the words of binary content, such as a Protocol Buffer or a Raft
 * entry. The fields are not known, so any later word may be the value. A word within a sentence does not count as a
 * key.
 */
export function endOfSecretKey(bytes: Buffer, words: string): number | undefined {
  if (!isBinary(bytes)) return undefined;
  const start = bytes.toString('latin1', 0, 2 * KEY_CHARS);
  for (const { 0: word, index } of words.slice(0, KEY_CHARS).matchAll(KEY)) {
    if (!namesSecret(word)) continue;
    const at = start.indexOf(word);
    const [before, after] = [start.slice(Math.max(0, at - 2), at), start.slice(at + word.length)];
    if (at < 0 || !(/^[a-z] $/i.test(before) || /^ [a-z]{2}/i.test(after))) return index + word.length;
  }
  return undefined;
}

/** The words of a further part of a body, or its size if it has bytes but no words. Empty for blank lines. */
export function partWords(bytes: Buffer, encoding: string | undefined): string {
  const isBlank = (byte: number): boolean => byte === 0x20 || byte === 0x0a || byte === 0x0d;
  return bodyWords(bytes, encoding) || (bytes.every(isBlank) ? '' : sizeWords(bytes.length));
}

/** The start of a field of a multipart form (RFC 7578). Its value runs to the next boundary. */
const FORM_PART = /form-data; name="([^"]{1,200})"/;

function withoutSecretParts(words: string): string {
  if (!words.includes('form-data; name=')) return words;
  const [boundary = ''] = words.split(' ', 1);
  const mask = (part: string): string => {
    const found = FORM_PART.exec(part);
    if (!found || !namesSecret(found[1])) return part;
    const end = found.index + found[0].length;
    return `${part.slice(0, end)} ${veiled(true, part.slice(end), evidenceOf(found[1]))} `;
  };
  return words.split(boundary).map(mask).join(boundary);
}

/** Whether a media type is that of a long-lived response, whose head is reported without waiting for the body. */
export function isStreamType(type = ''): boolean {
  return /event-stream|ndjson|jsonl|json-seq|stream\+json|stream=|x-mixed-replace/.test(type);
}

export function httpOutcome(status: number): Message['outcome'] {
  if (status >= 500) return 'failed';
  return status >= 400 ? 'rejected' : undefined;
}
