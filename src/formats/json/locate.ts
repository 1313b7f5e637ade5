/** Finds the places of values in JSON that is in memory as text. */

import { membersOf } from '#common/json';
import type { TextRange } from '#common/text-range';
import { JsonReader } from './reader.ts';
import { endOfString } from './text.ts';

/** Has the reader deliver a value as it is written, unless it is a string. */
const AS_WRITTEN = { maxValueBytes: Infinity, parse: (text: string): string => text };

/** Splits objects that follow each other without a separator. The last part may be cut off. */
export function splitObjects(text: string): string[] {
  const bytes = Buffer.from(text);
  const parts: string[] = [];
  const reader: JsonReader<undefined> = new JsonReader(
    {
      root: undefined,
      enter: () => undefined,
      value: (_place, _key, part) => {
        if (typeof part === 'string' && part.startsWith('{')) parts.push(part);
      },
      leave: () => {},
      defect: (_place, defect) => {
        if (defect === 'truncated') parts.push(bytes.toString('utf8', reader.offset));
      },
    },
    AS_WRITTEN,
  );
  reader.push(bytes);
  reader.end();
  return parts;
}

interface ElementRange extends TextRange {
  /** Its start in the text as UTF-8. */
  readonly byte: number;
}

/** An object or array that is being read. */
interface OpenValue {
  readonly parsed: unknown;
  /** The number of its members so far. */
  count: number;
  /** Set for a wanted array. */
  readonly ranges?: ElementRange[];
}

/** Finds the elements of some arrays in the valid JSON that they were parsed from. */
export function locateElements(
  text: string,
  root: unknown,
  arrays: ReadonlySet<unknown>,
): Map<unknown, ElementRange[]> {
  const bytes = Buffer.from(text);
  const found = new Map<unknown, ElementRange[]>();
  const passed = { bytes: 0, chars: 0 };
  /** The offset of the current value in characters, where the reader counts bytes. */
  const offset = (): number => {
    if (bytes.length === text.length) return reader.offset;
    passed.chars += bytes.toString('utf8', passed.bytes, reader.offset).length;
    passed.bytes = reader.offset;
    return passed.chars;
  };
  const reader: JsonReader<OpenValue> = new JsonReader<OpenValue>(
    {
      root: { parsed: [root], count: 0 },
      enter: (parent, key) => {
        if (parent.ranges !== undefined) return undefined;
        const parsed = Array.isArray(parent.parsed)
          ? parent.parsed[parent.count++]
          : membersOf(parent.parsed)[key];
        if (!arrays.has(parsed)) return { parsed, count: 0 };
        const ranges: ElementRange[] = [];
        found.set(parsed, ranges);
        return { parsed, count: 0, ranges };
      },
      value: (parent, _key, written) => {
        parent.count++;
        if (parent.ranges === undefined) return;
        const start = offset();
        const end = text[start] === '"' ? endOfString(text, start) : start + String(written).length;
        parent.ranges.push({ start, end, byte: reader.offset });
      },
      leave: () => {},
      defect: () => {},
    },
    AS_WRITTEN,
  );
  reader.push(bytes);
  reader.end();
  return found;
}
