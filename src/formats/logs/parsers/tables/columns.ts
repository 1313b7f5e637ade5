/**
 * Works out which columns of a log table, such as a CSV export, hold the time, message, level and secrets:
 * from their names, or else from their values. A role is the meaning of a name, such as time or node
 * (`json/keys.ts`).
 */
import { maxBy } from '#common/collections';
import { sumBy } from '#common/counting';
import { isSecretName } from '#common/safety/secrets/secret-names';
import { plainKey } from '#common/writer-keys';
import { isErrorName } from '../../fields/attributes.ts';
import {
  countWords,
  holdsLevel,
  holdsMethod,
  holdsRequestLine,
  holdsTarget,
  holdsTime,
  recencyOf,
} from '../json/content.ts';
import { roleOfKey } from '../json/keys.ts';
import { isVagueLevel } from '../json/members.ts';

/** The columns of a table. */
export interface TableHeader {
  /** `export`: has a time and a message column. `w3c`: declared by `#Fields`. `data`: any other table. */
  kind: 'export' | 'w3c' | 'data';
  /** Line number of the header row. */
  line: number;
  separator: string;
  /** As written, without quotes and padding. */
  names: readonly string[];
  /** The names in the spelling of structured records: `Log Level` is `log_level`. */
  keys: readonly string[];
  /** Index of the message column, or -1. */
  message: number;
  /** The message column, and the columns that stand in for it in rows where it is empty. */
  messages?: readonly number[];
  /** The rows are HTTP requests without a text. `message` is the column of their targets. */
  isRequests?: boolean;
  /** Indexes of the columns that may hold the time, most reliable first. */
  times: readonly number[];
  /** Indexes of the columns whose name marks a secret. */
  secrets: readonly number[];
}

/** Whether each row holds a log line, with the other columns as its metadata, as in `time,level,message`. */
export function hasLogLines({ kind, isRequests }: TableHeader): boolean {
  return kind === 'export' && isRequests !== true;
}

/** Names of the message column: first those that log stores use for the whole logged line. */
const MESSAGE_KEYS = [
  /^(?:raw|line|content|message|log|body|textpayload)$/,
  /^(?:msg|text|(?:log|short|rendered|formatted|syslog)message|logline|logentry|eventoriginal)$/,
  /^(?:description|event)$/,
];
/** Behind a prefix, these words more often name something else: `sourceLocation.line`, `request.body`. */
const NO_MESSAGE_SEGMENT = /^(?:line|content|body|raw|description|event)$/;

/** The columns that may hold the message, most likely first. A whole name counts before a last segment. */
export function messageColumns(keys: readonly string[]): number[] {
  const segments = keys.map((key) => plainKey(lastSegment(key)));
  const matching = (names: readonly string[], patterns: readonly RegExp[]): number[] =>
    patterns.flatMap((pattern) => [...names.keys()].filter((i) => pattern.test(names[i] ?? '')));
  const nested = matching(segments, MESSAGE_KEYS)
    .filter((i) => !NO_MESSAGE_SEGMENT.test(segments[i] ?? '') || roleOfKey(keys[i] ?? '') !== undefined)
    .sort((a, b) => Number(isErrorName(keys[a] ?? '')) - Number(isErrorName(keys[b] ?? '')));
  return [...new Set([...matching(keys.map(plainKey), MESSAGE_KEYS), ...nested])];
}

const lastSegment = (key: string): string => key.slice(key.lastIndexOf('.') + 1);

/** Prefixes for the other end of a call. */
const REMOTE = /peer|remote|client|server|upstream|target|dest|origin|req|http|url|db|net/;

/**
 * If no column's whole name means the node or the service, a name's last segment may do so: `meta.hostName`.
 */
function withWriterKeys(keys: readonly string[]): string[] {
  const known = new Set(keys.map((key) => roleOfKey(key)?.slot));
  return keys.map((key) => {
    const last = lastSegment(key);
    const found = roleOfKey(last);
    const isWriter = (found?.role === 'node' || found?.role === 'service') && !known.has(found.slot);
    return isWriter && !REMOTE.test(key.slice(0, -last.length)) ? last : key;
  });
}

/**
 * Describes the columns with the given names.
 * @param rows the values of some rows. They show the time, message and level where no name does.
 */
export function createHeader(
  names: readonly string[],
  separator: string,
  line: number,
  rows: readonly (readonly string[])[] = [],
): TableHeader {
  const keys = withWriterKeys(names.map(columnKey));
  const indexes = [...keys.keys()];
  const roles = keys.map(roleOfKey);
  const secrets = indexes.filter((i) => isSecretName(names[i] ?? ''));
  const valuesOf = (i: number): string[] => rows.flatMap((row) => row[i] || []);
  /** The columns in which most rows pass a test. */
  const holding = (test: (key: string, value: string) => boolean): number[] =>
    indexes.filter(
      (i) =>
        !secrets.includes(i) &&
        2 * valuesOf(i).filter((value) => test(names[i] ?? '', value)).length > rows.length,
    );
  const named = indexes
    .filter((i) => roles[i]?.role === 'time')
    .sort((a, b) => (roles[a]?.rank ?? 0) - (roles[b]?.rank ?? 0));
  const recency = (i: number): number => recencyOf(valuesOf(i)[0]);
  const times = named.length > 0 ? named : holding(holdsTime).sort((a, b) => recency(b) - recency(a));
  const messages = messageColumns(keys);
  const [method] = messages.length > 0 ? [] : holding((_, value) => holdsMethod(value));
  const [request] = messages.length > 0 ? [] : holding((_, value) => holdsRequestLine(value));
  if (request !== undefined) keys[request] = 'request';
  const [target = request] = method === undefined ? [] : holding(holdsTarget);
  if (messages.length === 0) {
    // A label repeats its few values, so each value counts once.
    const words = (i: number): number => sumBy([...new Set(valuesOf(i))], countWords);
    const texts = holding((_, value) => countWords(value) > 0).filter(
      (i) => roles[i]?.role === undefined || roles[i]?.role === 'message',
    );
    const found = target ?? maxBy(texts, words);
    if (found !== undefined) messages.push(found);
  }
  const [message = -1] = messages;
  const hasLevel = roles.some((role) => role?.role === 'level' && !isVagueLevel(role));
  const [level] = hasLevel ? [] : holding((_, value) => holdsLevel(value));
  if (level !== undefined && roles[level] === undefined) keys[level] = 'level';
  const kind = message >= 0 && times.length > 0 ? 'export' : 'data';
  const isRequests = target !== undefined;
  return { kind, line, separator, names, keys, message, messages, times, secrets, isRequests };
}

/**
 * Drops a note such as `(UTC)`, the `@` that CloudWatch and Datadog put before any name, and the `_s` by which Log
 * Analytics marks text.
 */
function columnKey(name: string): string {
  const key = name
    .toLowerCase()
    .replace(/ ?[([][^()[\]]{0,40}[)\]]$/, '')
    .replace(/[\s/-]+/g, '_');
  if (roleOfKey(key) !== undefined) return key;
  const role = key.endsWith('_s') ? roleOfKey(key.slice(0, -2))?.role : undefined;
  return role === undefined || role === 'time' ? key.replace(/^@/, '') : key.slice(0, -2);
}
