import {
  CLOSE_BRACKET,
  CLOSE_PAREN,
  COLON,
  COMMA,
  codeAt,
  GREATER,
  isDigit,
  isLetter,
  isSpace,
  isUpper,
  LESS,
  OPEN_BRACKET,
  PIPE,
  SPACE,
  TAB,
} from '../../../common/chars.ts';
import type { Level } from '../../event.ts';

export const LEVELS: readonly Level[] = ['trace', 'debug', 'info', 'warn', 'error', 'fatal'];

const WORDS: Record<Level, string> = {
  trace: 'trace trc trce finest finer',
  debug: 'debug dbg debu dbug verbose vrb verb fine',
  info: 'info inf information informational note notice log success',
  warn: 'warn wrn warning warni warnin',
  error: 'error err erro eror syserror severe fail',
  fatal: 'fatal ftl fata crit critical panic pani dpanic emerg emergency alert crt',
};

interface Entry {
  word: string;
  level: Level;
}

/** Level words, keyed by their first five letters and their length packed into one number. */
const BY_KEY = new Map<number, Entry>();
for (const level of LEVELS) {
  for (const word of WORDS[level].split(' ')) {
    const key = packWord(word, 0, word.length);
    if (BY_KEY.has(key)) throw new Error(`level words ${word} and ${BY_KEY.get(key)?.word} share a key`);
    BY_KEY.set(key, { word, level });
  }
}

function packWord(text: string, start: number, end: number): number {
  let key = 0;
  const limit = Math.min(end, start + 5);
  for (let i = start; i < limit; i++) key = (key << 5) | (text.charCodeAt(i) & 31);
  return (key << 4) | (end - start);
}

/** The position after the letters at `pos`, at most 14 of them. */
export function lettersEnd(text: string, pos: number): number {
  const end = Math.min(text.length, pos + 14);
  for (let at = pos; at < end; at++) {
    const c = text.charCodeAt(at) | 32;
    if (c < 97 || c > 122) return at;
  }
  return Math.max(end, pos);
}

/** The level that the word in `[start, end)` names, in any case. */
export function levelBetween(text: string, start: number, end: number): Level | undefined {
  if (end - start < 3 || end - start > 13 || end > text.length) return undefined;
  const entry = BY_KEY.get(packWord(text, start, end));
  if (entry === undefined || entry.word.length !== end - start) return undefined;
  for (let i = 0; i < entry.word.length; i++)
    if ((text.charCodeAt(start + i) | 32) !== entry.word.charCodeAt(i)) return undefined;
  return entry.level;
}

/** `V` is verbose, `N` notice and `C` critical. */
const LETTERS: ReadonlyMap<number, Level> = new Map(
  Object.entries({
    V: 'trace',
    T: 'trace',
    D: 'debug',
    I: 'info',
    N: 'info',
    W: 'warn',
    E: 'error',
    F: 'fatal',
    C: 'fatal',
  } as const).map(([letter, level]) => [letter.charCodeAt(0), level]),
);

/** The level of a single capital letter, as klog, logcat, MongoDB and others write it. */
export function levelOfLetter(code: number): Level | undefined {
  return LETTERS.get(code);
}

const SEVERITIES: readonly Level[] = ['fatal', 'fatal', 'fatal', 'error', 'warn', 'info', 'info', 'debug'];

/** The level of a syslog severity, 0 (emergency) to 7 (debug). */
export function levelOfSeverity(severity: number): Level | undefined {
  return SEVERITIES[severity];
}

/**
 * The level of a number in a JSON record: pino and bunyan (10 to 60), java.util.logging and logback (hundreds
 * up), syslog (0 to 7).
 */
export function levelOfNumber(value: number): Level | undefined {
  if (value < 8) return levelOfSeverity(value);
  if (value < 10) return undefined;
  if (value <= 100) return byThresholds(value, [15, 25, 35, 45, 55]);
  if (value < 5000) return byThresholds(value, [450, 650, 850, 950, 1100]);
  return byThresholds(value, [7500, 15_000, 25_000, 35_000, 45_000]);
}

/** OpenTelemetry's SeverityNumber: 1 to 24, four to a level. */
export function levelOfOtelNumber(value: number): Level | undefined {
  return value < 1 ? undefined : byThresholds(value, [5, 9, 13, 17, 21]);
}

function byThresholds(
  value: number,
  [debug, info, warn, error, fatal]: readonly [number, number, number, number, number],
): Level {
  if (value < debug) return 'trace';
  if (value < info) return 'debug';
  if (value < warn) return 'info';
  if (value < error) return 'warn';
  return value < fatal ? 'error' : 'fatal';
}

/** The level that a JSON or logfmt value names. */
export function levelOfWord(word: string): Level | undefined {
  const direct = levelBetween(word, 0, word.length);
  if (direct !== undefined) return direct;
  const trimmed = word.trim();
  if (trimmed !== word) return levelOfWord(trimmed);
  if (word.length === 1) return levelOfLetter(codeAt(word, 0) & 95) ?? levelOfDigits(word);
  const end = lettersEnd(word, 0);
  if (end < word.length && end >= 3 && !isLetter(codeAt(word, end))) return levelBetween(word, 0, end);
  return levelOfDigits(word);
}

function levelOfDigits(word: string): Level | undefined {
  return /^\d{1,5}$/.test(word) ? levelOfNumber(Number(word)) : undefined;
}

/** The level at the start of a message: `ERROR: ...`, `[warn] ...`, `error: ...`. */
export function levelOfMessage(message: string): Level | undefined {
  const first = codeAt(message, 0);
  const bracketed = first === OPEN_BRACKET;
  const start = bracketed ? 1 : 0;
  const end = lettersEnd(message, start);
  if (end - start < 3) return undefined;
  const after = codeAt(message, end);
  if (bracketed ? after !== CLOSE_BRACKET : after !== COLON && !isUppercaseWord(message, start, end, after))
    return undefined;
  return levelBetween(message, start, end);
}

/** An uppercase word followed by white space: `ERROR db timeout`. */
function isUppercaseWord(text: string, start: number, end: number, after: number): boolean {
  if (after !== SPACE && after !== TAB) return false;
  for (let i = start; i < end; i++) if (codeAt(text, i) > 90) return false;
  return true;
}

const MAX_CHARS = 120;

/**
 * Tarantool's marks, as in `main/103/init.lua E> `. `C>` is printed at any log level, for example the
 * version. `!>` is a system error.
 */
const MARKS = new Map<string, Level>([
  ['F', 'fatal'],
  ['!', 'error'],
  ['E', 'error'],
  ['W', 'warn'],
  ['C', 'info'],
  ['I', 'info'],
  ['V', 'debug'],
  ['D', 'debug'],
]);

/**
 * Finds a level in the first `words` words of a text without a level field: `unbound[1:0] error: ...`,
 * `queue.cpp: [ERROR] ...`, `kid1| WARNING: ...`, `PHP Fatal error:  ...`. A lowercase word counts only after
 * a separator, so that sentences do not match.
 */
export function levelInside(text: string, words: number): Level | undefined {
  const limit = Math.min(text.length, MAX_CHARS);
  let word = 0;
  let previous = SPACE;
  for (let at = 0; at < limit && word < words; at++) {
    const c = text.charCodeAt(at);
    const before = previous;
    previous = c;
    if (isSpace(c)) {
      if (!isSpace(before)) word++;
      continue;
    }
    if (before === SPACE && word > 0 && codeAt(text, at + 1) === GREATER && isMark(text, at))
      return MARKS.get(text.charAt(at));
    if (!isLetter(c) || isLetter(before)) continue;
    const end = lettersEnd(text, at);
    const level = levelBetween(text, at, end);
    if (level !== undefined && isSetApart(text, at, end, word))
      return level === 'error' && isFatalError(text, at) ? 'fatal' : level;
    at = end - 1;
    previous = text.charCodeAt(at);
  }
  return undefined;
}

function isMark(text: string, at: number): boolean {
  return MARKS.has(text.charAt(at)) && codeAt(text, at + 2) === SPACE;
}

/** What encloses the level in a header without spaces: `app:ERROR:`, `(ERROR)`. */
const DELIMITERS = new Set(['::', ';;', ',,', '--', '**', '()']);

function isSetApart(text: string, start: number, end: number, word: number): boolean {
  const before = codeAt(text, start - 1);
  const after = codeAt(text, end);
  // `test_levels[error]` has no message after it.
  if (before === OPEN_BRACKET && end + 1 === text.length && isLetter(codeAt(text, start - 2))) return false;
  if (before === OPEN_BRACKET)
    return after === CLOSE_BRACKET || (after === SPACE && codeAt(text, end + 1) === CLOSE_BRACKET);
  if (before === TAB && after === TAB) return true;
  if (before === LESS) return after === GREATER;
  const isUppercase = isUpper(codeAt(text, start + 1));
  if (start > 0 && !isSpace(before) && before !== PIPE)
    return (
      isUppercase &&
      // A logger's name may have spaces: `My App:ERROR: `.
      (word === 0 || (before === COLON && isSpace(codeAt(text, end + 1)))) &&
      end - start > 3 &&
      DELIMITERS.has(text.charAt(start - 1) + text.charAt(end))
    );
  if (isUppercase) return isSpace(after) || after === COLON || after === PIPE || after === COMMA;
  if (end - start === 3 && text.startsWith('log', start)) return false;
  const previous = lastBefore(text, start);
  const separated = previous === COLON || previous === CLOSE_BRACKET || previous === CLOSE_PAREN;
  if (after === COLON)
    return separated || isFatalError(text, start) || (word <= 1 && beginsColumn(text, start));
  if (after !== SPACE) return false;
  const next = codeAt(text, end + 1);
  if (word > 0 && (isSpace(next) || next === OPEN_BRACKET)) return true;
  return (word === 0 || previous === COLON) && isProcess(text, end + 1);
}

/** The word is capitalized, as in `TLS Error: ...`, or the line starts with a number. */
function beginsColumn(text: string, start: number): boolean {
  return isUpper(codeAt(text, start)) || isDigit(codeAt(text, 0));
}

/** `hostd[1234]`. */
function isProcess(text: string, pos: number): boolean {
  const bracket = text.indexOf('[', pos);
  return bracket > pos && isDigit(codeAt(text, bracket + 1)) && text.lastIndexOf(' ', bracket) < pos;
}

/** The last character before `pos` that is not white space, or 0. */
function lastBefore(text: string, pos: number): number {
  let at = pos - 1;
  while (at >= 0 && isSpace(codeAt(text, at))) at--;
  return at < 0 ? 0 : codeAt(text, at);
}

/** `Fatal error: ...`. */
function isFatalError(text: string, pos: number): boolean {
  return text.startsWith('atal ', pos - 5);
}

/** The level in a router's or switch's mnemonic, `%FACILITY-SEVERITY-NAME`. */
export function levelOfMnemonic(word: string): Level | undefined {
  const severity = /^%[A-Z][\w-]{0,40}-([0-7])-[A-Z]\w{0,60}$/.exec(word)?.[1];
  return severity === undefined ? undefined : levelOfSeverity(Number(severity));
}
