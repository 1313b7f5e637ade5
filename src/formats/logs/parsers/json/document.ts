/**
 * Splits a JSON document that lists many log records, such as the export of a log service, into entries, each
 * with its place in the text. `Members` are an object's time, level, message and similar members
 * (`members.ts`).
 */
import { isObject, type JsonObject, membersOf, objectsIn } from '#common/json';
import { locateElements } from '../../../json/locate.ts';
import type { LogEvent } from '../../event.ts';
import { isErrorName } from '../../fields/attributes.ts';
import type { FormatContext } from '../format.ts';
import { stripEscapes } from '../text/escapes.ts';
import { countWords, isStatusName } from './content.ts';
import { recordOfObject } from './envelopes.ts';
import { roleOfKey } from './keys.ts';
import { hasNoResults, listsInArray, listsInDocument, listsInObject, type RecordList } from './lists.ts';
import type { Members } from './members.ts';
import { listsOfOtlp } from './otlp.ts';

/** A record of a JSON document, not yet read. */
export interface DocumentEntry {
  /** Its offset in the document, and its text there. */
  start: number;
  text: string;
  read(): LogEvent;
}

/** The records that an object lists, in the order of its text. Undefined if it is not an export. */
export function entriesOfObject(
  object: JsonObject,
  members: Members,
  text: string,
  context: FormatContext,
): DocumentEntry[] | undefined {
  // An indented object is a part of the document.
  const fillsFile = (context.json === 'document' || context.isDocument === true) && text.startsWith('{');
  const batches = members.time === undefined ? listsOfOtlp(object, context) : undefined;
  if (batches !== undefined) return locate(batches, object, text, context);
  const lists = listsInObject(object, members) ?? (fillsFile ? listsInDocument(object, members) : undefined);
  if (lists === undefined && fillsFile && hasNoResults(object, members) && !saysSomething(object)) return [];
  return lists && [...headOf(object, lists, text, context), ...locate(lists, object, text, context)];
}

/**
 * The members beside the lists form a record too, if they hold a message, an error or a failure and are not
 * just labels.
 */
function headOf(
  object: JsonObject,
  lists: readonly RecordList[],
  text: string,
  context: FormatContext,
): DocumentEntry[] {
  const head = membersOf(without(object, new Set(lists.map(({ elements }) => elements))));
  if (!saysSomething(head)) return [];
  const raw = JSON.stringify(head);
  const read = (): LogEvent => {
    const record = recordOfObject(head, raw, context);
    record.own ??= { raw, rest: undefined, lacksFields: false };
    return record;
  };
  return [{ start: 0, text: text.includes('\n') ? text : raw, read }];
}

/** A value without some arrays, and without the arrays around those. Undefined if nothing is left. */
function without(value: unknown, arrays: ReadonlySet<unknown>): unknown {
  const holds = (inner: unknown): boolean =>
    arrays.has(inner) || (typeof inner === 'object' && inner !== null && Object.values(inner).some(holds));
  if (!holds(value)) return value;
  if (!isObject(value)) return undefined;
  const members = Object.entries(value).map(([key, inner]) => [key, without(inner, arrays)]);
  return Object.fromEntries(members.filter(([, inner]) => inner !== undefined));
}

const FAILED = /fail|error|abort|crash|kill|time.?out|timed.?out/i;

/** Whether a value has a sentence under the name of a message or an error, or an outcome that is a failure. */
function saysSomething(value: unknown, key: string = ''): boolean {
  if (Array.isArray(value)) return value.some((element) => saysSomething(element, key.replace(/s$/, '')));
  if (isObject(value)) return Object.entries(value).some(([name, inner]) => saysSomething(inner, name));
  if (typeof value !== 'string' || value === '') return false;
  if (isErrorName(key) || (isStatusName(key) && FAILED.test(value))) return true;
  return roleOfKey(key)?.role === 'message' && countWords(value) > 0;
}

/** The records of an array, whose elements may be exports themselves. */
export function entriesOfArray(
  array: readonly unknown[],
  text: string,
  context: FormatContext,
): DocumentEntry[] {
  const batches = objectsIn(array).flatMap((request) => listsOfOtlp(request, context) ?? []);
  return locate(batches.length > 0 ? batches : listsInArray(array), array, text, context);
}

function locate(
  lists: readonly RecordList[],
  root: unknown,
  document: string,
  context: FormatContext,
): DocumentEntry[] {
  const ranges = locateElements(document, root, new Set(lists.map(({ elements }) => elements)));
  const batch = context.batch?.text === document ? context.batch : undefined;
  const entries = lists.flatMap(({ elements, reader }) => {
    const elementRanges = ranges.get(elements) ?? [];
    return elements.map((element, i) => {
      const { start, end, byte } = elementRanges[i] ?? { start: 0, end: 0, byte: 0 };
      // The concatenation makes a copy. A slice would keep the whole document in memory.
      const text = ` ${document.slice(start, end)}`.trim();
      const read = (): LogEvent => {
        const record = reader.read(element, text, context);
        batch?.parts.set(record, { offset: batch.offset + byte, bytes: Buffer.byteLength(text), reader });
        return record;
      };
      return { start, text, read };
    });
  });
  return entries.sort((a, b) => a.start - b.start);
}

/** The journal exports a message with control characters, such as colors, as an array of bytes. Decodes it in place. */
export function decodeJournalMessage(object: JsonObject): boolean {
  const bytes = object.MESSAGE;
  if (!Array.isArray(bytes) || !bytes.every(Number.isInteger)) return false;
  object.MESSAGE = stripEscapes(Buffer.from(bytes).toString('utf8'));
  return true;
}
