/**
 * Turns the body of an OTLP request, called an export, into a line of OTLP JSON for the recording. An export has
 * items (spans, log records or metrics), grouped by resource and scope. It can be split by time, so that each item is
 * saved with its own run.
 */

import { gunzipSync } from 'node:zlib';
import { errorCode, errorMessage } from '#common/errors';
import { grouped } from '#common/format-numbers';
import { elementsOf, isObject, type JsonObject, membersOf } from '#common/json';
import { MIB } from '#common/quantity';
import { decodeExport } from '#formats/otlp/protobuf';
import { LISTS, type OtlpSignal, SIGNALS } from '#formats/otlp/schema';
import type { Payload } from './protocol.ts';
import { MAX_BODY_BYTES, Refusal, tooLarge } from './refusal.ts';

/** The longest line of JSON that the readers take. */
const MAX_LINE_BYTES = 64 * MIB;
/**
 * The limit on the objects of an export. An empty object takes two bytes in a body, but about a hundred in memory.
 */
export const MAX_OBJECTS = 1_000_000;
const TOO_MANY = `${grouped(MAX_OBJECTS)} objects`;
const [QUOTE, BACKSLASH, BRACE, BRACKET] = Buffer.from('"\\{[');

/** An export as a line of JSON, without its line feed, and its number of spans, log records or metrics. */
interface ExportLine {
  readonly line: string;
  readonly items: number;
}

interface Export extends ExportLine {
  readonly request: JsonObject;
}

/** @throws Refusal if the export is damaged or too large */
export function readExport({ bytes: sent, isJson, isGzip }: Payload, signal: OtlpSignal): Export {
  const bytes = isGzip ? unzip(sent) : sent;
  const damaged = (why: string): Refusal =>
    new Refusal(
      400,
      `the body is not an export of ${signal} in OTLP ${isJson ? 'JSON' : 'protobuf'} (${why}). Check the sender's path, type and encoding.`,
    );
  if (!isJson) {
    const budget = { objects: MAX_OBJECTS };
    const { request, damage } = decodeExport(bytes, signal, budget);
    if (budget.objects < 0) throw tooLarge('the export', TOO_MANY);
    if (damage !== undefined) throw damaged(damage);
    const line = JSON.stringify(request);
    if (Buffer.byteLength(line) > MAX_LINE_BYTES)
      throw tooLarge('the export as JSON', `${MAX_LINE_BYTES / MIB} MiB`);
    return { request, line, items: countItems(request, LISTS[signal]) };
  }
  if (hasTooManyObjects(bytes)) throw tooLarge('the export', TOO_MANY);
  const text = bytes.toString().trim();
  try {
    const request: unknown = JSON.parse(text);
    if (!isObject(request)) throw new Error('expected an object');
    const other = SIGNALS.find((each) => each !== signal && memberIn(request, LISTS[each][0]) !== undefined);
    if (other !== undefined) throw new Error(`it holds ${other}`);
    // The text is kept, because parsing rounds 64-bit numbers. In valid JSON, line breaks are only between tokens.
    return { request, line: text.replace(/[\r\n]/g, ''), items: countItems(request, LISTS[signal]) };
  } catch (error) {
    // The parser's own message is left out, because it quotes the body.
    throw damaged(error instanceof SyntaxError ? 'invalid JSON' : errorMessage(error));
  }
}

/** The members that give the time of an item, the best first. Metrics have none here: they are sent as they are collected. */
const [START_KEYS = [], END_KEYS = []] = ['startTimeUnixNano', 'endTimeUnixNano'].map((ofSpan) =>
  [ofSpan, 'timeUnixNano', 'observedTimeUnixNano'].flatMap((name) => [name, snakeCase(name)]),
);

function timeIn(item: JsonObject, keys: readonly string[]): number {
  return Number(keys.map((name) => item[name]).find(Number)) / 1e6;
}

/** When the first span or log record of an export was ready to be sent. NaN if it has no time. */
export function firstReadyMs({ request }: Export, signal: OtlpSignal): number {
  const first = LISTS[signal].reduce(
    (object, name) => membersOf(elementsOf(memberIn(object, name))[0]),
    request,
  );
  return timeIn(first, END_KEYS);
}

/**
 * Divides an export by the times of its items. Each part keeps their resources and scopes.
 * @param keyOf gets NaN for an item without a time
 */
export function splitExport<Key>(
  whole: Export,
  signal: OtlpSignal,
  keyOf: (timeMs: number) => Key,
): Map<Key, ExportLine> {
  const keyOfItem = (item: JsonObject): Key => keyOf(timeIn(item, START_KEYS));
  const split = (object: JsonObject, [name, ...inner]: readonly string[]): [Key, JsonObject][] => {
    if (name === undefined) return [[keyOfItem(object), object]];
    const parts = elementsOf(memberIn(object, name)).flatMap((each) => split(membersOf(each), inner));
    return Array.from(
      Map.groupBy(parts, ([key]) => key),
      ([key, own]) => [key, { ...object, [snakeCase(name)]: undefined, [name]: own.map(([, part]) => part) }],
    );
  };
  const parts = split(whole.request, LISTS[signal]);
  const lineOf = (part: JsonObject): ExportLine =>
    parts.length === 1 ? whole : { line: JSON.stringify(part), items: countItems(part, LISTS[signal]) };
  return new Map(parts.map(([key, part]) => [key, lineOf(part)]));
}

/** Counts the objects and lists of JSON without building them. */
function hasTooManyObjects(json: Buffer): boolean {
  if (json.length <= MAX_OBJECTS) return false;
  let objects = 0;
  let isInString = false;
  for (let i = 0; i < json.length && objects <= MAX_OBJECTS; i++) {
    if (json[i] === BACKSLASH) i++;
    else if (json[i] === QUOTE) isInString = !isInString;
    else if (!isInString && (json[i] === BRACE || json[i] === BRACKET)) objects++;
  }
  return objects > MAX_OBJECTS;
}

function unzip(body: Buffer): Buffer {
  try {
    return gunzipSync(body, { maxOutputLength: MAX_BODY_BYTES });
  } catch (error) {
    if (errorCode(error) === 'ERR_BUFFER_TOO_LARGE') throw tooLarge('the unpacked body');
    throw new Refusal(
      400,
      `the body is not valid gzip (${errorMessage(error)}). Check the encoding that the sender declares.`,
    );
  }
}

/** Some senders use the names of the protobuf schema, which are in snake case. */
function memberIn(object: JsonObject, name: string): unknown {
  return object[name] ?? object[snakeCase(name)];
}

function snakeCase(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

function countItems(object: JsonObject, [name, ...inner]: readonly string[]): number {
  if (name === undefined) return 1;
  const list = memberIn(object, name) ?? [];
  if (!Array.isArray(list) || !list.every(isObject)) throw new Error(`"${name}" must be a list of objects`);
  return inner.length === 0 ? list.length : list.reduce((sum, each) => sum + countItems(each, inner), 0);
}
