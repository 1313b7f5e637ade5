// Lists of counters, such as vector clocks: `{a:1, b:2}`, `[1,2,3]`, `a=1,b=2`.

import { isClockName, mayNameClock } from './names.ts';

/** What looks like a list of counters in a text. `parseCounters` tells whether it is one. */
export interface CounterList {
  /** The word before it, or an empty string. */
  readonly name: string;
  readonly start: number;
  readonly end: number;
  /** Whether it is a vector clock, whose counters are no values of their own. */
  readonly isClock: boolean;
}

const LIST =
  /[{[(<][\w\s"'\\.@:=,;|-]{2,399}\d["'\\ ,]{0,3}[}\])>]|(?<![\w.@-])[a-z][\w.@-]{0,40}[=:]\d{1,15}(?:[,;|] ?[\w.@-]{1,40}[=:]\d{1,15}){1,63}(?![\w.])/gi;
/** A quick test for `LIST`, which is slow to fail. */
const LIST_PART = /\d(?:["'\\ ,]{0,3}[}\])>]|[,;|] ?[\w.@-]{1,40}[=:]\d)/;
const NAME_BEFORE = /(?<=([a-z_]{1,40})[\s"'=:\\]{0,4}(?:\bmap|\bis |\bof )?)/iy;
const COUNTER = /^(?:([\w.@-]{1,64})[=:])?(\d{1,15})$/;

const NO_LISTS: readonly CounterList[] = [];

/** The lists of counters in a text, in order. */
export function findCounterLists(text: string): readonly CounterList[] {
  if (!LIST_PART.test(text)) return NO_LISTS;
  const lists: CounterList[] = [];
  LIST.lastIndex = 0;
  for (let match = LIST.exec(text); match !== null; match = LIST.exec(text)) {
    NAME_BEFORE.lastIndex = match.index;
    const name = NAME_BEFORE.exec(text)?.[1] ?? '';
    const isClock = isClockName(name) && parseCounters(name, match[0]) !== undefined;
    lists.push({ name, start: match.index, end: LIST.lastIndex, isClock });
    // Brackets may hold more than a list: `(clock a=1,b=2)`.
    if (!isClock && /^\W/.test(match[0])) LIST.lastIndex = match.index + 1;
  }
  return lists;
}

/** The vector clocks in a text, in order. */
export function findClocks(text: string): readonly CounterList[] {
  return mayNameClock(text) ? findCounterLists(text).filter(({ isClock }) => isClock) : NO_LISTS;
}

/**
 * A list of counters with sorted entries and without zero entries. Undefined for any other text. Only a clock may
 * have a single entry.
 */
export function parseCounters(name: string, text: string): string | undefined {
  if (!/\d/.test(text)) return undefined;
  const entries = text
    .replace(/ ?(?:=>|->|[=:]) ?/g, ':')
    .replace(/^map(?=\[)|["'\\{}[\]()<>]/g, '')
    .split(/[,;| ]+/)
    .filter((entry) => entry !== '');
  if (entries.length < 2 && !isClockName(name)) return undefined;
  const counters: string[] = [];
  for (const [i, entry] of entries.entries()) {
    const [, owner, count] = COUNTER.exec(entry) ?? [];
    if (count === undefined || (owner === undefined && entries.length < 2)) return undefined;
    if (Number(count) > 0) counters.push(`${owner ?? i}:${count}`);
  }
  return counters.sort().join();
}
