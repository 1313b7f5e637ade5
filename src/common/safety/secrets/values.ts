/**
 * Reads the value after a key or a flag in log text, and tells possible secrets from placeholders, statuses and
 * prose. The finders of secrets in this folder share these functions.
 */

import type { TextRange } from '../../text-range.ts';
import { textAt } from './redaction.ts';

/** A value after a key or a flag. The range excludes its quotes. */
export interface WrittenValue extends TextRange {
  text: string;
  isQuoted: boolean;
}

/** A quote, escaped or doubled as in CSV, perhaps opening a list, an Erlang binary, a Python byte string or an escape string of SQL. */
const OPENING_QUOTE = /(?:\[|<<|b|[EN](?='))?(?:""(?=\w)|\\{0,7}["'])/y;
/** `&` belongs to a word unless the next parameter follows it. The start of a long word is enough to judge it. */
const WORD = /(?![=:])(?:[^\s"'\\,;&(){}[\]<>]|&(?![\w.%[\]-]{1,60}=|[a-z]{2,4};|[\s&"']|$)){1,256}/y;
/**
 * A single value in brackets: a header in Go, a password in ODBC. Excludes numbers and placeholders such as `[hidden]`.
 */
const BRACKETED = /[[{](?=[^\s\]}]{0,40}\d)(?![\d,.-]{1,200}[\s\]}]|\w{1,40}[:=])[^\s"'\\[\]{}]{4,200}[\]}]/y;
const ARGUMENT = /(?:[^\s"'\\]|\\(?![nr"'\\]))+/y;
/** What ends an unquoted secret, brackets apart: white space, a quote, an escape, a tag, or a separator before another field. */
const END_OF_SECRET =
  /[\s"']|\\[nrtu"'\\]|<\/|[,;&](?:[\w.%[\]-]{1,60}(?: [A-Z][A-Za-z]{1,9})?[=:]|[\s"'\\&([{<]|$)|&[a-z]{2,4};/y;

const PLACEHOLDER =
  /^(?:\*+|x{3,}|null|nil|none|undefined|true|false|yes|no|empty|hidden|masked|redacted|%[a-z]|\$\d{1,2}|\.{2,}|…|\?|[|>][+-]?|<\*>|\[REDACTED\]|\[[A-Z]{0,8}…)$/i;
const STATUS =
  /^(?:ok|on|off|n\/a|(?:dis|en)abled|expired|(?:in)?valid|missing|required|revoked|failed|failure|success|denied|rejected|accepted|unset|done|completed?)[.!]?$/i;
const NUMBER = /^(?:-?\d{1,40}|0x[\da-f]{1,16})$/i;
/** Words that follow the name of an option or a command in a sentence. */
const COMMON_WORD =
  /^(?:a|an|the|and|or|is|are|was|has|not|to|in|at|as|by|of|for|from|with|without|when|if|must|may|can|cannot|should|will|does|instead|only|set|option|flag|argument|parameter|directive|setting|config|configuration|command|value|password|user|error|request|timeout|mismatch|successful|requires)[.,:;!)]?$/i;
const PARTICIPLE = /^[a-z]{2,20}(?:ed|ing)[.,:;!)]?$/i;

/** Reads the value of a key. An unquoted one ends at punctuation; see {@link endOfSecret}. */
export function readValue(text: string, at: number): WrittenValue {
  return readQuoted(text, at) ?? unquoted(at, textAt(WORD, text, at) || textAt(BRACKETED, text, at));
}

/** Reads an argument of a command: quoted, or up to white space. */
export function readArgument(text: string, at: number): WrittenValue {
  return readQuoted(text, at) ?? unquoted(at, textAt(ARGUMENT, text, at));
}

function unquoted(start: number, text: string): WrittenValue {
  return { start, end: start + text.length, text, isQuoted: false };
}

/** A value without a closing quote runs to the end of the text. */
function readQuoted(text: string, at: number): WrittenValue | undefined {
  const opening = textAt(OPENING_QUOTE, text, at);
  if (opening === '') return undefined;
  const start = at + opening.length;
  const end = closingQuote(text, start, opening.slice(-1), backslashesBefore(text, start - 1));
  return { start, end, text: text.slice(start, end), isQuoted: true };
}

/** `escapes`: the backslashes before the opening quote, 1 in JSON within JSON. A quote inside the value has more. */
function closingQuote(text: string, start: number, quote: string, escapes: number): number {
  for (let at = text.indexOf(quote, start); at >= 0; at = text.indexOf(quote, at + 1)) {
    const found = backslashesBefore(text, at);
    if (found > escapes && found % (2 * escapes + 2) !== escapes) continue;
    // SQL doubles a quote inside a string.
    if (quote === "'" && at > start && text[at + 1] === quote) at++;
    else return at - Math.min(found, escapes);
  }
  return text.length;
}

function backslashesBefore(text: string, index: number): number {
  let count = 0;
  while (text[index - count - 1] === '\\') count++;
  return count;
}

/** Where a value that is known to be a secret ends: an unquoted password may contain punctuation. */
export function endOfSecret(text: string, value: WrittenValue): number {
  if (value.isQuoted) return value.end;
  let end = value.end;
  let depth = 0;
  for (let at = end; at < text.length && textAt(END_OF_SECRET, text, at) === ''; at++) {
    const char = text.charAt(at);
    if ('([{<'.includes(char)) depth++;
    else if (')]}>'.includes(char) && --depth < 0) break;
    if (!',;&'.includes(char)) end = at + 1;
  }
  return end;
}

/** Further words up to the end of the line, a separator or the next field. */
const MORE_WORDS = /(?: [^\s"'\\,;:=()[\]{}|]{1,64}(?! ?=)){1,24}(?=$|[\r\n",;]|\\[n"]| \|| [\w.]{1,60} ?=)/y;

/** Extends an unquoted value over the words after it, unless they read as a sentence. */
export function withMoreWords(text: string, value: WrittenValue): WrittenValue {
  const more = textAt(MORE_WORDS, text, value.end);
  const words = `${value.text}${more}`;
  // A statement goes on after its parameter: `password = ? WHERE`.
  const isParameter = /^(?:\?|%s|\$\d{1,2})?$/.test(value.text);
  return isParameter || isSentence(words) ? value : unquoted(value.start, words);
}

/** Whether a word is one of the few that usually follow the name of an option or a command. */
export function isCommonWord(word: string): boolean {
  return COMMON_WORD.test(word);
}

function isProse(word: string): boolean {
  return isCommonWord(word) || PARTICIPLE.test(word);
}

/** Whether words are prose, and not a passphrase. */
export function isSentence(words: string): boolean {
  return words.split(' ').some((word) => isProse(word) || isStatus(word));
}

/** Whether a value is empty, a mask, a placeholder or the header of a YAML block. */
export function isPlaceholder(value: string): boolean {
  return value === '' || PLACEHOLDER.test(value);
}

/** Whether a value reports a state, as in `token: expired`. */
export function isStatus(value: string): boolean {
  return STATUS.test(value);
}

/** Whether a value is a decimal or a 64-bit hexadecimal number. */
export function isNumber(value: string): boolean {
  return NUMBER.test(value);
}

/** Whether a value has digits or symbols, unlike a word of a sentence. */
export function looksSecret(value: string): boolean {
  return value.length >= 4 && /[\d!@#$%^&*+/=]/.test(value) && !isPlaceholder(value);
}

/** Whether the argument in a secret's position is a secret, and not another option, a usage text or prose. */
export function isSecretArgument({ text, isQuoted }: Pick<WrittenValue, 'text' | 'isQuoted'>): boolean {
  if (isPlaceholder(text)) return false;
  if (isQuoted) return !/^[,:}\]]\s?$|^\s/.test(text);
  return (
    !/^(?:-|\[REDAC|[<[(`][a-z_*-]{1,40}(?:[>\])`]|$)|\W{1,3}$)/i.test(text) &&
    !isStatus(text) &&
    !isProse(text)
  );
}
