/**
 * Turns a log record from a source such as Loki into lines of a capture, which is the folder of files that a
 * fetch stores. The lines are in formats that the log parsers already read.
 */
import { isObject, parseJson } from '#common/json';
import type { CaptureEntry } from './entry.ts';

/** A log record as a database stores it. */
export interface StoredLog {
  node: string;
  /** Nanoseconds since the epoch. */
  timeNs: bigint;
  /** The line as the program wrote it, or only its message. May have several lines. */
  text: string;
  /** The severity, if it is stored apart from the text. */
  level?: string;
  /** What a collector parsed out of the line or added to it: trace id, logger, error. Not the labels of the node. */
  fields?: Readonly<Record<string, unknown>>;
  /** What describes the writer beyond its name: version, machine, zone. */
  sender?: Readonly<Record<string, unknown>>;
}

/**
 * The last formatted second. Formatting a date is slow, and consecutive records mostly share their second.
 */
let last = { second: -1n, text: '' };

/** `2026-11-02T10:00:00.123456789Z` */
export function formatNanos(timeNs: bigint): string {
  const second = timeNs / 1_000_000_000n;
  if (second !== last.second)
    last = { second, text: new Date(Number(second) * 1000).toISOString().slice(0, 19) };
  return `${last.text}.${String(timeNs % 1_000_000_000n).padStart(9, '0')}Z`;
}

/** Matches a text that has its own header: JSON, or a time of day within about the first 100 characters. */
const OWN_HEADER = /^(?:\{|.{0,100}?\d\d:\d\d:\d\d)/;
/** A line's own level is among its first characters. */
const LEVEL_CHARS = 100;
/** A field of such a name would take the place of the record's own time, level or text. */
const OWN_KEYS = new Set(['time', 'level', 'log', 'message', 'msg']);

/**
 * A record as lines of its node's file. Text gets the stored time as a prefix, as with `kubectl logs --timestamps`.
 * A record becomes JSON if it has fields, or a level that its text may lack.
 */
export function logEntry({
  node,
  timeNs,
  text: stored,
  level,
  fields = {},
  sender,
}: StoredLog): CaptureEntry {
  const file = [`${node || 'unknown'}.log`];
  const time = formatNanos(timeNs);
  const text = stored.replace(/\r?\n$/, '');
  const hasHeader = OWN_HEADER.test(text);
  const isLine = hasHeader || (!level && Object.keys(fields).length === 0);
  const members = Object.entries({ ...sender, ...fields });
  const saysLevel =
    !level ||
    /^info/i.test(level) ||
    text.slice(0, LEVEL_CHARS).toLowerCase().includes(level.slice(0, 3).toLowerCase());
  const line = members.length === 0 ? text : Object.keys(fields).length === 0 && withMembers(text, members);
  if (isLine && saysLevel && line !== false)
    return { file, text: `${time} ${line.replaceAll('\n', `\n${time} `)}` };
  // A line under `log` is parsed like a line of a file, and a `message` is taken as it is.
  const record = { time, ...(level && { level }), [isLine ? 'log' : 'message']: text };
  const rest = members.map(([name, value]) => [OWN_KEYS.has(name) ? `attribute.${name}` : name, value]);
  return { file, text: JSON.stringify({ ...record, ...Object.fromEntries(rest) }) };
}

/** A JSON line with more members, which reads better than the line in an envelope. False for other text or a clash. */
function withMembers(text: string, members: readonly [string, unknown][]): string | false {
  const record = text.startsWith('{"') && text.endsWith('}') && parseJson(text);
  if (!isObject(record) || members.some(([name]) => Object.hasOwn(record, name) || OWN_KEYS.has(name)))
    return false;
  return `${text.slice(0, -1)},${JSON.stringify(Object.fromEntries(members)).slice(1)}`;
}

/** Milliseconds as nanoseconds. A fraction of a millisecond is rounded. */
export function toNanos(timeMs: number): bigint {
  return BigInt(Math.round(timeMs)) * 1_000_000n;
}
