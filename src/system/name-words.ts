/** Words that can be names: host names, ids, `rabbit@host`. */
const WORD = /[A-Za-z0-9][\w@-]*(?:\.[\w@-]+)*/y;
const HYPHEN = 45;

/** A word in lower case, and its offsets in a text. */
interface Word {
  word: string;
  start: number;
  end: number;
}

/**
 * Finds the words of a text that may contain a known name: those that begin like one, have an `@`, or may end with a
 * port. A record has dozens of words and few are names, so the others are skipped without being copied.
 */
export class NameWords {
  readonly #beginnings = new Set<number>();

  /** Adds a known name. */
  expect(name: string): void {
    this.#beginnings.add(beginningAt(name, 0));
  }

  findIn(text: string): Word[] {
    const words: Word[] = [];
    let atSign = text.indexOf('@');
    for (let start = 0; start < text.length; start++) {
      if (folded(text.charCodeAt(start)) === 0) continue;
      WORD.lastIndex = start;
      WORD.test(text);
      const end = WORD.lastIndex;
      if (atSign >= 0 && atSign < start) atSign = text.indexOf('@', start);
      const mayBeName =
        this.#beginnings.has(beginningAt(text, start)) ||
        (atSign >= 0 && atSign < end) ||
        mayEndWithPort(text, start, end);
      if (mayBeName) words.push({ word: text.slice(start, end).toLowerCase(), start, end });
      start = end;
    }
    return words;
  }
}

/** Whether a hyphen precedes the last four or five characters of a word. */
function mayEndWithPort(text: string, start: number, end: number): boolean {
  return end - start > 5 && (text.charCodeAt(end - 5) === HYPHEN || text.charCodeAt(end - 6) === HYPHEN);
}

/** Packs the two characters at an offset into a number. */
function beginningAt(text: string, at: number): number {
  const second = at + 1 < text.length ? folded(text.charCodeAt(at + 1)) : 0;
  return (folded(text.charCodeAt(at)) << 7) | second;
}

/** The code of an ASCII digit or of a letter in lower case; 0 for any other character. */
function folded(code: number): number {
  const lower = code | 32;
  if (lower >= 97 && lower <= 122) return lower;
  return code >= 48 && code <= 57 ? code : 0;
}
