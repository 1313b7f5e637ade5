/**
 * The first stage of template mining: turns a log message into its form, a list of tokens in which obvious
 * variables are masked. `job 17 failed` and `job 18 failed` both become `job <*> failed`.
 */
import { BYTES_PER_UNIT, MS_PER_UNIT } from '#common/units';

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

/** Marks that join the parts of one value (`10.0.0.1:2379`, `1,2,3`, `a|b`, `1..9`). */
const JOINING = new Set([':', ',', '|', ';', '..']);
/** Marks that join a list even when a space follows. */
const JOINING_LISTS = new Set([',', ';']);
const MAX_TOKENS = 256;

/** A word ends at white space, at a punctuation mark that is a token by itself, or before two dots. */
const WORD = /[^\0- =:,;()[\]{}<>"'|](?:[^\0- =:,;()[\]{}<>"'|.]|\.(?!\.))*/y;
const DOTS = /\.{2,}/y;
/** MAC and IPv6 addresses. A match counts only if it contains a digit. */
const COLON_ADDRESS = /[\da-f]{1,4}(?:(?:::?[\da-f]{1,4}){2,7}|::[\da-f]{1,4})(?![\w:])/iy;
/** `::1` or `::ffff:10.0.0.1`, as opposed to a qualified name. */
const DOUBLE_COLON_ADDRESS = /(?<![^\0- =:,;()[\]{}<>"'|])::[\da-f][\da-f.:]{0,44}(?!\w)/iy;
/** The sign in `<1ms`, which is left out. */
const LESS_THAN = /<(?=\d[\w.]{0,20}(?![\w.>]))/y;
const REST_OF_URL = /[^\0- "'<>)\]]*/y;

/** What a sticky expression matches at a position, or an empty string. */
function matchAt(expression: RegExp, text: string, at: number): string {
  expression.lastIndex = at;
  return expression.test(text) ? text.slice(at, expression.lastIndex) : '';
}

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
    const char = message.charAt(at);
    if (char <= ' ' || (char === '<' && matchAt(LESS_THAN, message, at))) {
      space ||= char <= ' ';
      at++;
    } else {
      at = pushToken(form, message, at, space);
      space = false;
    }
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

/** Pushes the token at `start`, masked if variable, and a word's final punctuation as another. Returns its end. */
function pushToken(form: Draft, message: string, start: number, space: boolean): number {
  const dots = message[start] === '.' ? matchAt(DOTS, message, start) : '';
  const word = dots ? '' : matchAt(WORD, message, start);
  const addressEnd = endOfAddress(message, start, word);
  if (addressEnd !== undefined) {
    push(form, WILDCARD, space);
    return addressEnd;
  }
  if (word === '') {
    push(form, dots ? '..' : message.charAt(start), space);
    return start + (dots.length || 1);
  }
  const end = start + word.length;
  const bare = word.length > 1 && '.!?'.includes(word.slice(-1)) ? word.slice(0, -1) : word;
  const isDate = bare.length === 3 && DATE_WORD.test(bare) && matchAt(REST_OF_DATE, message, end) !== '';
  const continuesValue =
    form.tokens.at(-1) === WILDCARD && (UNITS.has(bare.toLowerCase()) || ZONE.test(bare));
  push(form, isDate || continuesValue || looksVariable(bare) ? WILDCARD : bare, space);
  if (bare !== word) push(form, word.slice(-1), false);
  return end;
}

/** The end of the URL, path with a query, MAC or IPv6 address, or host before a port that begins with `word`. */
function endOfAddress(message: string, start: number, word: string): number | undefined {
  const end = start + word.length;
  const hasQuery = message[end] === '=' && word[0] === '/' && word.includes('?');
  if (hasQuery || (word !== '' && message.startsWith('://', end)))
    return end + matchAt(REST_OF_URL, message, end).replace(/[,.;]$/, '').length;
  if (message[end] !== ':') return undefined;
  const address = matchAt(word === '' ? DOUBLE_COLON_ADDRESS : COLON_ADDRESS, message, start);
  if (/\d/.test(address)) return start + address.length;
  return /\d/.test(message.charAt(end + 1)) && word.slice(1, -1).includes('.') ? end : undefined;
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

/** Units of size, rate and time. */
const UNITS = new Set([
  ...[...MS_PER_UNIT.keys(), ...BYTES_PER_UNIT.keys()].filter(
    (name) => name.length > 1 || 'bsmh'.includes(name),
  ),
  ...'bps kbps mbps b/s kb/s mb/s gb/s % hz khz mhz ghz'.split(' '),
]);
const ZONE = /^(?:UTC|GMT|Z|[ECMP][SD]T|CES?T)$/;
const DATE_WORD = /^(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)$/;
const REST_OF_DATE = /,? {1,3}(?:\d|(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) {1,3}\d)/y;

const HOST_SUFFIXES = new Set('com net org edu gov io local internal svc lan localdomain'.split(' '));
const FILE_SUFFIXES = new Set(
  'exe dll so jar war log conf cfg ini xml json yaml yml txt properties db dat tmp pid sock gz zip tar pem crt key py js ts sh rb php c cc cpp h go rs java scala'.split(
    ' ',
  ),
);

/** A digit, a path, a hexadecimal number, a boolean, or the stars that stand for an unknown number. */
const VALUE = /\d|^[/\\].|^(?:[a-f]{8,}|true|false|\*{2,})$/is;

/** Whether a word is a value, or looks like a relative path, an address, or the name of a host or a file. */
function looksVariable(word: string): boolean {
  if (VALUE.test(word) || word === 'localhost' || word.indexOf('@') > 0) return true;
  const [dot, slash, backslash] = [word.lastIndexOf('.'), word.indexOf('/'), word.indexOf('\\')];
  if (slash > 0 && (dot > 0 || word.includes('/', slash + 1))) return true;
  if (backslash > 0 && word.includes('\\', backslash + 1)) return true;
  const suffix = dot > 0 ? word.slice(dot + 1).toLowerCase() : '';
  return HOST_SUFFIXES.has(suffix) || FILE_SUFFIXES.has(suffix);
}
