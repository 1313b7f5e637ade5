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

export const isIdentifier = (word: string): boolean => /^[\w.-]{0,30}$/.test(word);
