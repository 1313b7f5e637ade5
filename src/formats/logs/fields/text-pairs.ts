/** Extracts `key=value` pairs from the free text of a log line, so that queries can use them as fields. */
import { findUnit } from '#common/quantity';
import { unquote } from '../parsers/text/pairs.ts';

/** A key starts a word, so the parameters of a URL (`?status=1`) are not fields. */
const KEY = /(?<![^\s([{,;|:"'])([A-Za-z_@][\w.@/-]{0,63})=(?!=)/g;
const QUOTED = /"(?:[^"\\]|\\.){0,4000}"|'[^']{0,4000}'/y;
/** A separator with no space before the next pair: `a=1,b=2`. */
const NEXT_PAIR = /[,;|][A-Za-z_][\w.-]{0,63}=/y;
/** A unit written as a separate word: `took=12 ms`. */
const UNIT_WORD = / ([A-Za-z]{1,12})(?![\w=:-])/y;
const NUMBER = /^-?\d{1,15}(?:\.\d{1,15})?$/;
/** This limit and the next bound the work on a very long line. */
const MAX_VALUE_CHARS = 1000;
const MAX_PAIRS = 200;

/**
 * The `key=value` pairs anywhere in free text, including those in brackets: `Response(status=1, data={id=7})`.
 * Unlike in logfmt, the punctuation around a value is not part of it. The first of two equal keys wins.
 */
export function textPairs(text: string): Record<string, string> {
  const pairs: Record<string, string> = Object.create(null);
  if (!text.includes('=')) return pairs;
  KEY.lastIndex = 0;
  for (let count = 0; count < MAX_PAIRS; count++) {
    const key = KEY.exec(text)?.[1];
    if (key === undefined) break;
    const start = KEY.lastIndex;
    const quoted = matchAt(QUOTED, text, start)?.[0];
    if (quoted !== undefined) {
      pairs[key] ??= quoted.startsWith('"') ? unquote(quoted) : quoted.slice(1, -1);
      KEY.lastIndex = start + quoted.length;
    } else pairs[key] ??= bareValue(text, start);
  }
  return pairs;
}

/** An unquoted value ends at a space outside its own brackets, at a bracket it did not open, or at the next pair. */
function bareValue(text: string, start: number): string {
  const limit = Math.min(text.length, start + MAX_VALUE_CHARS);
  let depth = 0;
  let end = start;
  for (; end < limit; end++) {
    const char = text.charAt(end);
    if ('([{'.includes(char)) depth++;
    else if (')]}'.includes(char)) {
      if (depth-- === 0) break;
    } else if (depth === 0 && (char <= ' ' || char === '"')) break;
    else if (depth === 0 && ',;|'.includes(char) && matchAt(NEXT_PAIR, text, end) !== null) break;
  }
  const value = text.slice(start, end);
  if (!NUMBER.test(value)) return value.replace(/[,;.:]$/, '');
  const unit = matchAt(UNIT_WORD, text, end)?.[1];
  return unit !== undefined && findUnit(unit) !== undefined ? value + unit : value;
}

function matchAt(sticky: RegExp, text: string, index: number): RegExpExecArray | null {
  sticky.lastIndex = index;
  return sticky.exec(text);
}
