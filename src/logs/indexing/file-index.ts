import { createHash, randomUUID } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import type { Cache } from '../../common/cache/cache.ts';
import { packageFile } from '../../common/package-files.ts';
import type { KeptTokens } from '../templates/shape.ts';
import { DAY_MS } from '../times/calendar.ts';
import { isLongLeap } from '../times/stray-times.ts';
import { BlockIndexer, type BlockSummary, followsInOrder, type IndexedBlock } from './block-indexer.ts';
import type { ParserSettings } from './block-parser.ts';
import { type LogText, readAt } from './log-text.ts';
import { type RecordTable, unpackTable } from './record-table.ts';

/** Identifies the bytes of a block. */
export interface BlockDigest {
  /** The fingerprint of its last bytes, which is cheap enough to check at every reading. */
  tail: string;
  /** The CRC-32 of all its bytes, which is checked when the file has changed. */
  checksum: number;
}

/** A run of whole records. */
export interface Block extends BlockSummary, BlockDigest {
  /** Its position in the file's text. */
  offset: number;
  firstLine: number;
}

/** What the cache holds for a file, besides the table of each block. */
interface Manifest {
  /** Names the tables. It stays the same while blocks are reused. */
  id: string;
  stored: LogText['stored'];
  /** The fingerprint of the file's first bytes, and of how they are parsed. */
  head: string;
  blocks: Block[];
  isComplete: boolean;
  /** Set if the file cannot be indexed. */
  needsSequence: boolean;
}

/** What an index depends on, besides its file. */
export interface IndexEnvironment {
  cache: Cache;
  /** Called only if a block must be indexed. */
  kept: () => KeptTokens;
}

const FINGERPRINT_BYTES = 4_096;
const CHANGED = 'it changed while it was being read';

/** Identifies the end of some bytes without revealing them. */
export function fingerprint(bytes: Uint8Array): string {
  return createHash('sha256').update(bytes.subarray(-FINGERPRINT_BYTES)).digest('base64url').slice(0, 16);
}

export function digestBlock(bytes: Buffer): BlockDigest {
  return { tail: fingerprint(bytes), checksum: crc32(bytes) };
}

let build: string | undefined;

/** Changes with the program, whose parsers and vocabulary decide what an index holds. */
function buildId(): string {
  if (build === undefined) {
    const { size, mtimeMs } = statSync(new URL(import.meta.url));
    const { version } = JSON.parse(readFileSync(packageFile('package.json'), 'utf8'));
    build = `${version} ${size} ${mtimeMs} ${process.arch}`;
  }
  return build;
}

/** The index of one file: its blocks in order, from the start of the file, with their tables in the cache. */
export class FileIndex {
  readonly text: LogText;
  readonly settings: ParserSettings;
  /** Where the first record may start: after a byte order mark. */
  readonly #start: number;
  readonly #environment: IndexEnvironment;
  readonly #key: string;
  readonly #manifest: Manifest;
  #indexer: BlockIndexer | undefined;

  /**
   * Opens the cached index, as far as it still holds, or an empty one.
   * @param head identifies the start of the file and how it is parsed
   */
  constructor(
    text: LogText,
    settings: ParserSettings,
    { head, start }: { head: string; start: number },
    environment: IndexEnvironment,
  ) {
    this.text = text;
    this.settings = settings;
    this.#start = start;
    this.#environment = environment;
    const { timezone, dateOrders } = settings.time;
    this.#key = `index ${fingerprint(Buffer.from(JSON.stringify([buildId(), timezone, dateOrders])))} ${text.path}`;
    const cached = environment.cache.read(this.#key);
    const known: Manifest | undefined = cached && JSON.parse(cached.toString());
    const empty = { id: randomUUID(), head, blocks: [], isComplete: false, needsSequence: false };
    this.#manifest = { ...((known?.head === head && stillValid(known, text)) || empty), stored: text.stored };
    if (this.isComplete && known?.stored.version !== text.stored.version) this.save();
  }

  get blocks(): readonly Block[] {
    return this.#manifest.blocks;
  }

  /** Whether the blocks cover the whole file. */
  get isComplete(): boolean {
    return this.#manifest.isComplete;
  }

  get needsSequence(): boolean {
    return this.#manifest.needsSequence;
  }

  /** The position in the text up to which it is indexed. */
  get end(): number {
    const last = this.blocks.at(-1);
    return last === undefined ? this.#start : last.offset + last.bytes;
  }

  /** The earliest and latest time. Undefined if no record has one. */
  get span(): Block['span'] {
    const spans = this.blocks.flatMap(({ span }) => span ?? []);
    return spans.length === 0
      ? undefined
      : spans.reduce((a, b) => ({
          startMs: Math.min(a.startMs, b.startMs),
          endMs: Math.max(a.endMs, b.endMs),
        }));
  }

  /** Whether it has timestamps, none that may be stray or is in the future, and in an order that needs no closer look. */
  get isInOrder(): boolean {
    const { startMs = 0, endMs = 0 } = this.span ?? {};
    let latestMs: number | undefined;
    for (const { span, isInOrder } of this.blocks) {
      if (!isInOrder || (span && latestMs !== undefined && !followsInOrder(latestMs, span.startMs)))
        return false;
      if (span === undefined) continue;
      const leapMs = span.endMs - (latestMs ?? span.startMs);
      const passesLastWrite = leapMs > DAY_MS && span.endMs > this.settings.writtenMs + DAY_MS;
      if (passesLastWrite || isLongLeap(leapMs, endMs - startMs - leapMs)) return false;
      latestMs = Math.max(latestMs ?? span.endMs, span.endMs);
    }
    return latestMs !== undefined && latestMs <= Date.now();
  }

  /** Adds the block that starts at `end`. */
  append({ summary, table }: IndexedBlock, digest: BlockDigest): void {
    const last = this.blocks.at(-1);
    const block = {
      ...summary,
      offset: this.end,
      firstLine: last ? last.firstLine + last.lines : 1,
      ...digest,
    };
    this.#environment.cache.write(this.#tableKey(block), table);
    this.#manifest.blocks.push(block);
    this.#manifest.isComplete = this.text.isComplete && this.end >= this.text.bytes;
  }

  /** Records that the file cannot be indexed, so that the next call does not try again. */
  giveUp(): void {
    Object.assign(this.#manifest, { needsSequence: true, isComplete: false, blocks: [] });
  }

  save(): void {
    this.#environment.cache.write(this.#key, Buffer.from(JSON.stringify(this.#manifest)));
  }

  /**
   * The records of a block. An evicted table is built again.
   * @throws if the file has changed, as when it was rotated
   */
  table(block: Block): RecordTable {
    const { cache, kept } = this.#environment;
    if (!isUnchanged(block, this.text)) throw new Error(CHANGED);
    const cached = cache.read(this.#tableKey(block));
    if (cached !== undefined) return unpackTable(cached);
    this.#indexer ??= new BlockIndexer(kept());
    const bytes = readAt(this.text, block.offset, Buffer.allocUnsafe(block.bytes));
    const rebuilt = crc32(bytes) === block.checksum ? this.#indexer.index(bytes, this.settings) : undefined;
    if (rebuilt === undefined) throw new Error(CHANGED);
    cache.write(this.#tableKey(block), rebuilt.table);
    return unpackTable(rebuilt.table);
  }

  #tableKey({ offset, bytes, checksum }: Block): string {
    return `table ${this.#manifest.id} ${offset} ${bytes} ${checksum}`;
  }
}

/** The part of a manifest that still holds: its blocks up to the first one that has changed. */
function stillValid(known: Manifest, text: LogText): Manifest | undefined {
  const { bytes, version } = text.stored;
  const isSame = version !== undefined && version === known.stored.version;
  if (known.needsSequence) return isSame || bytes > known.stored.bytes ? known : undefined;
  let buffer = Buffer.alloc(0);
  const changed = known.blocks.findIndex((block) => {
    if (block.offset + block.bytes > text.bytes) return true;
    if (isSame) return false;
    if (buffer.length < block.bytes) buffer = Buffer.allocUnsafe(2 * block.bytes);
    return crc32(readAt(text, block.offset, buffer.subarray(0, block.bytes))) !== block.checksum;
  });
  if (changed < 0 && (!known.isComplete || bytes === known.stored.bytes)) return known;
  // The last record before new text may have further lines now.
  const blocks = known.blocks.slice(0, changed < 0 ? -1 : Math.max(0, changed - 1));
  return { ...known, blocks, isComplete: false };
}

/** Whether a text still has the last bytes of a block. */
function isUnchanged({ offset, bytes, tail }: Block, text: LogText): boolean {
  const length = Math.min(bytes, FINGERPRINT_BYTES);
  return fingerprint(readAt(text, offset + bytes - length, Buffer.alloc(length))) === tail;
}
