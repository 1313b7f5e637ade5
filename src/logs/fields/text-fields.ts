import { COLON, COMMA, codeAt, DOT, EQUALS, MINUS, QUOTE, SLASH, SPACE } from '../../common/chars.ts';
import { findUnit, parseQuantity, type Quantity } from '../../common/quantity.ts';
import { isClockName } from './names.ts';

/** Receives the values in a text: numbers with their units, and words that may be ids or keys. */
export interface FieldSink {
  number(name: string, value: number, unit: Quantity['unit']): void;
  word(name: string, value: string): void;
}

const MAX_TEXT = 400;
const MAX_FIELDS = 16;

/** Character classes. 1: separator; 2: letter; 3: digit; 0: anything else. */
const CLASS = new Uint8Array(128);
for (let code = 0; code < 128; code++) {
  const char = String.fromCharCode(code);
  if (code <= SPACE || '=,;()[]{}"\'<>|#'.includes(char)) CLASS[code] = 1;
  else if (/[A-Za-z_]/.test(char)) CLASS[code] = 2;
  else if (/[0-9]/.test(char)) CLASS[code] = 3;
}

function classOf(code: number): number {
  return code < 128 ? (CLASS[code] ?? 0) : 2;
}

/** A run of characters without separators, with counts by character class. */
interface Token {
  start: number;
  /** The end of the token, excluding a trailing colon or period. */
  stop: number;
  /** The end including that colon or period. */
  next: number;
  digits: number;
  letters: number;
  dots: number;
  slashes: number;
  /** The index of the first inner colon, or -1. */
  colon: number;
  endsInColon: boolean;
}

/** Reused to avoid allocation, so scanning is not reentrant. */
const token: Token = {
  start: 0,
  stop: 0,
  next: 0,
  digits: 0,
  letters: 0,
  dots: 0,
  slashes: 0,
  colon: -1,
  endsInColon: false,
};

/** The offsets of the words that name the next value, or -1. */
const name = { earlier: -1, start: -1, stop: -1 };

/**
 * Extracts numbers and id-like words from free text in one pass: `lag=12`, `took 3024ms`, `used 80%`, `order o-17
 * shipped`. A value is named by its key, or else by the one or two preceding words, which are constant within a
 * template. Addresses, paths, times, dates and vector clocks are
 * skipped.
 */
export function scanFields(text: string, sink: FieldSink): void {
  const end = Math.min(text.length, MAX_TEXT);
  let keyed: 'no' | 'equals' | 'colon' = 'no';
  let fields = 0;
  let at = 0;
  name.earlier = -1;
  name.start = -1;
  name.stop = -1;
  while (at < end && fields < MAX_FIELDS) {
    const code = text.charCodeAt(at);
    if (classOf(code) === 1) {
      const key = name.stop === at ? keyAt(text, at) : undefined;
      keyed = key ?? keyed;
      at += key === 'colon' ? 2 : 1;
      continue;
    }
    readToken(text, at, end);
    at = token.next;
    const isKey = token.letters > 0 && codeAt(text, at) === EQUALS;
    if (isKey || (token.digits === 0 && keyed !== 'equals')) {
      takeName();
      at = skipClock(text, at);
    } else {
      if (emit(text, keyed !== 'no', fields, sink)) fields++;
      name.start = -1;
      at = token.next;
    }
    keyed = token.endsInColon ? 'colon' : 'no';
  }
}

/** The separator that makes the preceding word a key: `lag=`, or `"lag":` in embedded JSON. */
function keyAt(text: string, at: number): 'equals' | 'colon' | undefined {
  const code = text.charCodeAt(at);
  if (code === EQUALS) return 'equals';
  return code === QUOTE && codeAt(text, at + 1) === COLON ? 'colon' : undefined;
}

function readToken(text: string, start: number, end: number): void {
  token.start = start;
  token.digits = 0;
  token.letters = 0;
  token.dots = 0;
  token.slashes = 0;
  token.colon = -1;
  let at = start;
  for (; at < end; at++) {
    const code = text.charCodeAt(at);
    const charClass = classOf(code);
    if (charClass === 1) break;
    if (charClass === 3) token.digits++;
    else if (charClass === 2) token.letters++;
    else if (code === DOT) token.dots++;
    else if (code === SLASH) token.slashes++;
    else if (code === COLON && token.colon < 0) token.colon = at;
  }
  token.next = at;
  token.stop = at;
  token.endsInColon = token.colon === at - 1;
  if (token.endsInColon) {
    token.stop--;
    token.colon = -1;
  } else if (text.charCodeAt(at - 1) === DOT) {
    token.stop--;
    token.dots--;
  }
}

function takeName(): void {
  name.earlier = name.start;
  name.start = token.start;
  name.stop = token.stop;
}

/** The last letters of the names of vector clocks. They spare most words the regular expression. */
const ENDS_CLOCK_NAME = new Uint8Array(128);
for (const letter of 'kcvrKCVR') ENDS_CLOCK_NAME[letter.charCodeAt(0)] = 1;
/** `={a:1, b:2}`, ` [1,2,3]` or `=a=1,b=2`. */
const COUNTERS =
  /["']?[=:]? ?["']?(?:(?:map)?[{[(<][\w\s"'.@:=,;-]{1,300}\d ?[}\])>]|[\w.@-]{1,40}[=:]\d{1,15}(?:[,;] ?[\w.@-]{1,40}[=:]\d{1,15}){1,63})/y;

/** If the word that ends at `at` names a vector clock, the end of that clock. Its counters are not amounts. */
function skipClock(text: string, at: number): number {
  if (ENDS_CLOCK_NAME[text.charCodeAt(name.stop - 1) & 127] === 0) return at;
  COUNTERS.lastIndex = at;
  if (!COUNTERS.test(text) || !isClockName(text.slice(name.start, name.stop))) return at;
  name.start = -1;
  return COUNTERS.lastIndex;
}

/** Names for values without a preceding word, by position: `A7: 40 -> 39`. */
const UNNAMED = ['', ...Array.from({ length: MAX_FIELDS }, (_, i) => `#${i + 2}`)];

/** Passes the token and its name to the sink. Returns false for an address, a path or a time. */
function emit(text: string, keyed: boolean, before: number, sink: FieldSink): boolean {
  // In `8 parts, 0 errors`, the word before the comma belongs to the previous number.
  if (!keyed && codeAt(text, name.stop) === COMMA) name.start = -1;
  let from = token.start;
  let nameFrom = keyed || name.earlier < 0 || name.start < 0 ? name.start : name.earlier;
  let nameTo = name.stop;
  if (token.colon > token.start) {
    // `count:12` is a name and a value; `node1:2379` and `12:00:01` are not.
    if (token.digits > 0 && !isWord(text, token.start, token.colon)) return false;
    nameFrom = token.start;
    nameTo = token.colon;
    from = token.colon + 1;
  }
  if (token.colon === token.start || token.slashes > 0 || token.dots > 1 || from >= token.stop) return false;
  const label = nameFrom < 0 ? (UNNAMED[before] ?? '') : text.slice(nameFrom, nameTo);
  const first = text.charCodeAt(from);
  if (classOf(first) === 3 || first === MINUS) {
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

function isWord(text: string, from: number, to: number): boolean {
  for (let i = from; i < to; i++) if (classOf(text.charCodeAt(i)) !== 2) return false;
  return true;
}

/** Reads a unit from the next word, as in `12 ms`. */
function readUnit(text: string, quantity: Quantity): void {
  const at = token.next;
  if (codeAt(text, at) !== SPACE) return;
  let stop = at + 1;
  while (stop < text.length && stop < at + 14 && classOf(text.charCodeAt(stop)) === 2) stop++;
  if (stop === at + 1) return;
  const unit = findUnit(text.slice(at + 1, stop));
  if (unit === undefined || unit.unit === '' || (unit.unit === 'B' && stop < at + 3)) return;
  quantity.value *= unit.factor;
  quantity.unit = unit.unit;
  token.next = stop;
}
