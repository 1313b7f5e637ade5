/**
 * Reads vector clocks from the fields of structured log records, such as `{"node":"a","clock":{"a":2,"b":1}}`. A vector
 * clock has a counter for each host, and shows which events happened before which. An execution is the events of one
 * run of a system.
 */

import { asString, isObject, type JsonObject, parseJson } from '#common/json';
import { counted, countedOf, plural } from '#common/plural';
import { writerKey } from '#common/writer-keys';
import type { LogEvent, LogFile } from '#formats/logs/event';
import { type ClockEvent, dropSnapshots, type Execution, toClock } from './vector-clock.ts';

/** Further records with clocks are only counted. */
const MAX_RECORDS = 500_000;

const CLOCK_KEY =
  /^(?:(?:vector|vec|v|logical)?[_. -]?clock|vc|version[_. -]?vector|vector[_. -]?time(?:stamp)?)$/i;
/** Fields that name the host of a record, most specific first. */
const HOST_KEYS = ['host', 'node', 'pid', 'process'];
/** Fields that do not usually name a writer, but do if their value is an entry of the clock. */
const PROCESS_KEY = /process|pid|site|^(?:id|name|self)$/i;
/** Fields that name the other end of a message. */
const PEER_KEY =
  /^(?:from|to|src|dst)(?![a-z])|^(?:From|To)(?![a-z])|[Pp]eer|[Rr]emote|[Ss]ender|[Rr]eceiver|[Tt]arget|[Dd]est|[Ll]eader/;
/** Fields under which loggers nest the caller's fields. */
const NESTING_FIELDS = ['fields', 'attributes', 'context', 'extra', 'data', 'meta', 'metadata', 'Properties'];

interface ClockField {
  key: string;
  /** The clock as logged, including zero entries. */
  written: unknown;
  /** The object that contains the field. */
  container: JsonObject;
}

/**
 * Collects vector clocks from structured log records. A field qualifies if it has a conventional name, maps names
 * to counters, and in most records of the file one of those names is the record's host. That rules out
 * `{"sec":1,"nsec":2}`.
 */
export class JsonClocks {
  readonly #events: ClockEvent[] = [];
  readonly #warnings: string[] = [];
  #unreadable = 0;
  #dropped = 0;
  #file = { start: 0, records: 0, attributed: 0, key: '' };

  add(event: LogEvent, service: string): void {
    const { fields } = event;
    const found = fields && findClock(fields);
    if (fields === undefined || found === undefined) return;
    if (this.#events.length >= MAX_RECORDS) {
      this.#dropped += 1;
      return;
    }
    this.#file.records += 1;
    this.#file.key = found.key;
    const clock = toClock(found.written);
    if (clock === undefined || !isObject(found.written)) return;
    const members = found.container === fields ? fields : { ...fields, ...found.container };
    const writer = findHost(members, found.written, service);
    if (writer !== undefined) this.#file.attributed += 1;
    const host = writer ?? HOST_KEYS.map((key) => asString(members[key])).find(Boolean);
    const text = asString(members.event) ?? (event.message === event.raw ? '' : event.message);
    if (host !== undefined) this.#events.push({ host, clock, text, line: event.line });
  }

  /** Ends the current file and returns the number of its records that were kept. */
  endFile(file: LogFile): number {
    const { start, records, attributed, key } = this.#file;
    // The field counts as a vector clock if at least half of the file's records with it name their host in it.
    if (attributed * 2 >= records) this.#unreadable += records - (this.#events.length - start);
    else {
      this.#events.length = start;
      if (/vec|vclock/i.test(key))
        this.#warnings.push(
          `${file.name}: '${key}' was not read as a vector clock. Expected counters by node, such as {"a":1,"b":2}, and a field such as "node" that names one of them; set "parser" for other formats`,
        );
    }
    this.#file = { start: this.#events.length, records: 0, attributed: 0, key: '' };
    return this.#events.length - start;
  }

  /** The events of all files, as one execution. */
  finish(): Omit<Execution, 'label'> & { warnings: string[] } {
    const events = dropSnapshots(this.#events);
    const warnings = [...this.#warnings];
    const snapshots = this.#events.length - events.length;
    if (snapshots > 0)
      warnings.push(
        `${countedOf(snapshots, this.#events.length, 'record')} with a clock ${plural(snapshots, 'does', 'do')} not advance the local node's counter, as in a version vector; only the others count as events in the causal order`,
      );
    if (this.#dropped > 0)
      warnings.push(
        `${counted(this.#dropped, 'record')} with a vector clock beyond the first 500,000 ${plural(this.#dropped, 'was', 'were')} omitted from the causal order; pass fewer paths`,
      );
    return { events, unreadable: this.#unreadable, warnings };
  }
}

function findClock(fields: JsonObject): ClockField | undefined {
  let nested: ClockField | undefined;
  for (const key in fields) {
    const value = fields[key];
    const found = clockField(fields, key, value);
    if (found !== undefined) return found;
    if (isObject(value) && NESTING_FIELDS.includes(key))
      for (const inner in value) nested ??= clockField(value, inner, value[inner]);
  }
  return nested;
}

function clockField(container: JsonObject, key: string, value: unknown): ClockField | undefined {
  const isStructure = typeof value === 'string' ? value.startsWith('{') : typeof value === 'object';
  if (!isStructure || value === null || !CLOCK_KEY.test(key)) return undefined;
  return { key, container, written: typeof value === 'string' ? parseJson(value) : value };
}

/** The clock entry of the record's own host: named by a field, or equal to the service or file name. */
function findHost(members: JsonObject, clock: JsonObject, service: string): string | undefined {
  const isEntry = (name: string | undefined): boolean => name !== undefined && Object.hasOwn(clock, name);
  const keys = Object.keys(members)
    .filter((key) => isEntry(asString(members[key])) && !PEER_KEY.test(key))
    .sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
  const key =
    HOST_KEYS.find((name) => keys.includes(name)) ??
    keys.find((name) => writerKey(name) !== undefined || PROCESS_KEY.test(name)) ??
    (isEntry(service) || keys.length > 1 ? undefined : keys[0]);
  if (key !== undefined) return asString(members[key]);
  return isEntry(service) ? service : undefined;
}
