import { COLON, LESS } from '../../common/chars.ts';
import { matchesAt } from '../../common/text-search.ts';

/** Stands for the part of a message that varies. */
export const WILDCARD = '<*>';

/** A message with its obvious variables masked. */
export interface MessageForm {
  /** Words, punctuation marks and wildcards, without white space. */
  tokens: readonly string[];
  /** Whether white space precedes the token with the same index. */
  spaced: readonly boolean[];
}

interface Draft extends MessageForm {
  tokens: string[];
  spaced: boolean[];
}

/** 0 is white space, 1 a punctuation mark that is a token by itself, 2 part of a word, 3 a digit. */
const CHAR_CLASS = new Uint8Array(128).fill(2);
for (let code = 0; code <= 32; code++) CHAR_CLASS[code] = 0;
for (const mark of '=:,;()[]{}<>"\'|') CHAR_CLASS[mark.charCodeAt(0)] = 1;
for (const digit of '0123456789') CHAR_CLASS[digit.charCodeAt(0)] = 3;

/** Marks that join the parts of one value (`10.0.0.1:2379`, `1,2,3`, `a|b`, `1..9`). */
const JOINING = new Set([':', ',', '|', ';', '..']);
/** Marks that join a list even when a space follows. */
const JOINING_LISTS = new Set([',', ';']);
const MAX_TOKENS = 256;

/** MAC and IPv6 addresses. A match counts only if it contains a digit. */
const COLON_ADDRESS = /[\da-f]{1,4}(?:(?:::?[\da-f]{1,4}){2,7}|::[\da-f]{1,4})(?![\w:])/iy;
const DOUBLE_COLON_ADDRESS = /::[\da-f][\da-f.:]{0,44}(?!\w)/iy;
const LESS_THAN_NUMBER = /<\d[\w.]{0,20}(?![\w.>])/y;

/**
 * Splits a message at white space and punctuation, and masks obvious variables: tokens with digits (with their
 * unit), paths, URLs, addresses, host and file names, dates, booleans and empty values. Adjacent wildcards
 * collapse, so a list has one form for any length. Text past 256 tokens becomes one wildcard.
 */
export function formOf(message: string): MessageForm {
  const form: Draft = { tokens: [], spaced: [] };
  let space = false;
  let at = 0;
  while (at < message.length && form.tokens.length < MAX_TOKENS) {
    const code = message.charCodeAt(at);
    const charClass = classify(code);
    if (charClass === 0) space = true;
    if (charClass === 0 || (code === LESS && matchesAt(LESS_THAN_NUMBER, message, at))) {
      at++;
      continue;
    }
    if (charClass > 1) at = pushWord(form, message, at, space);
    else if (code === COLON && startsAddress(message, at)) {
      push(form, WILDCARD, space);
      at = DOUBLE_COLON_ADDRESS.lastIndex;
    } else push(form, message.charAt(at++), space);
    space = false;
  }
  if (at < message.length) push(form, WILDCARD, space);
  return form;
}

/** Joins tokens, with one space for each run of white space. */
export function textOf(tokens: readonly string[], spaced: readonly boolean[]): string {
  let text = '';
  for (let i = 0; i < tokens.length; i++) text += i > 0 && spaced[i] === true ? ` ${tokens[i]}` : tokens[i];
  return text;
}

/** Pushes the word at `start`, masked if variable, and its final punctuation as a separate token. Returns its end. */
function pushWord(form: Draft, message: string, start: number, space: boolean): number {
  if (message.startsWith('..', start)) {
    push(form, '..', space);
    return endOfDots(message, start);
  }
  let end = start;
  let classes = 0;
  let code = message.charCodeAt(start);
  let charClass = classify(code);
  while (charClass >= 2) {
    classes |= charClass;
    if (++end >= message.length) break;
    code = message.charCodeAt(end);
    charClass = classify(code);
    if (code === 46 && message.charCodeAt(end + 1) === 46) break;
  }
  if (code === COLON && end < message.length) {
    const addressEnd = endOfAddress(message, start, end);
    if (addressEnd > 0) {
      push(form, WILDCARD, space);
      return addressEnd;
    }
  }
  if (code === 61 && message.charCodeAt(start) === 47 && message.slice(start, end).includes('?')) {
    push(form, WILDCARD, space);
    return endOfUrl(message, end);
  }
  const last = message.charCodeAt(end - 1);
  const closed = end - start > 1 && (last === 46 || last === 33 || last === 63);
  const word = message.slice(start, closed ? end - 1 : end);
  push(form, isVariable(form.tokens, word, classes === 3, message, end) ? WILDCARD : word, space);
  if (closed) push(form, message.charAt(end - 1), false);
  return end;
}

function isVariable(
  tokens: string[],
  word: string,
  hasDigit: boolean,
  message: string,
  end: number,
): boolean {
  if (hasDigit || looksVariable(word) || isDateWord(word, message, end)) return true;
  return tokens[tokens.length - 1] === WILDCARD && continuesValue(word);
}

/**
 * The end of the URL, MAC address, IPv6 address or `host.name:port` that begins at `start`, or 0 if there is none.
 */
function endOfAddress(message: string, start: number, colon: number): number {
  if (message.startsWith('//', colon + 1)) return endOfUrl(message, colon);
  if (colon - start <= 4 && matchesAt(COLON_ADDRESS, message, start)) {
    const end = COLON_ADDRESS.lastIndex;
    if (/\d/.test(message.slice(start, end))) return end;
  }
  const next = message.charCodeAt(colon + 1);
  return next >= 48 && next <= 57 && message.slice(start + 1, colon - 1).includes('.') ? colon : 0;
}

/** Whether the `::` at `at` begins an address such as `::1` or `::ffff:10.0.0.1`, as opposed to a qualified name. */
function startsAddress(message: string, at: number): boolean {
  if (message.charCodeAt(at + 1) !== COLON) return false;
  if (at > 0 && classify(message.charCodeAt(at - 1)) > 1) return false;
  if (!matchesAt(DOUBLE_COLON_ADDRESS, message, at)) return false;
  return /\d/.test(message.slice(at, DOUBLE_COLON_ADDRESS.lastIndex));
}

function endOfUrl(message: string, from: number): number {
  let end = from;
  while (end < message.length) {
    const code = message.charCodeAt(end);
    if (code <= 32 || code === 34 || code === 39 || code === 60 || code === 62 || code === 41 || code === 93)
      break;
    end++;
  }
  const last = message.charCodeAt(end - 1);
  return last === 44 || last === 46 || last === 59 ? end - 1 : end;
}

function endOfDots(message: string, start: number): number {
  let end = start;
  while (message.charCodeAt(end) === 46) end++;
  return end;
}

/** Appends a token. A wildcard collapses into a previous one that is adjacent or separated by a joining mark. */
function push(form: Draft, token: string, space: boolean): void {
  const { tokens, spaced } = form;
  if (isEmptyValue(form, token, space)) push(form, WILDCARD, false);
  const size = tokens.length;
  if (token === WILDCARD) {
    if (tokens[size - 1] === WILDCARD) return;
    const joining = space ? JOINING_LISTS : JOINING;
    if (tokens[size - 2] === WILDCARD && spaced[size - 1] === false && joining.has(tokens[size - 1] ?? '')) {
      tokens.pop();
      spaced.pop();
      return;
    }
  }
  tokens.push(token);
  spaced.push(space);
}

/** Whether a value is missing before `token`: between `=` and white space (`user= host=a`), in ` ()` or in `=[]`. */
function isEmptyValue({ tokens, spaced }: MessageForm, token: string, space: boolean): boolean {
  const last = tokens.length - 1;
  const before = tokens[last];
  if (before === '=') return space && spaced[last] === false && last > 0;
  if (!((before === '(' && token === ')') || (before === '[' && token === ']'))) return false;
  return spaced[last] === true || tokens[last - 1] === '=';
}

function classify(code: number): number {
  return code < 128 ? (CHAR_CLASS[code] ?? 2) : 2;
}

/** Units of size, rate and time. */
const UNITS = new Set(
  (
    'b kb mb gb tb pb kib mib gib tib byte bytes bps kbps mbps b/s kb/s mb/s gb/s ns us µs ms s m h nanos micros millis ' +
    'msec msecs usec usecs sec secs min mins hr hrs nanosecond nanoseconds microsecond microseconds millisecond ' +
    'milliseconds second seconds minute minutes hour hours day days % hz khz mhz ghz'
  ).split(' '),
);
const ZONES = new Set([
  'UTC',
  'GMT',
  'Z',
  'EST',
  'EDT',
  'CST',
  'CDT',
  'MST',
  'MDT',
  'PST',
  'PDT',
  'CET',
  'CEST',
]);
const DATE_WORDS = new Set(
  'Mon Tue Wed Thu Fri Sat Sun Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' '),
);
const REST_OF_DATE = /,? {1,3}(?:\d|(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) {1,3}\d)/y;

const HOST_SUFFIXES = new Set('com net org edu gov io local internal svc lan localdomain'.split(' '));
const FILE_SUFFIXES = new Set(
  'exe dll so jar war log conf cfg ini xml json yaml yml txt properties db dat tmp pid sock gz zip tar pem crt key py js ts sh rb php c cc cpp h go rs java scala'.split(
    ' ',
  ),
);

/** What some programs print for a number they do not have. */
const STARS = /^\*{2,}$/;

/** Whether a word without digits looks like a variable: a path, address, host or file name, boolean or hex number. */
function looksVariable(word: string): boolean {
  const length = word.length;
  const first = word.charCodeAt(0);
  if (first === 42 && STARS.test(word)) return true;
  if (first === 47 || first === 92) return length > 1;
  if (length >= 8 && isHex(word)) return true;
  if (length === 4 || length === 5) {
    const lower = word.toLowerCase();
    if (lower === 'true' || lower === 'false') return true;
  }
  if (word === 'localhost') return true;
  const dot = word.lastIndexOf('.');
  const slash = word.indexOf('/');
  if (slash > 0 && (dot > 0 || word.indexOf('/', slash + 1) > 0)) return true;
  if (word.indexOf('@') > 0) return true;
  const backslash = word.indexOf('\\');
  if (backslash > 0 && word.indexOf('\\', backslash + 1) > 0) return true;
  if (dot <= 0) return false;
  const suffix = word.slice(dot + 1).toLowerCase();
  return HOST_SUFFIXES.has(suffix) || FILE_SUFFIXES.has(suffix);
}

/** Whether a word that follows a number belongs to it: a unit or a time zone. */
function continuesValue(word: string): boolean {
  return word.length < 13 && (UNITS.has(word.toLowerCase()) || ZONES.has(word));
}

/** Whether the word that ends at `end` is a day or month name followed by more of a date. */
function isDateWord(word: string, message: string, end: number): boolean {
  if (word.length !== 3 || !DATE_WORDS.has(word)) return false;
  REST_OF_DATE.lastIndex = end;
  return REST_OF_DATE.test(message);
}

function isHex(word: string): boolean {
  for (let i = 0; i < word.length; i++) {
    const lower = word.charCodeAt(i) | 32;
    if (lower < 97 || lower > 102) return false;
  }
  return true;
}
