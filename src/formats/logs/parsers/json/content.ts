/**
 * Recognizes the time, level, message and HTTP request of a structured log record by their values, for JSON
 * members and table columns whose names are not known.
 */
import { isObject, type JsonObject } from '#common/json';
import { epochTextToMs, epochToMs } from '../../times/epoch.ts';

/** A date with a year, and a time of day. */
const DATE_TIME =
  /^(?:\d{4}[-/.]\d\d?[-/.]\d\d?|\d\d?[-/. ](?:\d\d?|[A-Za-z]{3})[-/. ]\d{4}|[A-Za-z]{3,9} \d\d?(?:,|st|nd|rd|th) \d{4})(?:[T:]|,? (?:@ )?)\d\d?:\d\d[\d:.,]{0,13}(?:\s?[AP]M)?(?: ?[A-Z]{1,5})?(?: ?[+-][\d:]{2,5})?$/;
/** An id may be as large as an epoch number, so the name must suggest a time. */
const EPOCH_NAME = /time|date|epoch|when|[_.](?:at|ts)$/i;
/** A limit that a record mentions is not the time when it was written. */
const LIMIT_NAME = /expir|deadline|until|valid|due|next|not_?(?:after|before)/i;

/** Whether a value may be the time of its record. */
export function holdsTime(key: string, value: unknown): boolean {
  if (typeof value === 'string' && DATE_TIME.test(value)) return !LIMIT_NAME.test(key);
  const ms =
    typeof value === 'number'
      ? epochToMs(value)
      : typeof value === 'string'
        ? epochTextToMs(value)
        : undefined;
  return ms !== undefined && (EPOCH_NAME.test(key) || key.endsWith('At')) && !LIMIT_NAME.test(key);
}

/** Orders the candidates for the time of a record, which is written after the events that it mentions. */
export function recencyOf(value: unknown): number {
  return epochTextToMs(String(value)) ?? (Date.parse(String(value)) || 0);
}

/** The level words that mean little else. `trace`, `alert` and `success` are also types and outcomes. */
const LEVEL = /^(?:debug|verbose|info|information(?:al)?|notice|warn|warning|error|severe|critical|fatal)$/i;

export function holdsLevel(value: unknown): boolean {
  return typeof value === 'string' && LEVEL.test(value);
}

/** Chinese and Japanese have no spaces, so two of their characters count as a word. */
const WORD = /(?:^|\s)[^\p{L}\s]{0,8}\p{L}{2}|[\u3040-\u9fff]{2}/gu;
const MAX_JUDGED_CHARS = 500;

/** How much a value reads like a message: its number of words, or 0 if it has fewer than two. */
export function countWords(value: unknown): number {
  if (typeof value !== 'string' || DATE_TIME.test(value)) return 0;
  const words = value.slice(0, MAX_JUDGED_CHARS).match(WORD)?.length ?? 0;
  return words < 2 ? 0 : words;
}

/** The member with the most words. The last wins a tie, since labels usually precede the message. */
export function proseIn(object: JsonObject): string | undefined {
  let [best, most]: [string | undefined, number] = [undefined, 1];
  for (const key in object) {
    const words = countWords(object[key]);
    if (words >= most) [best, most] = [String(object[key]), words];
  }
  return best;
}

const METHOD = /^(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS|CONNECT)$/;
const TARGET = /^(?:\/|https?:\/\/)\S*$/;

export const holdsMethod = (value: unknown): boolean => typeof value === 'string' && METHOD.test(value);

/** `GET /orders`, with or without the protocol. */
export const holdsRequestLine = (value: unknown): boolean =>
  typeof value === 'string' &&
  /^(?:GET|HEAD|POST|PUT|PATCH|DELETE) (?:\/|https?:)\S{0,2000}(?: HTTP\/[\d.]{1,3})?$/.test(value);

/** A path or a URL, unless it is that of the page that made the request. */
export const holdsTarget = (key: string, value: unknown): boolean =>
  typeof value === 'string' && TARGET.test(value) && !/refer|origin$/i.test(key);

/** A size or a duration may be 200 too, so the name of a status must suggest an outcome. */
export const isStatusName = (key: string): boolean =>
  /status|code|result|outcome|response$|^[rs]c$/i.test(key);

export const holdsStatus = (key: string, value: unknown): boolean =>
  /^[1-5]\d\d$/.test(String(value)) && isStatusName(key);

/** `GET /orders`, if an object or one directly inside it has an HTTP method and a target. */
export function requestIn(object: JsonObject, isInner = false): string | undefined {
  const members = Object.entries(object);
  const method = members.find(([, value]) => holdsMethod(value));
  const target = method && members.find(([key, value]) => holdsTarget(key, value));
  if (method && target) return `${method[1]} ${target[1]}`;
  if (isInner) return undefined;
  return members.map(([, value]) => (isObject(value) ? requestIn(value, true) : undefined)).find(Boolean);
}
