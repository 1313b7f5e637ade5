/** What an event does, as its decoder understands it. Nothing but a decoder knows a protocol. */

export interface Meaning {
  /** `none` for what touches no data, such as a handshake, a health check or a line of output. */
  readonly access: 'read' | 'write' | 'none';
  /** As they are shown and stored. They are the same in every run. */
  readonly keys: readonly string[];
  /**
   * Its keys with the folder or database that has them, if that is known. They tell `TMP/result` in one temporary folder
   * from `TMP/result` in another, and hold only within one run.
   */
  readonly places?: readonly string[] | undefined;
  /** The part of its text that names it, usually its operation and key. Empty if no part does. */
  readonly head: string;
  /** The same for events that differ only in their keys and ids. */
  readonly form: string;
  /** Further names by which a fault finds it, as a script has its hash and its comment. */
  readonly aliases?: readonly string[];
  /** Set if no decoder knows where its operation and key end, so that a shorter start of its head may do as well. */
  readonly isGuessed?: boolean;
  /** Its text without what tells a reader nothing, if it has any such part. */
  brief?(): string;
}

/** @param text masked */
export type Decode = (text: string) => Meaning;

/** A sequence shows this much of an event's words. */
export const BRIEF_CHARS = 140;
/** Begins each name of a script, which is sent as its source or as its hash. */
export const SCRIPT = 'script: ';
/** The keys of a message are near its start. */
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

/** For what only keeps a connection going, such as a login or a ping. */
export function meaningOfChore(text: string): Meaning {
  const [head = ''] = text.split(' ', 1);
  return { access: 'none', keys: [], head, form: head };
}
