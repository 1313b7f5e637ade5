/**
 * Finds the arrays of log records in a JSON document, such as a search result, by their shape and whatever
 * the names around them. Labels are the members around an array that apply to all its records, and are passed
 * down as `shared`. `Members` are an object's time, level, message and similar members (`members.ts`).
 */
import { maxBy } from '#common/collections';
import { asString, elementsOf, isObject, type JsonObject, membersOf } from '#common/json';
import { once } from '#common/once';
import type { ElementReader } from '../format.ts';
import { proseIn, requestIn } from './content.ts';
import { hasOwnLevel, nestedRecord, recordOfObject, unwrapMember } from './envelopes.ts';
import { roleOfKey } from './keys.ts';
import { findMembers, HEADER, isLogLine, type Members } from './members.ts';
import { partsOfEnvelope } from './record.ts';

/** An array of records in a document. */
export interface RecordList {
  elements: readonly unknown[];
  reader: ElementReader;
}

const MAX_DEPTH = 8;
/** A list is judged by this many elements at its start. */
const SAMPLED = 8;
/**
 * An object that could be a record itself is split only if one of its lists has at least this many records.
 */
const MIN_INSIDE_RECORD = 3;

/** The lists of records in an object. Undefined if it has none, or is a record itself. */
export function listsInObject(object: JsonObject, members: Members): RecordList[] | undefined {
  if (members.time !== undefined && hasOwnLevel(members)) return undefined;
  const lists = search(object, {}, 0);
  const minimum = members.time !== undefined && members.message !== undefined ? MIN_INSIDE_RECORD : 1;
  return lists.some(({ elements }) => elements.length >= minimum) ? lists : undefined;
}

/** The records of an object that fills its file and has no list that looks like a log. */
export function listsInDocument(object: JsonObject, members: Members): RecordList[] | undefined {
  if (members.time !== undefined && hasOwnLevel(members)) return undefined;
  const longest = longestList(object, {}, 0);
  const minimum = (members.time ?? members.level ?? members.message) === undefined ? 1 : MIN_INSIDE_RECORD;
  return longest !== undefined && longest.elements.length >= minimum ? [longest] : undefined;
}

const RESULT_LIST = /(?:hits|results?|events|logs|entries|records|rows|items|data|value)$/i;

/** Whether an object is the answer to a search that found nothing: it is no record, and its list of results is empty. */
export function hasNoResults(object: JsonObject, members: Members): boolean {
  const isEmpty = (holder: JsonObject): boolean =>
    Object.entries(holder).some(
      ([key, value]) => RESULT_LIST.test(key) && Array.isArray(value) && value.length === 0,
    );
  if ((members.time ?? members.message) !== undefined || hasOwnLevel(members)) return false;
  return [object, membersOf(object.hits), membersOf(object.data)].some(isEmpty);
}

/** The longest list of objects that is in no other list. */
function longestList(object: JsonObject, above: JsonObject, depth: number): RecordList | undefined {
  const shared = { ...above, ...labelsOf(object, depth) };
  const lists = Object.values(object).flatMap((value) => {
    if (!holdsArray(value, depth)) return [];
    if (isObject(value)) return longestList(value, shared, depth + 1) ?? [];
    return isListOfObjects(value) ? listOf(value, shared, []) : [];
  });
  return maxBy(lists, ({ elements }) => elements.length);
}

function isListOfObjects(value: unknown): value is JsonObject[] {
  return Array.isArray(value) && value.length > 0 && value.every(isObject);
}

/** The lists of records in an array, which may be the array itself. */
export function listsInArray(array: readonly unknown[]): RecordList[] {
  const lists = searchArray(array, undefined, [], 0);
  return lists.length === 0 && isListOfObjects(array) ? [listOf(array, undefined, [])] : lists;
}

function search(object: JsonObject, above: JsonObject, depth: number): RecordList[] {
  let lists: RecordList[] = [];
  let shared: JsonObject | undefined;
  for (const key in object) {
    const value = object[key];
    if (!holdsArray(value, depth)) continue;
    shared ??= { ...above, ...labelsOf(object, depth) };
    const found = isObject(value)
      ? search(value, shared, depth + 1)
      : searchArray(elementsOf(value), shared, columnsOf(object), depth);
    if (found.length > 0) lists = lists.concat(found);
  }
  return lists;
}

function searchArray(
  array: readonly unknown[],
  shared: JsonObject | undefined,
  columns: readonly string[],
  depth: number,
): RecordList[] {
  const sample = array.slice(0, SAMPLED);
  const records = sample.filter((element) => isRecord(element, columns)).length;
  // Half of the sample must be records. In a list of text lines one is enough, since others may be stack
  // frames.
  if (records > 0 && (2 * records >= sample.length || typeof sample[0] === 'string'))
    return [listOf(array, shared, columns)];
  return array.flatMap((element) => (isObject(element) ? search(element, shared ?? {}, depth + 1) : []));
}

function holdsArray(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || depth >= MAX_DEPTH) return false;
  if (!isObject(value)) return Array.isArray(value);
  for (const key in value) if (holdsArray(value[key], depth + 1)) return true;
  return false;
}

/** What an object says about the records below it. Its own time, status and message are those of the response. */
function labelsOf(object: JsonObject, depth: number): JsonObject {
  const isLabel = ([key, value]: [string, unknown]): boolean => {
    const role = roleOfKey(key)?.role;
    return role !== 'time' && role !== 'level' && role !== 'message' && !holdsArray(value, depth);
  };
  return Object.fromEntries(Object.entries(object).filter(isLabel));
}

/** The names of the values in the rows of a query result: strings, or objects with a name. */
function columnsOf({ columns, fields, schema, meta }: JsonObject): string[] {
  return elementsOf(columns ?? fields ?? schema ?? meta).map(
    (column) => asString(membersOf(column).name ?? column) ?? '',
  );
}

/** An element as an object. An array may hold names with values, the values of some columns, or a time and a line. */
function toObject(element: unknown, columns: readonly string[]): JsonObject | undefined {
  if (!Array.isArray(element)) return isObject(element) ? withScalarFields(element) : undefined;
  if (element.every((cell) => isObject(cell) && 'value' in cell))
    return Object.fromEntries(
      element.map(({ field, key, name, value }) => [asString(field ?? key ?? name), value]),
    );
  if (columns.length === element.length)
    return Object.fromEntries(columns.map((name, i) => [name, element[i]]));
  const [timestamp, line, attributes] = element;
  const isLine = typeof line === 'string' && TIME.test(asString(timestamp) ?? '');
  return isLine ? { timestamp, line, ...(isObject(attributes) && { attributes }) } : undefined;
}

/** A search of Elasticsearch for `fields` gives each value as an array, in place of `_source`. */
function withScalarFields(hit: JsonObject): JsonObject {
  if (!isObject(hit.fields) || !('_id' in hit) || '_source' in hit) return hit;
  const fields = Object.entries(hit.fields).filter(([name]) => !name.endsWith('.keyword'));
  return Object.fromEntries(fields.map(([name, values]) => [name, elementsOf(values)[0] ?? values]));
}

const TIME = /^(?:\d{10}|\d{4}-\d\d-\d\d)/;
/** The value of a sample in a series. */
const NUMBER = /^[+-]?(?:[\d.e+-]{1,30}|NaN|Inf)$/;

function isRecord(element: unknown, columns: readonly string[]): boolean {
  if (typeof element === 'string') return isLogLine(element);
  const object = toObject(element, columns);
  if (object === undefined) return false;
  const members = findMembers(object);
  const { time, message } = members;
  const hasMessage = message !== undefined && !NUMBER.test(String(message.value));
  const signs = Number(time !== undefined) + Number(hasMessage) + Number(hasOwnLevel(members));
  return (
    signs >= 2 ||
    (time !== undefined && (requestIn(object) ?? proseIn(object)) !== undefined) ||
    (hasMessage && HEADER.test(String(message.value))) ||
    nestedRecord(object, members) !== undefined
  );
}

function listOf(
  elements: readonly unknown[],
  shared: JsonObject | undefined,
  columns: readonly string[],
): RecordList {
  return { elements, reader: readerOf(shared, columns) };
}

function readerOf(shared: JsonObject | undefined, columns: readonly string[]): ElementReader {
  return {
    key: once(() => JSON.stringify({ shared, columns })),
    read(element, text, context) {
      const object = toObject(element, columns);
      if (object === undefined)
        return unwrapMember(
          asString(element) ?? text,
          'json',
          partsOfEnvelope(shared ?? {}, context),
          undefined,
          context,
        );
      const objectText = object === element && !text.includes('\n') ? text : JSON.stringify(object);
      const record = recordOfObject(object, objectText, context, findMembers(object), shared);
      if (objectText !== text) record.own ??= { raw: objectText, rest: undefined, lacksFields: false };
      return record;
    },
  };
}
