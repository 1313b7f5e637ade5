import type { HintEntry } from '../patterns/signal-schema.ts';

const MAX_CHARS = 400;
/** A word that a zero or false value negates: `failed=0`, `0 errors`, `"lost":false`. */
const NEGATED = /(?<![a-z])[a-z]{1,30}"?[=:] ?(?:0|false|null|none)(?![\w.:])|(?<![\w.:=-])0 [a-z]{1,30}/gi;
/** `timeout=5s`: the name of a setting. */
const SETTING = /(?<!\w)\w{1,40}=(?=\d)/g;
/** `Down -> Init`: the state that has ended. */
const PREVIOUS_STATE = /(?<!\w)\w{1,30} ?-{1,2}>/g;
/** `/wiki/Deadlock`, `//host/docs/timeouts`: the name of a page or a file. */
const PATH = /(?<![\w/.%~+&?#-])\/[\w/.%~+=&?#-]{1,256}/g;
const DIGITS = /\d+/g;

/**
 * Creates a function that returns the first hint whose keywords a message matches. It caches its results, so
 * create one per analysis.
 */
export function hintMatcher(hints: readonly HintEntry[]): (message: string) => HintEntry | undefined {
  const compiled = hints.map((hint) => ({ hint, matches: compileHint(hint) }));
  const numbered = hints.flatMap(({ words }) => words.flat()).filter((word) => /\d/.test(word));
  const cache = new Map<string, HintEntry | undefined>();
  return (message) => {
    const words = normalize(message);
    // Messages of one template differ only in numbers, so mask those in the key unless a keyword contains one.
    const key = numbered.some((word) => words.includes(word)) ? words : words.replace(DIGITS, '0');
    if (!cache.has(key)) cache.set(key, compiled.find(({ matches }) => matches(words))?.hint);
    return cache.get(key);
  };
}

function compileHint({ words, unless }: HintEntry): (text: string) => boolean {
  const lists = words.map(anyOf);
  const excluded = unless && anyOf(unless);
  return (text) => lists.every((list) => list.test(text)) && !excluded?.test(text);
}

function anyOf(words: readonly string[]): RegExp {
  const each = words.map((word) =>
    word.endsWith('*') ? word.slice(0, -1) : word.endsWith('$') ? `${word.slice(0, -1)} +$` : `${word} `,
  );
  return new RegExp(` (?:${each.join('|')})`);
}

/**
 * Lower-case words with a space on both sides. `InactivityTimer` and `max_clients` are two words, `didn't` is one.
 */
function normalize(message: string): string {
  const stripped = message
    .slice(0, MAX_CHARS)
    .replace(PATH, ' ')
    .replace(NEGATED, ' ')
    .replace(SETTING, ' ')
    .replace(PREVIOUS_STATE, ' ');
  const separated = stripped.replace(/(?<=[a-z])(?=[A-Z])/g, ' ').replace(/(?<=n)'(?=t)/g, '');
  return ` ${separated.toLowerCase().replace(/[^a-z0-9]+/g, ' ')} `;
}
