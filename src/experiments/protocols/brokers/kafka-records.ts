/**
 * Shows the keys and values in Kafka's record batches as one line of text, with secrets masked. Headers are left out.
 */

import { gunzipSync, zstdDecompressSync } from 'node:zlib';
import { REDACTED } from '#common/safety/secrets/redaction';
import { decompressStart } from '../body.ts';
import { MAX_MESSAGE_BYTES } from '../dissector.ts';
import { namesSecret, veiled } from '../secrets.ts';
import { joinWords, sizeWords, wordsOf } from '../words.ts';
import { Cursor, readAsFarAsKept } from './cursor.ts';

const CODECS = ['', 'gzip', 'snappy', 'lz4', 'zstd'];
const DECOMPRESSORS = new Map<string, Parameters<typeof decompressStart>[1]>([
  ['gzip', gunzipSync],
  ['zstd', (bytes, { maxOutputLength }) => zstdDecompressSync(bytes, { maxOutputLength })],
]);
const FORMAT = 2;
const IS_CONTROL = 0x20;
/** The bytes between the attributes of a batch and its records: offsets, times, the producer, and the count. */
const BATCH_FIELD_BYTES = 38;
/** Each decompression uses up at least this much of a message's limit, which bounds the number of decompressions. */
const DECOMPRESSION_BYTES = 4096;

function readBytes(cursor: Cursor): Buffer | undefined {
  // Lengths are in zigzag form, where odd numbers are negative.
  const length = cursor.varint();
  return length % 2 === 1 ? undefined : cursor.takeUpTo(length / 2);
}

/** Reads the records of one message, up to a limit for all of them. */
export class Records {
  #room = MAX_MESSAGE_BYTES;

  words(bytes: Buffer, isSecret: boolean): string {
    if (bytes.length === 0) return '';
    if (isSecret) return REDACTED;
    const batches = new Cursor(bytes);
    const words: string[] = [];
    readAsFarAsKept(() => {
      while (batches.left > 0 && this.#room > 0) {
        batches.take(8);
        this.#readBatch(new Cursor(batches.takeUpTo(batches.unsigned(4))), words);
      }
    });
    return joinWords(words) || sizeWords(bytes.length);
  }

  #readBatch(batch: Cursor, words: string[]): void {
    batch.take(4);
    if (batch.unsigned(1) !== FORMAT) return;
    batch.take(4);
    const attributes = batch.unsigned(2);
    batch.take(BATCH_FIELD_BYTES);
    if (attributes & IS_CONTROL) {
      words.push('(end of a transaction)');
      return;
    }
    const codec = CODECS[attributes & 7] ?? 'unknown';
    const bytes = batch.takeUpTo();
    const decompress = DECOMPRESSORS.get(codec);
    const plain = codec === '' ? bytes : decompress && decompressStart(bytes, decompress)?.plain;
    const records = new Cursor(plain?.subarray(0, this.#room) ?? Buffer.alloc(0));
    this.#room -= Math.max(records.left, decompress ? DECOMPRESSION_BYTES : 0);
    if (records.left === 0 && codec !== '') words.push(`(compressed with ${codec})`);
    while (records.left > 0) {
      const record = new Cursor(readBytes(records) ?? Buffer.alloc(0));
      record.take(1);
      record.varint();
      record.varint();
      const [keyBytes, value] = [readBytes(record), readBytes(record)];
      const key = keyBytes ? wordsOf(keyBytes) : '';
      words.push(key, value ? veiled(namesSecret(key), wordsOf(value)) : '(null)');
    }
  }
}
