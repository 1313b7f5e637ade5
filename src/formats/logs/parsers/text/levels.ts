/**
 * Maps the words, letters and numbers that loggers use for severity to six levels, and finds a level in a
 * line of unknown layout. A word counts only if the layout sets it apart, so that a sentence that mentions
 * `ERROR` does not become an error. A problem is a warning or worse.
 */
import { isProblem, type Level } from '../../event.ts';

export const LEVELS: readonly Level[] = ['trace', 'debug', 'info', 'warn', 'error', 'fatal'];

/** The spellings of each level, separated by spaces. */
export type LevelSpellings = Partial<Record<Level, string>>;

/** Maps each spelling to its level. */
export function indexLevels(spellings: LevelSpellings): ReadonlyMap<string, Level> {
  return new Map(LEVELS.flatMap((level) => spellings[level]?.split(' ').map((word) => [word, level]) ?? []));
}

const WORDS = indexLevels({
  trace: 'trace trc trce finest finer',
  debug: 'debug dbg debu dbug verbose vrb verb fine',
  info: 'info inf information informational note notice log success',
  warn: 'warn wrn warning warni warnin',
  error: 'error err erro eror syserror severe fail',
  fatal: 'fatal ftl fata crit critical panic pani dpanic emerg emergency alert crt',
});

/** `V` is verbose, `N` notice and `C` critical. */
const LETTERS = indexLevels({ trace: 'V T', debug: 'D', info: 'I N', warn: 'W', error: 'E', fatal: 'F C' });

/** The level that a whole word names, in any case. */
export function levelNamed(word = ''): Level | undefined {
  return WORDS.get(word.toLowerCase());
}

/** The level that the letters at the start of a text name. */
export function leadingLevel(text: string): Level | undefined {
  return levelNamed(/^[A-Za-z]{3,14}/.exec(text)?.[0]);
}

/** The level of a single capital letter, as klog, logcat, MongoDB and others write it. */
export function levelOfLetter(letter: string): Level | undefined {
  return LETTERS.get(letter);
}

const SEVERITIES: readonly Level[] = ['fatal', 'fatal', 'fatal', 'error', 'warn', 'info', 'info', 'debug'];

/**
 * The level of a number: syslog's severity (0 to 7), pino and bunyan (10 to 60), or java.util.logging and logback
 * (hundreds up).
 */
export function levelOfNumber(value: number): Level | undefined {
  if (value < 10) return SEVERITIES[value];
  // Each threshold lies between two levels of its scale. An error is 50 in pino, 1000 in java.util.logging
  // and 40000 in logback.
  if (value <= 100) return byThresholds(value, [15, 25, 35, 45, 55]);
  if (value < 5000) return byThresholds(value, [450, 650, 850, 950, 1100]);
  return byThresholds(value, [7500, 15_000, 25_000, 35_000, 45_000]);
}

/** OpenTelemetry's SeverityNumber: 1 to 24, four to a level. */
export function levelOfOtelNumber(value: number): Level | undefined {
  return value < 1 ? undefined : byThresholds(value, [5, 9, 13, 17, 21]);
}

/** @param thresholds the lowest value of each level from `debug` up */
function byThresholds(value: number, thresholds: readonly number[]): Level | undefined {
  return LEVELS[thresholds.filter((threshold) => value >= threshold).length];
}

/** The level that the value of a field names: a word with any suffix (`WARN+2`), a letter or a number. */
export function levelOfWord(value: string): Level | undefined {
  const word = value.trim();
  if (/^\d{1,5}$/.test(word)) return levelOfNumber(Number(word));
  // MongoDB numbers its levels of debugging.
  if (/^D[1-5]$/.test(word)) return 'debug';
  return word.length === 1 ? levelOfLetter(word.toUpperCase()) : (levelNamed(word) ?? leadingLevel(word));
}

const MESSAGE_LEVEL = /^(?:\[([A-Za-z]{3,13})\]|([A-Za-z]{3,13}):|([A-Z]{3,13})[ \t])/;

/** The level at the start of a message: `ERROR ...`, `[warn] ...`, `error: ...`. */
export function levelOfMessage(message: string): Level | undefined {
  const [, bracketed, beforeColon, uppercase] = MESSAGE_LEVEL.exec(message) ?? [];
  return levelNamed(bracketed ?? beforeColon ?? uppercase);
}

/** A level starts within this many characters. */
const MAX_CHARS = 120;
/** Tarantool's marks, as in `main/103/init.lua E> `. `C>` is printed at any log level, and `!>` is a system error. */
const MARKS = indexLevels({ debug: 'V> D>', info: 'C> I>', warn: 'W>', error: 'E> !>', fatal: 'F>' });
/** The gap after a word, a mark, or letters. */
const TOKEN = /(?<=[^ \t])([ \t])|(?<= )[A-Z!]>(?= )|[A-Za-z]+/g;

/**
 * Finds a level in the first `words` words of a text without a level field: `unbound[1:0] error: ...`,
 * `queue.cpp: [ERROR] ...`, `kid1| WARNING: ...`, `PHP Fatal error:  ...`.
 */
export function levelInside(text: string, words: number): Level | undefined {
  let wordsBefore = 0;
  TOKEN.lastIndex = 0;
  for (let match = TOKEN.exec(text); match !== null; match = TOKEN.exec(text)) {
    const { 0: token, 1: gap, index } = match;
    if (index >= MAX_CHARS || (gap !== undefined && ++wordsBefore >= words)) break;
    if (wordsBefore > 0 && MARKS.has(token)) return MARKS.get(token);
    const level = levelNamed(token);
    if (level === undefined) continue;
    const before = text.slice(0, index);
    const after = text.slice(index + token.length);
    if (isMentioned(before, after)) continue;
    if (wordsBefore === 0 && after.startsWith(' ') && isLabelled(before, token)) return level;
    if (isSetApart(before, token, after, wordsBefore))
      return level === 'error' && before.endsWith('atal ') ? 'fatal' : level;
    // A header of unknown layout has said that this is no problem, whatever its message goes on to name.
    const neighbors = `${before.at(-1) ?? ' '}${after.charAt(0)}`;
    const isEnclosed = wordsBefore === 0 && ENCLOSING.has(neighbors);
    if (!isProblem(level) && (isEnclosed || (ROUTINE_WORD.test(token) && !IN_NAME.test(neighbors))))
      return level;
  }
  return undefined;
}

const ENCLOSING = new Set(['()', '==', '**']);
const ROUTINE_WORD = /^(?:TRACE|DEBUG|INFO|NOTICE)$/;
/** A neighbor that makes a word part of a name, a path or a quotation, or a value. */
const IN_NAME = /[\w./="']/;
/** A word that sentences have, and the names in a header do not. */
const SENTENCE_WORD =
  /(?:^| )(?:an|the|no|any|to|at|of|from|with|for|is|are|was|has|or|and|than|level) |^(?:An?|No|The) /;
/** What a level may be an attribute of. */
const LEVEL_NOUN = /^ (?:levels?|logging|lines)\b/;
/** The last word of a sentence so far. A lone word in lower case is the name of a program or a thread. */
const LAST_WORD = /(?:^[A-Z][a-z]{1,20}|[a-z] [a-z\d]{1,20}) $/;

/** The next and the previous item of a list of counts: `0 WARN, 2 ERROR`. */
const NEXT_COUNT = /^(?:[,;]| and| \/) \d{1,12} ([A-Z]{3,13})\b/;
const PREVIOUS_COUNT = /\d ([A-Z]{3,13})(?:[,;]| and| \/) \d{1,12} $/;

function isCounted(before: string, after: string): boolean {
  if (!/\d $/.test(before)) return false;
  return [NEXT_COUNT.exec(after), PREVIOUS_COUNT.exec(before)].some((item) => levelNamed(item?.[1]));
}

/** Whether a sentence speaks of the level between two texts: `Set the root logger to ERROR now`, `Found 3 ERROR lines`. */
export function isMentioned(before: string, after: string): boolean {
  if (after.startsWith(':') || !/[A-Za-z\d] \[?$/.test(before)) return false;
  if (isCounted(before, after)) return true;
  return SENTENCE_WORD.test(before) || (LEVEL_NOUN.test(after) && LAST_WORD.test(before));
}

const LEVEL_KEY = /^(?:level|lvl|severity)=$/i;

/** Whether the first word gives the level after a key or a channel: `severity=WARN`, `app.INFO`. */
function isLabelled(before: string, word: string): boolean {
  // A sentence may begin with a constant such as `logging.ERROR`, which must not become a problem.
  return LEVEL_KEY.test(before) || (/^[\w-]{1,60}\.$/.test(before) && ROUTINE_WORD.test(word));
}

/** What encloses the level in a header without spaces: `app:ERROR:`, `(ERROR)`. */
const DELIMITERS = new Set(['::', ';;', ',,', '--', '**', '()']);

/** Whether the text around a word makes it a level. One in lower case needs a separator, so that no sentence matches. */
function isSetApart(before: string, word: string, after: string, wordsBefore: number): boolean {
  const [previous, next] = [before.at(-1) ?? ' ', after.charAt(0)];
  // `test_levels[error]` has no message after it.
  if (previous === '[') return /^ ?\]/.test(after) && !(after === ']' && /[A-Za-z]\[$/.test(before));
  if (previous === '\t' && next === '\t') return true;
  if (previous === '<') return next === '>';
  const isUppercase = /^.[A-Z]/.test(word);
  if (!' \t|'.includes(previous)) {
    // A logger's name may have spaces: `My App:ERROR: `.
    const isInHeader = wordsBefore === 0 || (previous === ':' && /^.[ \t]/.test(after));
    return isUppercase && isInHeader && word.length > 3 && DELIMITERS.has(previous + next);
  }
  if (isUppercase) return /^[ \t:|,]/.test(after);
  if (word === 'log') return false;
  const separator = before.trimEnd().slice(-1);
  // `TLS Error: ...`, or a column after a number.
  const startsColumn = wordsBefore <= 1 && (/^[A-Z]/.test(word) || /^\d/.test(before));
  if (next === ':') return /[:\])]/.test(separator) || before.endsWith('atal ') || startsColumn;
  if (wordsBefore > 0 && /^ [ \t[]/.test(after)) return true;
  // A process follows: `info hostd[1234]`.
  return (wordsBefore === 0 || separator === ':') && /^ [^ []{1,200}\[\d/.test(after);
}
