/**
 * The state and helpers of the generic header scanner (`scan.ts`). A header is the start of a log line before
 * its message, and a token is one of its fields or separators.
 */
import type { Level } from '../../event.ts';
import type { TimestampParser } from '../../times/timestamp-parser.ts';
import { levelNamed } from '../text/levels.ts';

/**
 * What has been read of a header. In this folder, a `take` function adds the token at the start of `rest` to it and
 * returns the text after the token, or undefined if the token belongs to the message.
 */
export interface LineHeader {
  readonly line: string;
  readonly time: TimestampParser;
  timeMs: number | undefined;
  level?: Level | undefined;
  component?: string | undefined;
  node?: string | undefined;
  pid?: number | undefined;
  /** The first name in brackets: a thread or a logger. */
  bracketed?: string;
  tokens: number;
  bracketsAfterLevel: number;
  /** The bracket around the timestamp is still open. */
  isOpen: boolean;
  /** The message starts after the last token. */
  isComplete?: boolean;
  /** The line starts with an unambiguous level. */
  isLevelFirst?: boolean;
  /** Fields are separated by `|`. */
  hasPipes?: boolean;
  /** A bare process ID has been read. */
  hasNumber?: boolean;
  /** `pid=` has started a run of pairs. */
  hasPairs?: boolean;
  /** `---` has been read, after which Spring puts application, thread and trace. */
  hasDashes?: boolean;
}

export const isTimed = (header: LineHeader): boolean => header.timeMs !== undefined;

/** The character of the line before `rest`. */
export function charBefore({ line }: LineHeader, rest: string, distance = 1): string {
  return line.charAt(line.length - rest.length - distance);
}

/** Takes a timestamp, unless the header already has one. */
export function takeTime(header: LineHeader, rest: string): string | undefined {
  const { time } = header;
  if (isTimed(header) || !time.readAt(rest, 0)) return undefined;
  header.timeMs = time.ms;
  return rest.slice(time.end);
}

export function startsWithUppercaseLevel(text: string): boolean {
  return levelNamed(/^[A-Z]{2}[A-Za-z]{1,11}(?=[ \t:|,])/.exec(text)?.[0]) !== undefined;
}

/** Whether a name has dots, slashes, digits or camel case, unlike an English word before a colon. */
export function isLoggerName(name: string): boolean {
  return /^[A-Za-z/_][^=>]{0,300}?(?:[./:_$\d]|(?<![A-Z])[A-Z])/.test(name);
}

/** A hexadecimal id or a UUID, perhaps after a word (`req-8f3a2b1c`), or letters and digits that keep alternating. */
const ID =
  /^(?:(?:[a-z]{1,16}[-_:])?(?=[a-f]{0,7}\d|[a-f]{8})[\da-f]{7,64}(?:-[\da-f]{4,12}){0,4}|(?=[a-z\d]{10})(?=(?:[a-z]{0,12}\d{1,12}[a-z]){3})[a-z\d]{10,64})(?![\w.@$/-])/i;

/** The id that a text starts with. It differs from line to line, so it names no logger. */
export function leadingId(text: string): string | undefined {
  return ID.exec(text)?.[0];
}

const MIXED_CASE_TOKEN = /^(?=.{0,63}[a-z])(?=.{0,63}[A-Z])[\w-]{8,64}$/;
const NAME_PART = /[A-Z]?[a-z]{1,64}|[A-Z]{1,64}(?![a-z])|\d{1,64}/g;
/** A random id such as `aB3xK9pQ` splits, at changes of case and at digits, into at least this many parts. */
const MIN_RANDOM_PARTS = 5;
/**
 * The most that the parts of a random id average. The words of a name such as `HttpClientPool` are longer.
 */
const MAX_RANDOM_PART_CHARS = 2.5;

/** Whether a whole name is an id. A random one falls into many short parts, and little of it can be pronounced. */
export function isId(name: string): boolean {
  if (leadingId(name) === name) return true;
  const parts = (MIXED_CASE_TOKEN.test(name) && name.match(NAME_PART)) || [];
  if (parts.length < MIN_RANDOM_PARTS || parts.join('').length > parts.length * MAX_RANDOM_PART_CHARS)
    return false;
  // Parts of 3 or more characters with a vowel count as words. They make up less than a third of a random id.
  const words = parts.filter((part) => part.length >= 3 && /[aeiouy]/i.test(part));
  return words.join('').length < name.length / 3;
}

export const isIdentifier = (word: string): boolean => /^[\w.-]{0,30}$/.test(word);
