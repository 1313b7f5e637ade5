/** The records of files without an index, which cannot be read again by their place. */

import { deflateRawSync, inflateRawSync } from 'node:zlib';
import type { LogEvent } from '../../../logs/event.ts';

/** This many records stay objects, of 1 to 2 KB each. Later ones are packed, to about a twentieth of that. */
const MAX_OBJECTS = 100_000;
const BLOCK_RECORDS = 64;
/** The blocks that stay unpacked after they were read. */
const MAX_UNPACKED = 256;

export class HeldRecords {
  readonly #maxObjects: number;
  readonly #objects: LogEvent[] = [];
  readonly #blocks: Buffer[] = [];
  #open: LogEvent[] = [];
  readonly #unpacked = new Map<number, (string | LogEvent)[]>();

  constructor(maxObjects: number = MAX_OBJECTS) {
    this.#maxObjects = maxObjects;
  }

  /** Returns the position of the record. */
  add(event: LogEvent): number {
    if (this.#objects.length < this.#maxObjects) return this.#objects.push(event) - 1;
    if (this.#open.length === BLOCK_RECORDS) {
      const lines = this.#open.map((one) => JSON.stringify({ ...one, fileTiming: undefined })).join('\n');
      // The result is a view of a larger buffer.
      this.#blocks.push(Buffer.from(deflateRawSync(lines, { level: 1 })));
      this.#open = [];
    }
    return this.#maxObjects + this.#blocks.length * BLOCK_RECORDS + this.#open.push(event) - 1;
  }

  at(position: number): LogEvent | undefined {
    if (position < this.#maxObjects) return this.#objects[position];
    const index = Math.floor((position - this.#maxObjects) / BLOCK_RECORDS);
    const i = (position - this.#maxObjects) % BLOCK_RECORDS;
    const block = this.#blocks[index];
    if (block === undefined) return this.#open[i];
    let records = this.#unpacked.get(index);
    if (records === undefined) {
      if (this.#unpacked.size >= MAX_UNPACKED) this.#unpacked.clear();
      records = inflateRawSync(block).toString().split('\n');
      this.#unpacked.set(index, records);
    }
    const record = records[i];
    if (typeof record !== 'string') return record;
    const event: LogEvent = JSON.parse(record);
    records[i] = event;
    return event;
  }
}
