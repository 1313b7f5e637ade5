/** Turns the body of an OTLP request into a line of OTLP JSON. */

import { gunzipSync } from 'node:zlib';
import { isObject, type JsonObject } from '../../common/json.ts';
import { errorCode, errorMessage } from '../../common/problems.ts';
import { MIB } from '../../common/quantity.ts';
import { decodeExport } from '../otlp/protobuf.ts';
import { LISTS, SIGNALS, type Signal } from '../otlp/schema.ts';

/** The limit on a body, as sent and unpacked. */
export const MAX_BODY_BYTES: number = 16 * MIB;
/** The longest line of JSON that the readers take. */
const MAX_LINE_BYTES = 64 * MIB;
/** The limit on the objects of an export. An empty one takes two bytes in a body, and about a hundred in memory. */
export const MAX_OBJECTS = 1_000_000;
const TOO_MANY = `${MAX_OBJECTS.toLocaleString('en-US')} objects`;
const [QUOTE, BACKSLASH, BRACE, BRACKET] = Buffer.from('"\\{[');

/** A request that is refused with an HTTP status. */
export class Refusal extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

export function tooLarge(what: string, limit = `${MAX_BODY_BYTES / MIB} MiB`): Refusal {
  return new Refusal(
    413,
    `${what} exceeds the limit of ${limit}. Send smaller batches (OTEL_BSP_MAX_EXPORT_BATCH_SIZE, OTEL_BLRP_MAX_EXPORT_BATCH_SIZE).`,
  );
}

/**
 * @returns the line, without its line feed, and its number of spans, log records or metrics
 * @throws Refusal if the body is damaged or too large
 */
export function readExport(
  body: Buffer,
  signal: Signal,
  { isJson, isGzip }: { isJson: boolean; isGzip: boolean },
): { line: string; items: number } {
  const bytes = isGzip ? unzip(body) : body;
  const damaged = (why: string): Refusal =>
    new Refusal(
      400,
      `the body is not an export of ${signal} in OTLP ${isJson ? 'JSON' : 'protobuf'} (${why}). Check the sender's path, Content-Type and Content-Encoding.`,
    );
  if (!isJson) {
    const budget = { objects: MAX_OBJECTS };
    const { request, damage } = decodeExport(bytes, signal, budget);
    if (budget.objects < 0) throw tooLarge('the export', TOO_MANY);
    if (damage !== undefined) throw damaged(damage);
    const line = JSON.stringify(request);
    if (Buffer.byteLength(line) > MAX_LINE_BYTES)
      throw tooLarge('the export as JSON', `${MAX_LINE_BYTES / MIB} MiB`);
    return { line, items: countItems(request, LISTS[signal]) };
  }
  if (hasTooManyObjects(bytes)) throw tooLarge('the export', TOO_MANY);
  const text = bytes.toString().trim();
  try {
    const request: unknown = JSON.parse(text);
    if (!isObject(request)) throw new Error('expected an object');
    const other = SIGNALS.find((each) => each !== signal && listIn(request, LISTS[each][0]) !== undefined);
    if (other !== undefined) throw new Error(`it holds ${other}`);
    // The text is kept, because parsing rounds 64-bit numbers. In valid JSON, line breaks are only between tokens.
    return { line: text.replace(/[\r\n]/g, ''), items: countItems(request, LISTS[signal]) };
  } catch (error) {
    // The parser's message quotes the body.
    throw damaged(error instanceof SyntaxError ? 'invalid JSON' : errorMessage(error));
  }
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
      `the body is not valid gzip (${errorMessage(error)}). Check the sender's Content-Encoding.`,
    );
  }
}

/** Some senders use the names of the protobuf schema, which are in snake case. */
function listIn(object: JsonObject, name: string): unknown {
  return object[name] ?? object[name.replace(/[A-Z]/, (letter) => `_${letter.toLowerCase()}`)];
}

function countItems(object: JsonObject, [name, ...inner]: readonly string[]): number {
  if (name === undefined) return 1;
  const list = listIn(object, name) ?? [];
  if (!Array.isArray(list) || !list.every(isObject)) throw new Error(`"${name}" must be a list of objects`);
  return inner.length === 0 ? list.length : list.reduce((sum, each) => sum + countItems(each, inner), 0);
}
