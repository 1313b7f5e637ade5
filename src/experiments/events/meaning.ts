/** What an event does, as its decoder understands it. Nothing but a decoder knows a protocol. */

export interface Meaning {
  /** `none` for what touches no data, such as a handshake, a health check or a line of output. */
  readonly access: 'read' | 'write' | 'none';
  readonly keys: readonly string[];
  /** The part of its text that names it, usually its operation and key. Empty if no part does. */
  readonly head: string;
  /** The same for events that differ only in their keys and ids. */
  readonly kind: string;
  /** Its text without what tells a reader nothing, if it has any such part. */
  readonly brief?: string;
}

/** @param text masked */
export type Decode = (text: string) => Meaning;

/** The keys of a message are near its start. */
const READ_CHARS = 400;
const MIN_KEY_CHARS = 3;
const HEAD_WORDS = 3;
/** Keywords, and the names of JSON's members, which keep their colon. */
const NO_KEY = /^(?:[A-Z]{1,20}|true|false|null|nil)$|:$/;

/** For a message whose content no decoder understands: any value in it may be a key, and it may change something. */
export function meaningOfWords(text: string): Meaning {
  const head = text.slice(0, READ_CHARS).split(' ', HEAD_WORDS).join(' ');
  return { access: 'write', keys: valuesIn(text), head, kind: withoutDigits(head.split(' ', 1)[0] ?? '') };
}

/** A line is named by its first few plain words in a row, which come after its time and its ids. */
export function meaningOfLine(text: string): Meaning {
  const words = text.slice(0, READ_CHARS).split(' ');
  const isPlain = (word: string): boolean => /^\D{1,40}$/.test(word) && /\p{L}/u.test(word);
  const rest = words.slice(Math.max(0, words.findIndex(isPlain))).slice(0, HEAD_WORDS);
  const end = rest.findIndex((word) => !isPlain(word));
  const head = rest.slice(0, end < 0 ? undefined : end).join(' ');
  return { access: 'none', keys: valuesIn(words.slice(1).join(' ')), head, kind: head };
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
  return { access: 'none', keys: [], head, kind: head };
}
