import { SPACE } from '../../common/chars.ts';
import { groupBy } from '../../common/collections.ts';
import { isObject } from '../../common/json.ts';
import { errorReason } from '../../common/problems.ts';
import { encodingOf, textEnd } from '../../input/files/line-decoder.ts';
import type { LogEvent } from '../event.ts';
import { createEvent, type FormatContext } from '../formats/format.ts';
import { JsonLayouts, JsonValues, type Path } from '../formats/json/layouts.ts';
import { parseJsonLine } from '../formats/json/parse.ts';
import type { RecordSource } from '../lazy-event.ts';
import { BlockParser, lineEnd } from './block-parser.ts';
import type { BlockBytes } from './byte-search.ts';
import type { Block, FileIndex } from './file-index.ts';
import { MAX_BLOCK_BYTES } from './index-pool.ts';
import { readAt } from './log-text.ts';

interface Loaded extends BlockBytes {
  owner: IndexedText | undefined;
  hasNul: boolean;
}

const NOTHING: Loaded = {
  owner: undefined,
  offset: 0,
  bytes: Buffer.alloc(0),
  encoding: undefined,
  hasNul: false,
};

/** A block is read as a whole once this many of its records were needed. */
const MAX_SINGLE_READS = 24;

/** The record that was read last by itself. Its line, fields and message are often needed one after the other. */
let single = NOTHING;

/** All files share one buffer, which holds the block that was needed last. */
let memory: Buffer | undefined;
let loaded = NOTHING;

/** The positions of the values of one JSON layout, by their keys. */
type Members = Map<string, { path: Path; index: number }[]>;
const layouts = new JsonLayouts<Members>();
const values = new JsonValues();
/** The line whose values are in `values`, and its layout. */
const current: { text: Loaded; start: number; members: Members | undefined } = {
  text: NOTHING,
  start: -1,
  members: undefined,
};

/** Reads and parses the records of an indexed file on demand. A block that no record is needed from is not read. */
export class IndexedText implements RecordSource {
  /** Why some text could not be read, worded to follow the file's name. Its records are then empty. */
  problem: string | undefined;
  readonly #index: FileIndex;
  readonly #parser: BlockParser;
  #events: LogEvent[] = [];
  #block: Block | undefined;
  #singleReads = 0;

  constructor(index: FileIndex) {
    this.#index = index;
    this.#parser = new BlockParser(index.settings, (event) => {
      this.#events.push(event);
    });
  }

  get context(): FormatContext {
    return this.#parser.context;
  }

  /** Announces the block that the next records are in. With undefined, records are read one by one. */
  enter(block: Block | undefined): void {
    if (block === this.#block) return;
    this.#block = block;
    this.#singleReads = 0;
    if (loaded.owner === this) loaded = NOTHING;
  }

  seek(start: number): void {
    const contains = ({ offset, bytes }: Block): boolean => start >= offset && start < offset + bytes;
    if (this.#block === undefined || !contains(this.#block)) this.enter(this.#index.blocks.find(contains));
  }

  /** The block that contains a row. It is the same object for all its rows. */
  blockAround(start: number, end: number): BlockBytes {
    return this.#load(start, end);
  }

  textBetween(start: number, end: number): string {
    const { bytes, offset } = this.#load(start, end);
    return bytes.toString('utf8', start - offset, end - offset);
  }

  firstLine(start: number, end: number): string {
    const { bytes, offset, encoding } = this.#load(start, end);
    const from = start - offset;
    const stop = lineEnd(bytes, from, Math.min(end - offset, bytes.length));
    return bytes.toString(encoding ?? 'utf8', from, textEnd(bytes, from, stop));
  }

  parse(start: number, end: number, line: number): LogEvent {
    return this.parseAll(start, end, line)[0] ?? { ...createEvent('unknown', '', {}), line };
  }

  /** The records in a row. */
  parseAll(start: number, end: number, line: number): LogEvent[] {
    const { bytes, offset, encoding, hasNul } = this.#load(start, end);
    this.#events = [];
    this.#parser.decoder.hasNul = hasNul;
    this.#parser.parse(bytes, start - offset, Math.min(end - offset, bytes.length), line, encoding);
    return this.#events;
  }

  member(start: number, end: number, key: string, sub?: string, last?: string): unknown {
    const members = this.#membersAt(start, end);
    // The fields of a log store's export are those of the record inside it.
    if (members === undefined || members.has('_source') || members.has('content')) return null;
    const candidates = members.get(key);
    for (let i = (candidates?.length ?? 0) - 1; i >= 0; i--) {
      const { path, index } = candidates?.[i] ?? { path: [], index: 0 };
      if (path[1] === sub && path[2] === last && path.length <= 3) return values.at(index);
    }
    return undefined;
  }

  #membersAt(start: number, end: number): Members | undefined {
    const text = this.#load(start, end);
    if (current.text === text && current.start === start) return current.members;
    const { bytes, offset } = text;
    const from = start - offset;
    let to = Math.min(end - offset, bytes.length);
    while (to > from && (bytes[to - 1] ?? 0) < SPACE) to--;
    let members = layouts.find(bytes, from, to, values);
    if (
      members === undefined &&
      layouts.hasRoom &&
      isObject(parseJsonLine(bytes.toString('utf8', from, to)))
    ) {
      layouts.add(bytes.toString('utf8', from, to), (paths) =>
        groupBy(
          paths.map((path, index) => ({ path, index })),
          ({ path }) => path[0] ?? '',
        ),
      );
      members = layouts.find(bytes, from, to, values);
    }
    current.text = text;
    current.start = start;
    current.members = members;
    return members;
  }

  #load(start: number, end: number): Loaded {
    const block = this.#block;
    if (block === undefined || start < block.offset || end > block.offset + block.bytes)
      return this.#readOne(start, end);
    if (loaded.owner === this) return loaded;
    if (end - start < block.bytes && this.#singleReads++ < MAX_SINGLE_READS) return this.#readOne(start, end);
    // Files that are read in turn would otherwise load a block for each record.
    this.#singleReads = 0;
    memory ??= Buffer.allocUnsafeSlow(MAX_BLOCK_BYTES);
    const buffer =
      block.bytes <= memory.length ? memory.subarray(0, block.bytes) : Buffer.allocUnsafe(block.bytes);
    loaded = this.#read(block.offset, buffer);
    return loaded;
  }

  #readOne(start: number, end: number): Loaded {
    if (single.owner !== this || single.offset !== start || single.bytes.length !== end - start)
      single = this.#read(start, Buffer.allocUnsafe(end - start));
    return single;
  }

  #read(offset: number, buffer: Buffer): Loaded {
    let bytes = NOTHING.bytes;
    try {
      bytes = readAt(this.#index.text, offset, buffer);
      if (bytes.length < buffer.length)
        this.problem ??= 'shrank while it was being read (rotated or truncated); the available part was read';
    } catch (error) {
      this.problem ??= `could not be read completely: ${errorReason(error)}`;
    }
    return { owner: this, offset, bytes, encoding: encodingOf(bytes), hasNul: bytes.includes(0) };
  }
}
