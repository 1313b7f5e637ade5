/**
 * Reads the *scalars* (strings, numbers and words) of a list or an object, in whatever notation a program printed
 * it, so that each can be checked for being a secret.
 */

import { REDACTED, textAt } from './redaction.ts';
import { readValue, type WrittenValue } from './values.ts';

/** A string, a number or a word in a list or an object. */
export interface Scalar extends WrittenValue {
  /** The names of the members that contain the scalar, outermost first. */
  path: string[];
  /** Its position in its own list. */
  index: number;
}

const QUOTE = /b?\\{0,7}["']/y;
const WORD = /\\[nrt]|[^\s"'\\,:=()[\]{}<>]{1,4096}(?:={1,2}(?=[\s,)\]}]|$))?/y;
const AFTER_NAME = / ?(?:=>|=|:(?!\/\/))/y;
/** The rest of an unquoted time or URL. */
const AFTER_COLON = /:[^\s"'\\,()[\]{}]{1,4096}/y;
/** Deeper brackets are not told apart. */
const MAX_DEPTH = 20;

/** The scalars from the bracket at `start` to the one that closes it, or else to the end of the line. */
export function readScalars(text: string, start: number): { scalars: Scalar[]; end: number } {
  const scalars: Scalar[] = [];
  const open: { name: string; index: number }[] = [];
  let at = start;
  do {
    const char = text.charAt(at);
    const inner = open.at(-1);
    const value = readScalar(text, at);
    if (value === undefined) {
      if ('[{('.includes(char) && open.length < MAX_DEPTH) open.push({ name: '', index: 0 });
      else if (']})'.includes(char)) open.pop();
      else if (char === ',' && inner !== undefined)
        Object.assign(inner, { name: '', index: inner.index + 1 });
      else if (char === '\n' && !/[\s\]})]/.test(text.charAt(at + 1))) break;
      at++;
      continue;
    }
    at = value.end + (value.isQuoted ? textAt(QUOTE, text, value.end).length : 0);
    if (inner === undefined) break;
    const isName = textAt(AFTER_NAME, text, at) !== '' && (value.isQuoted || !/^\d/.test(value.text));
    // A word before a bracket is a type or a function.
    const isType = !value.isQuoted && /[[{(]/.test(text.charAt(at));
    if (isName) inner.name = value.text;
    else if (!isType && !/^\\[nrt]$/.test(value.text)) {
      const rest = value.isQuoted ? '' : textAt(AFTER_COLON, text, at);
      at += rest.length;
      const path = open.flatMap(({ name }) => name || []);
      scalars.push({
        ...value,
        end: value.end + rest.length,
        text: value.text + rest,
        path,
        index: inner.index,
      });
    }
  } while (open.length > 0 && at < text.length);
  return { scalars, end: at };
}

function readScalar(text: string, at: number): WrittenValue | undefined {
  if (textAt(QUOTE, text, at) !== '') return readValue(text, at);
  const word = text.startsWith(REDACTED, at) ? REDACTED : textAt(WORD, text, at);
  return word === '' ? undefined : { start: at, end: at + word.length, text: word, isQuoted: false };
}
