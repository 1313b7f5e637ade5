/**
 * Defines an event's meaning: whether it reads or writes, which keys it touches, and which words name it. Only a
 * protocol's decoder knows the protocol. This file also guesses a meaning for events that have no decoder.
 */

export interface Meaning {
  /** `none` for what touches no data, such as a handshake, a health check or a line of output. */
  readonly access: 'read' | 'write' | 'none';
  /** What the event touches, such as `seat:7` or a table, as shown and stored. Keys are the same in every run. */
  readonly keys: readonly string[];
  /**
   * The keys, each with its folder or database, if that is known. Places tell `TMP/result` in one temporary folder from
   * `TMP/result` in another, and are valid only within one run.
   */
  readonly places?: readonly string[] | undefined;
  /** The part of the text that names the event, usually its operation and key. Empty if no part does. */
  readonly head: string;
  /** A text that is equal for events that differ only in their keys and ids. */
  readonly form: string;
  /** Further names by which a fault finds the event, such as a script's hash and its comment. */
  readonly aliases?: readonly string[];
  /**
   * Set if no decoder knows where the operation and key end, so that a prefix of the head may name the event as well.
   */
  readonly isGuessed?: boolean;
  /** Returns the text without the parts that tell a reader nothing. */
  brief?(): string;
}

/** @param text the event's text, with secrets masked */
export type Decode = (text: string) => Meaning;

/** A sequence of events in an answer shows up to 140 characters of each event. */
export const BRIEF_CHARS = 140;
/** Begins each name of a script, which is sent as its source or as its hash. */
export const SCRIPT = 'script: ';
/** Only the first 400 characters are searched, since the keys of a message are near its start. */
const READ_CHARS = 400;
const MIN_KEY_CHARS = 3;
const HEAD_WORDS = 3;
const SIZE = /^\d{1,15} bytes?(?: |$)/;
const NAME = /^[A-Za-z_/][\w.:/-]{2,99}$/;
/** Keywords, and the names of JSON's members, which keep their colon. */
const NO_KEY = /^(?:[A-Z]{1,20}|true|false|null|nil)$|:$/;

/** For a message whose content no decoder understands: any value in it may be a key, and it may change something. */
export function meaningOfWords(text: string): Meaning {
  const size = SIZE.exec(text)?.[0] ?? '';
  const content = text.slice(size.length, READ_CHARS);
  // Numbers in binary data turn into stray letters.
  const head =
    size === '' ? content.split(' ', HEAD_WORDS).join(' ') : firstRun(content, (word) => NAME.test(word));
  const form = withoutDigits(head.split(' ', 1)[0] ?? '');
  return { access: 'write', keys: valuesIn(content), head, form, isGuessed: true };
}

/** Whether a message's words begin with its size, as those of bytes that no decoder understands do. */
export function isOpaque(text: string): boolean {
  return SIZE.test(text);
}

/** A line is named by its first few plain words in a row, which come after its time and its ids. */
export function meaningOfLine(text: string): Meaning {
  const start = text.slice(0, READ_CHARS);
  const head = firstRun(start, (word) => /^\D{1,40}$/.test(word) && /\p{L}/u.test(word));
  return { access: 'none', keys: valuesIn(start.slice(start.indexOf(' ') + 1)), head, form: head };
}

/** The first few words in a row that pass a test. */
function firstRun(text: string, isName: (word: string) => boolean): string {
  const words = text.split(' ');
  const rest = words.slice(Math.max(0, words.findIndex(isName))).slice(0, HEAD_WORDS);
  const end = rest.findIndex((word) => !isName(word));
  return rest.slice(0, end < 0 ? undefined : end).join(' ');
}

export function valuesIn(text: string): string[] {
  const words = text
    .slice(0, READ_CHARS)
    .replaceAll('":', ': ')
    .split(/[\s"',(){}[\]=?&]+/);
  return [...new Set(words.filter((word) => word.length >= MIN_KEY_CHARS && !NO_KEY.test(word)))];
}

export function withoutDigits(text: string): string {
  return text.replace(/\d/g, '');
}

/** The meaning of a chore: a message that only keeps a connection going, such as a login or a ping. */
export function meaningOfChore(text: string): Meaning {
  const [head = ''] = text.split(' ', 1);
  return { access: 'none', keys: [], head, form: head };
}
