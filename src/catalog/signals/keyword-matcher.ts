import type { HintEntry } from '../patterns/signal-schema.ts';
import { WordFinder } from './phrase-index.ts';

const MAX_CHARS = 400;

/** Text that holds no keywords. `sign` occurs in every match of `pattern` and is much faster to search for. */
const IGNORED: readonly { sign: RegExp; pattern: RegExp }[] = [
  // `/wiki/Deadlock`, `//host/docs/timeouts`: the name of a page or a file.
  { sign: /\//, pattern: /(?<![\w/.%~+&?#-])\/[\w/.%~+=&?#-]{1,256}/g },
  // `timeout=5s`, `error_code = 0`, `offline=[]`: the name of a field.
  { sign: /=/, pattern: /(?<!\w)\w{1,40} ?= ?(?=\d|\[\])/g },
  // `failed: 0`, `0 errors`, `"lost":false`: a word that a zero or false value negates.
  {
    sign: /[=:] ?(?:0|false|null|none)(?![\w.:])|(?<![\w.:=-])0 /i,
    pattern: /(?<![a-z])[a-z]{1,30}"?[=:] ?(?:0|false|null|none)(?![\w.:])|(?<![\w.:=-])0 [a-z]{1,30}/gi,
  },
  // `Down -> Init`: the state that has ended.
  { sign: /->/, pattern: /(?<!\w)\w{1,30} ?-{1,2}>/g },
];

/** One word of a hint's list. */
interface Keyword {
  /** With a space on each side that must be a word boundary. */
  text: string;
  /** It counts only at the end of the message. */
  isLast: boolean;
  list: number;
}

/** Creates a function that returns the first hint whose keywords a message matches. */
export function hintMatcher(hints: readonly HintEntry[]): (message: string) => HintEntry | undefined {
  const keywords: Keyword[] = [];
  let lists = 0;
  const addList = (words: readonly string[]): number => {
    for (const word of words) keywords.push(keywordOf(word, lists));
    return lists++;
  };
  const compiled = hints.map((hint) => ({
    hint,
    required: hint.words.map(addList),
    excluded: addList(hint.unless ?? []),
  }));
  const finder = new WordFinder(keywords.map(({ text }) => text));
  // Splitting at capitals adds at most one space per character.
  const codes = new Uint16Array(2 * MAX_CHARS + 2);
  const found = new Uint8Array(lists);
  const isFound = (list: number): boolean => found[list] === 1;
  return (message) => {
    const length = writeWords(withoutIgnored(message), codes);
    found.fill(0);
    finder.search(codes, length, (index, end) => {
      const keyword = keywords[index];
      if (keyword !== undefined && (!keyword.isLast || end === length)) found[keyword.list] = 1;
    });
    if (!found.includes(1)) return undefined;
    return compiled.find(({ required, excluded }) => required.every(isFound) && !isFound(excluded))?.hint;
  };
}

function keywordOf(word: string, list: number): Keyword {
  const isLast = word.endsWith('$');
  const text = word.endsWith('*') ? ` ${word.slice(0, -1)}` : ` ${isLast ? word.slice(0, -1) : word} `;
  return { text, isLast, list };
}

function withoutIgnored(message: string): string {
  let text = message.slice(0, MAX_CHARS);
  for (const { sign, pattern } of IGNORED) if (sign.test(text)) text = text.replace(pattern, ' ');
  return text;
}

const SPACE = 32;
const APOSTROPHE = 39;
const TO_LOWER_CASE = 32;

/**
 * Writes a text as lower-case words with one space on each side, and returns the length. `InactivityTimer` and
 * `max_clients` are two words, `didn't` is one.
 */
function writeWords(text: string, codes: Uint16Array): number {
  let length = 0;
  let afterLowerCase = false;
  codes[length++] = SPACE;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    const isLowerCase = code >= 97 && code <= 122;
    if (isLowerCase || (code >= 48 && code <= 57)) codes[length++] = code;
    else if (code >= 65 && code <= 90) {
      if (afterLowerCase) codes[length++] = SPACE;
      codes[length++] = code + TO_LOWER_CASE;
    } else if (codes[length - 1] !== SPACE && !(code === APOSTROPHE && text.startsWith("n't", i - 1)))
      codes[length++] = SPACE;
    afterLowerCase = isLowerCase;
  }
  if (codes[length - 1] !== SPACE) codes[length++] = SPACE;
  return length;
}
