/**
 * Unwraps the document of a MongoDB command or reply from its wire format: OP_MSG, the older OP_QUERY and OP_REPLY,
 * or OP_COMPRESSED.
 */

import { constants, inflateSync, zstdDecompressSync } from 'node:zlib';
import { MAX_MESSAGE_BYTES } from '../dissector.ts';
import { type Document, isDocument, readDocument, sizeAt } from './documents.ts';

export const OPCODE = { reply: 1, query: 2004, compressed: 2012, message: 2013 } as const;
const FLAG = { checksum: 1, moreToCome: 2 } as const;
const COMPRESSORS = ['noop', 'snappy', 'zlib', 'zstd'];
const COMPRESSION_HEADER_BYTES = 9;
const REPLY_HEADER_BYTES = 20;
const CHECKSUM_BYTES = 4;
const MAX_INFLATED_BYTES = 16 * MAX_MESSAGE_BYTES;
const MAX_INFLATE_TRIES = 4;

export interface Content {
  /** The command or reply, with its document sequences as arrays. If it cannot be read, the words that say why. */
  readonly body: Document | string;
  /**
   * The flag `moreToCome`. From a client, it means that no reply is expected. From a server, that another reply
   * follows.
   */
  readonly hasMoreToCome?: boolean;
}

/** @param length the size of the whole content, of which `bytes` may be only the start */
export function readContent(opcode: number, bytes: Buffer, length: number): Content {
  if (opcode === OPCODE.message) return readSections(bytes, length);
  if (opcode === OPCODE.reply) return { body: readDocument(bytes.subarray(REPLY_HEADER_BYTES)) };
  if (opcode === OPCODE.query) return { body: readQuery(bytes) };
  const inner = bytes.readInt32LE();
  if (opcode !== OPCODE.compressed || inner === OPCODE.compressed) throw new Error('Not an opcode');
  const compressor = COMPRESSORS[bytes.readUInt8(8)] ?? 'unknown';
  const content = decompress(compressor, bytes.subarray(COMPRESSION_HEADER_BYTES));
  if (!content?.length) return { body: `OP_COMPRESSED ${compressor}` };
  return readContent(inner, content.subarray(0, MAX_MESSAGE_BYTES), bytes.readInt32LE(4));
}

/** If the result is too large, a quarter of the bytes is tried, then a sixteenth, and so on. */
function decompress(compressor: string, bytes: Buffer): Buffer | undefined {
  if (compressor === 'noop') return bytes;
  if (compressor !== 'zlib' && compressor !== 'zstd') return undefined;
  const maxOutputLength = MAX_INFLATED_BYTES;
  for (let tries = 0; tries < MAX_INFLATE_TRIES; tries++) {
    const start = bytes.subarray(0, bytes.length >> (2 * tries));
    try {
      return compressor === 'zlib'
        ? inflateSync(start, { maxOutputLength, finishFlush: constants.Z_SYNC_FLUSH })
        : zstdDecompressSync(start, { maxOutputLength, finishFlush: constants.ZSTD_e_flush });
    } catch (error) {
      if (!(error instanceof RangeError)) break;
    }
  }
  return undefined;
}

function readQuery(bytes: Buffer): Document {
  const end = bytes.indexOf(0, 4);
  const namespace = bytes.toString('utf8', 4, end);
  const document = readDocument(bytes.subarray(end + 9));
  const query = isDocument(document.$query) ? document.$query : document;
  const collection = namespace.slice(namespace.indexOf('.') + 1);
  return collection === '$cmd' ? query : { find: collection, filter: query };
}

function readSections(all: Buffer, length: number): Content {
  const flags = all.readUInt32LE();
  const bytes = flags & FLAG.checksum ? all.subarray(0, length - CHECKSUM_BYTES) : all;
  let body: Document | undefined;
  const sequences: [string, Document[]][] = [];
  for (let at = 4; at < bytes.length;) {
    const size = sizeAt(bytes, at + 1);
    const section = bytes.subarray(at + 1, at + 1 + size);
    if (bytes[at] === 0) body = readDocument(section);
    else if (bytes[at] === 1 && section.includes(0, 4)) sequences.push(readSequence(section));
    at += 1 + size;
  }
  return {
    body: body && sequences.length > 0 ? withSequences(body, sequences) : (body ?? 'OP_MSG'),
    hasMoreToCome: (flags & FLAG.moreToCome) !== 0,
  };
}

/** Puts the document sequences right after the command's name, where a driver without sequences has them too. */
function withSequences(body: Document, sequences: readonly [string, Document[]][]): Document {
  const fields = Object.entries(body);
  return Object.fromEntries([...fields.slice(0, 1), ...sequences, ...fields.slice(1)]);
}

function readSequence(section: Buffer): [string, Document[]] {
  const end = section.indexOf(0, 4);
  const documents: Document[] = [];
  for (let at = end + 1; at < section.length; at += sizeAt(section, at))
    documents.push(readDocument(section.subarray(at)));
  return [section.toString('utf8', 4, end), documents];
}
