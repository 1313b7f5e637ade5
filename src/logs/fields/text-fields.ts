import { COLON, COMMA, codeAt, DOT, EQUALS, isDigit, MINUS, QUOTE } from '../../common/chars.ts';
import { findUnit, parseQuantity, type Quantity } from '../../common/quantity.ts';
import {
  endOf,
  HAS_COLON,
  HAS_DIGIT,
  HAS_DOT,
  HAS_LETTER,
  HAS_SLASH,
  has,
  IS_ARROW,
  IS_CLOCK,
  IS_CONTINUED,
  IS_QUOTE,
  joinWords,
  type SplitText,
  startOf,
  type Word,
} from './words.ts';

/** Receives the values in a text: numbers with their units, and words that may be ids or keys. */
export interface FieldSink {
  number(name: string, value: number, unit: Quantity['unit']): void;
  word(name: string, value: string): void;
}

/** Values are read from the words that start before this offset. */
const MAX_OFFSET = 400;
const MAX_FIELDS = 16;

/**
 * The current word. `stop` is its end without a trailing colon or period, `next` is where reading goes on, and `colon`
 * is its first inner colon, or -1. It is reused to avoid allocation, so scanning is not reentrant.
 */
const token = { word: 0, start: 0, stop: 0, next: 0, colon: -1 };

/** The offsets of the words that name the next value, or -1. */
const name = { earlier: -1, start: -1, stop: -1 };

/**
 * Extracts numbers and id-like words from free text in one pass: `lag=12`, `took 3024ms`, `used 80%`, `order o-17
 * shipped`. A value is named by its key, or else by the one or two preceding words, which are constant within a
 * template. Addresses, paths, times, dates and vector clocks are skipped.
 */
export function scanFields({ text, words }: SplitText, sink: FieldSink): void {
  let keyed: 'no' | 'equals' | 'colon' = 'no';
  let fields = 0;
  token.next = 0;
  name.earlier = -1;
  name.start = -1;
  name.stop = -1;
  for (let i = 0; i < words.length; i++) {
    let word = words[i] ?? 0;
    while (has(word, IS_CONTINUED)) word = joinWords(word, words[++i] ?? 0);
    if (fields >= MAX_FIELDS || startOf(word) >= MAX_OFFSET) return;
    if (has(word, IS_CLOCK)) {
      name.start = -1;
      keyed = 'no';
    }
    if (has(word, IS_CLOCK | IS_QUOTE | IS_ARROW) || endOf(word) <= token.next) continue;
    readToken(text, word);
    const after = codeAt(text, token.stop);
    const isKey = has(word, HAS_LETTER) && codeAt(text, token.next) === EQUALS;
    if (isKey || (!has(word, HAS_DIGIT) && keyed !== 'equals')) {
      name.earlier = name.start;
      name.start = token.start;
      name.stop = token.stop;
      // In embedded JSON, the colon follows a quote: `"lag":12`.
      const isMember = after === QUOTE && codeAt(text, token.stop + 1) === COLON;
      if (isMember) token.next += 2;
      keyed = after === EQUALS ? 'equals' : isMember || after === COLON ? 'colon' : 'no';
    } else {
      if (emit(text, keyed !== 'no', fields, sink)) fields++;
      name.start = -1;
      keyed = after === COLON ? 'colon' : 'no';
    }
  }
}

/** Makes what is not yet read of a word the current token. */
function readToken(text: string, word: Word): void {
  const start = Math.max(startOf(word), token.next);
  const end = endOf(word);
  const colon = has(word, HAS_COLON) ? text.indexOf(':', start) : -1;
  token.word = word;
  token.start = start;
  token.stop = colon === end - 1 || text.charCodeAt(end - 1) === DOT ? end - 1 : end;
  token.next = end;
  token.colon = colon < end - 1 ? colon : -1;
}

/** Names for values without a preceding word, by position: `A7: 40 -> 39`. */
const UNNAMED = ['', ...Array.from({ length: MAX_FIELDS }, (_, i) => `#${i + 2}`)];

const KEY = /[A-Za-z_\u0080-\uffff]{1,400}:/y;

/** Passes the token and its name to the sink. Returns false for an address, a path or a time. */
function emit(text: string, keyed: boolean, before: number, sink: FieldSink): boolean {
  // In `8 parts, 0 errors`, the word before the comma belongs to the previous number.
  if (!keyed && codeAt(text, name.stop) === COMMA) name.start = -1;
  let from = token.start;
  let nameFrom = keyed || name.earlier < 0 || name.start < 0 ? name.start : name.earlier;
  let nameTo = name.stop;
  if (token.colon > token.start) {
    // `count:12` is a name and a value; `node1:2379` and `12:00:01` are not.
    KEY.lastIndex = token.start;
    if (has(token.word, HAS_DIGIT) && !KEY.test(text)) return false;
    nameFrom = token.start;
    nameTo = token.colon;
    from = token.colon + 1;
  }
  if (token.colon === token.start || has(token.word, HAS_SLASH) || hasTwoDots(text) || from >= token.stop)
    return false;
  const label = nameFrom < 0 ? (UNNAMED[before] ?? '') : text.slice(nameFrom, nameTo);
  const first = text.charCodeAt(from);
  if (isDigit(first) || first === MINUS) {
    const quantity = parseQuantity(text, from, token.stop);
    if (quantity !== undefined) {
      if (quantity.unit === '') readUnit(text, quantity);
      sink.number(appendState(text, label, nameFrom < 0), quantity.value, quantity.unit);
      return true;
    }
  }
  sink.word(label, text.slice(from, token.stop));
  return true;
}

const STATE = / (?:[a-z]{3,12} )?(ready|pending|queued|behind|unacked)(?=[,;).]|$)/y;

/**
 * A count of waiting items is named by the word after it: `render: 38 ready`, `12 jobs pending`. In `job 17 queued`
 * the number is an id.
 */
function appendState(text: string, label: string, isUnnamed: boolean): string {
  if (!isUnnamed && codeAt(text, name.stop) !== COLON) return label;
  STATE.lastIndex = token.next;
  const state = STATE.exec(text)?.[1];
  if (state === undefined) return label;
  return isUnnamed ? state : `${label} ${state}`;
}

function hasTwoDots(text: string): boolean {
  return has(token.word, HAS_DOT) && text.indexOf('.', token.start) < text.lastIndexOf('.', token.stop - 1);
}

const UNIT = / ([A-Za-zµμ]{1,12})(?![\w\u00c0-\u1fff])/y;

/** Reads a unit from the next word, as in `12 ms`. */
function readUnit(text: string, quantity: Quantity): void {
  UNIT.lastIndex = token.next;
  const word = UNIT.exec(text)?.[1] ?? '';
  const unit = findUnit(word);
  if (unit === undefined || unit.unit === '' || (unit.unit === 'B' && word.length < 2)) return;
  quantity.value *= unit.factor;
  quantity.unit = unit.unit;
  token.next = UNIT.lastIndex;
}
