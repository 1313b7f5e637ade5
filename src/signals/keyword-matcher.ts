import type { HintEntry } from '../patterns/hint-schema.ts';

const MAX_CHARS = 400;
/** `failed=0`, `0 errors`, `"lost":false`: a word that is counted or denied. */
const NONE = /(?<![a-z])[a-z]{1,30}"?[=:] ?(?:0|false|null|none)(?![\w.:])|(?<![\w.:=-])0 [a-z]{1,30}/gi;
/** `timeout=5s`: the name of a setting. */
const SETTING = /(?<!\w)\w{1,40}=(?=\d)/g;
/** `Down -> Init`: the state that is over. */
const LEFT = /(?<!\w)\w{1,30} ?-{1,2}>/g;
/** `/wiki/Deadlock`, `//host/docs/timeouts`: the name of a page or a file. */
const PATH = /(?<![\w/.%~+&?#-])\/[\w/.%~+=&?#-]{1,256}/g;
const DIGITS = /\d+/g;

/**
 * A function that says which hint the single words of a message fit first; undefined where they fit none. It keeps its
 * answers: make one for each analysis.
 */
export function hintMatcher(hints: readonly HintEntry[]): (message: string) => HintEntry | undefined {
  const compiled = hints.map((hint) => ({ hint, fits: testOf(hint) }));
  const numbered = hints.flatMap(({ words }) => words.flat()).filter((word) => /\d/.test(word));
  const answers = new Map<string, HintEntry | undefined>();
  return (message) => {
    const words = wordsOf(message);
    // Messages of one kind differ in their numbers, of which few are words of a hint.
    const key = numbered.some((word) => words.includes(word)) ? words : words.replace(DIGITS, '0');
    if (!answers.has(key)) answers.set(key, compiled.find(({ fits }) => fits(words))?.hint);
    return answers.get(key);
  };
}

function testOf({ words, unless }: HintEntry): (text: string) => boolean {
  const lists = words.map(anyOf);
  const against = unless && anyOf(unless);
  return (text) => lists.every((list) => list.test(text)) && !against?.test(text);
}

function anyOf(words: readonly string[]): RegExp {
  const each = words.map((word) =>
    word.endsWith('*') ? word.slice(0, -1) : word.endsWith('$') ? `${word.slice(0, -1)} +$` : `${word} `,
  );
  return new RegExp(` (?:${each.join('|')})`);
}

/** In lower case, with a blank before and after each; `InactivityTimer` and `max_clients` are two, `didn't` is one. */
function wordsOf(message: string): string {
  const told = message
    .slice(0, MAX_CHARS)
    .replace(PATH, ' ')
    .replace(NONE, ' ')
    .replace(SETTING, ' ')
    .replace(LEFT, ' ');
  const apart = told.replace(/(?<=[a-z])(?=[A-Z])/g, ' ').replace(/(?<=n)'(?=t)/g, '');
  return ` ${apart.toLowerCase().replace(/[^a-z0-9]+/g, ' ')} `;
}
