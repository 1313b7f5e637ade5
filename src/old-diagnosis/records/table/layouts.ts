/** Reads the values of a line from its slots, once a line with the same layout has been parsed. */

import { type HashedWord, hashWord, type LineSlots } from './line-slots.ts';
import type { RowFields } from './row-fields.ts';

// An origin is where a value may come from. It is five numbers: the position of the value, its kind, the first slot,
// the number of slots, and an argument.
const ORIGIN_SIZE = 5;
/** The argument is the value. */
const CONSTANT = 0;
/** The number in the slot times the argument, which is NaN while the number has only been zero. */
const NUMBER = 1;
/** The hash of the slot. */
const WORD = 2;
/** The hash of the slots in a frame. The argument is the hash of the frame. */
const FRAMED = 3;
/** The number at the end of the slot. */
const SERIAL = 4;

/** The units of time and size, and those that a name can imply. */
const FACTORS = [1, 1e-6, 1e-3, 1e3, 1e6, 1e9, 6e4, 3.6e6, 2 ** 10, 2 ** 20, 2 ** 30];
/** Of the lines of one layout, the 64th, the 4,096th and so on are parsed too, as a check. */
const CHECK_STEP = 64;

/** The origins of the values of one layout. Each value keeps all origins that fit the lines parsed so far. */
export class Layout {
  /** The id of the form of its lines. Undefined if they must all be parsed. */
  form: number | undefined;
  /** In the order of their values. */
  #origins: number[] | undefined;
  #lines = 0;
  #nextCheck = CHECK_STEP;

  /** Fills `values`. False if the line must be parsed, as when two origins of a value disagree. */
  read(slots: LineSlots, values: number[]): boolean {
    const origins = this.#origins;
    if (origins === undefined || this.form === undefined) return false;
    if (++this.#lines === this.#nextCheck) {
      this.#nextCheck *= CHECK_STEP;
      return false;
    }
    let last = -1;
    for (let at = 0; at < origins.length; at += ORIGIN_SIZE) {
      const i = origins[at] ?? 0;
      const value = valueFrom(origins, at, slots);
      if (i === last ? value !== values[i] : Number.isNaN(value) && origins[at + 1] !== SERIAL) return false;
      values[i] = value;
      last = i;
    }
    return true;
  }

  /** Narrows the origins to those that fit a parsed line, and fills `values` from it. */
  learn(slots: LineSlots, { fields, values: parsed }: RowFields, form: number, values: number[]): void {
    const known = this.#origins;
    let isReadable = known === undefined || form === this.form;
    const origins: number[] = [];
    let word: HashedWord | undefined;
    for (const [i, value] of parsed.entries()) {
      const role = fields[i]?.role;
      if (role === 'serial') {
        values[i] = word?.serial ?? Number.NaN;
        const [, , slot = 0, count = 0] = origins.slice(-ORIGIN_SIZE);
        origins.push(i, SERIAL, slot + count - 1, 1, 0);
        continue;
      }
      word = typeof value === 'string' ? hashWord(value) : undefined;
      const number = word ? word.hash : Number(value);
      values[i] = number;
      if (!isReadable) continue;
      const tried = known ?? allOrigins(i, slots, word, word?.isConstant ? number : undefined);
      const before = origins.length;
      for (let at = 0; at < tried.length; at += ORIGIN_SIZE)
        if (tried[at] === i) addIfFitting(tried, at, number, slots, origins);
      isReadable = origins.length > before;
    }
    // A copy has no spare room.
    this.#origins = isReadable ? origins.slice() : [];
    this.form = isReadable ? form : undefined;
  }
}

function allOrigins(
  i: number,
  slots: LineSlots,
  word: HashedWord | undefined,
  constant: number | undefined,
): number[] {
  const origins = constant === undefined ? [] : [i, CONSTANT, 0, 0, constant];
  for (let slot = 0; slot < slots.count && word?.slots !== 0; slot++) {
    if (word === undefined) {
      if (!Number.isNaN(slots.numbers[slot])) origins.push(i, NUMBER, slot, 1, Number.NaN);
    } else if (slots.wordAt(slot, word.slots, word.frame) === word.hash)
      origins.push(i, word.frame === undefined ? WORD : FRAMED, slot, word.slots, word.frame ?? 0);
  }
  return origins;
}

function valueFrom(origins: readonly number[], at: number, slots: LineSlots): number {
  const slot = origins[at + 2] ?? 0;
  const argument = origins[at + 4] ?? 0;
  switch (origins[at + 1]) {
    case NUMBER:
      return slots.numbers[slot] === 0 ? 0 : (slots.numbers[slot] ?? Number.NaN) * argument;
    case WORD:
      return slots.hashes[slot] ?? 0;
    case FRAMED:
      return slots.wordAt(slot, origins[at + 3] ?? 0, argument);
    case SERIAL:
      return slots.serialAt(slot);
    default:
      return argument;
  }
}

/** Copies an origin if it gives a value, with its factor if that was unknown. */
function addIfFitting(
  origins: readonly number[],
  at: number,
  value: number,
  slots: LineSlots,
  into: number[],
): void {
  const given = valueFrom(origins, at, slots);
  const isNear = (number: number): boolean => Math.abs(number - value) <= 1e-12 * Math.abs(value);
  let argument = origins[at + 4];
  if (origins[at + 1] !== NUMBER) {
    if (given !== value) return;
  } else if (Number.isNaN(given))
    argument = FACTORS.find((factor) => isNear(factor * (slots.numbers[origins[at + 2] ?? 0] ?? 0)));
  else if (!isNear(given)) return;
  if (argument !== undefined) into.push(...origins.slice(at, at + ORIGIN_SIZE - 1), argument);
}
