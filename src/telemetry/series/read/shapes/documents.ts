/**
 * Splits JSON of no known metrics format into documents, and passes each to find-rows.ts. A document is a top-level
 * value, such as one line of JSON lines, or an element of a top-level array. read-metrics.ts and preview.ts push
 * the bytes of a file into `JsonDocuments.reader`.
 */

import type { JsonObject } from '#common/json';
import { JsonReader } from '#formats/json/reader';
import type { JsonDefect, JsonVisitor } from '#formats/json/visitor';
import { LOSSES, MAX_VALUE_MB } from '../json.ts';
import type { RowSink } from '../row-sink.ts';
import { findRows } from './find-rows.ts';

const MAX_BYTES = MAX_VALUE_MB * 2 ** 20;
const MAX_DEPTH = 32;

/**
 * An object or array that is being built. Without `value`, it is the root or a top-level array, whose elements are
 * documents.
 */
interface PartialValue {
  readonly value?: JsonObject | unknown[];
  readonly depth: number;
}

/**
 * Reports the rows of each document to a sink. The first document is built value by value, so that its rows are
 * read even if it is cut off.
 */
export class JsonDocuments implements JsonVisitor<PartialValue> {
  readonly root: PartialValue = { depth: 0 };
  readonly reader: JsonReader<PartialValue> = new JsonReader(this, { maxValueBytes: MAX_BYTES });
  readonly #sink: RowSink;
  #isFirst = true;

  constructor(sink: RowSink) {
    this.#sink = sink;
  }

  enter(parent: PartialValue, key: string, isArray: boolean): PartialValue | undefined {
    if (parent === this.root && isArray) return { depth: 0 };
    if (!this.#isFirst || parent.depth >= MAX_DEPTH || this.reader.offset > MAX_BYTES) return undefined;
    const value = isArray ? [] : {};
    if (parent.value !== undefined) this.value(parent, key, value);
    return { value, depth: parent.depth + 1 };
  }

  value({ value: parent }: PartialValue, key: string, value: unknown): void {
    if (parent === undefined) findRows(value, this.reader.line, this.#sink);
    else if (this.reader.offset > MAX_BYTES)
      this.#sink.lack(
        `only the first ${MAX_VALUE_MB} MB of the document were read. Save its rows as JSON lines`,
      );
    else if (Array.isArray(parent)) parent.push(value);
    else if (key !== '__proto__') parent[key] = value;
  }

  leave({ value, depth }: PartialValue, isComplete: boolean): void {
    // A row that is cut off may lack its labels.
    if (!isComplete && Array.isArray(value) && isFlatObject(value.at(-1))) value.pop();
    if (depth !== 1) return;
    this.#isFirst = false;
    findRows(value, 1, this.#sink);
  }

  defect(_: PartialValue, defect: JsonDefect): void {
    if (LOSSES.includes(defect))
      this.#sink.lack(`skipped parts of the JSON: cut off, malformed or over ${MAX_VALUE_MB} MB`);
  }
}

function isFlatObject(value: unknown): boolean {
  return value instanceof Object && !Object.values(value).some((member) => member instanceof Object);
}
