/**
 * Finds running numbers: those that only count a writer's lines, such as `seq=17`, or that number the runs.
 * Their values restate the order and the count of the lines, so comparing them would report false
 * differences.
 *
 * A slot is a variable part of a line, and a form is all lines that differ only in their slots. A stream is
 * the records of one file that have one writer. A side is the bad or the good input.
 */

import { isGaugeName } from '#formats/logs/fields/names';
import type { NamedSlot } from '#telemetry/table/named-slots';
import { isVersionName } from './fields.ts';
import { itemOf, type LineStore } from './line-store.ts';

/**
 * The fewest values that each writer must log on average: for a number that rises by one, and for a number
 * that rises in leaps.
 */
const MIN_VALUES = { byOne: 3, leaping: 5 };
/** A number that leaps, such as an offset, must be in this many forms and in most lines. Otherwise it may be a total. */
const MIN_FORMS = 3;
const RUN_NAME = /(?:^|[ _.-])(?:build|run|pipeline)(?:[ _.-]?(?:number|id))?$/i;

/** The values that one number has on one side. */
class Series {
  /** The last value of each stream. */
  readonly #latest = new Map<number, number>();
  readonly slots: string[] = [];
  #values = 0;
  #rises = true;
  #risesByOne = true;

  add(stream: number, value: number): void {
    if (!this.#rises) return;
    const previous = this.#latest.get(stream) ?? value - 1;
    this.#rises = value > previous && Number.isInteger(value);
    this.#risesByOne &&= value === previous + 1;
    this.#latest.set(stream, value);
    this.#values++;
  }

  /** Whether the number rises by one or in leaps. Undefined if it is not a running number. */
  pace(linesByStream: readonly number[]): keyof typeof MIN_VALUES | undefined {
    const pace = this.#risesByOne ? 'byOne' : 'leaping';
    if (!this.#rises || this.#values < MIN_VALUES[pace] * this.#latest.size) return undefined;
    const lines = this.#latest.keys().reduce((sum, stream) => sum + (linesByStream[stream] ?? 0), 0);
    return pace === 'byOne' || (this.slots.length >= MIN_FORMS && 2 * this.#values > lines)
      ? pace
      : undefined;
  }
}

/** Identifies a slot of a form on a side. */
export function slotKey(form: number, position: number): string {
  return `${form} ${position}`;
}

/**
 * The `slotKey` of each running number. A counter must rise at the same pace on all sides, since a skip or a
 * fall on one side is a real difference.
 */
export function findRunningSlots(store: LineStore): Set<string> {
  return findCounters(store).union(findRunNumbers(store));
}

function findCounters({ sides }: LineStore): Set<string> {
  const bySide = sides.map(({ table, rows, slotsOf }, side) => {
    const byName = new Map<string, Series>();
    const byForm: (readonly (readonly [series: Series, position: number])[] | undefined)[] = [];
    const linesByStream = table.streams.map(() => 0);
    for (const row of rows) {
      const [form = 0, stream = 0] = [table.form[row], table.stream[row]];
      byForm[form] ??= candidatesOf(slotsOf(row)).map(([name, position]) => {
        const series = byName.getOrInsertComputed(name, () => new Series());
        series.slots.push(slotKey(itemOf(form, side), position));
        return [series, position];
      });
      linesByStream[stream] = (linesByStream[stream] ?? 0) + 1;
      for (const [series, position] of byForm[form]) series.add(stream, table.valueAt(row, position));
    }
    return new Map(
      Array.from(byName, ([name, series]) => [
        name,
        { slots: series.slots, pace: series.pace(linesByStream) },
      ]),
    );
  });
  return new Set(
    [...(bySide[0] ?? [])].flatMap(([name, { pace }]) =>
      pace !== undefined && bySide.every((all) => all.get(name)?.pace === pace)
        ? bySide.flatMap((all) => all.get(name)?.slots ?? [])
        : [],
    ),
  );
}

/** The slots that number the runs themselves, such as `build #906`: no value occurs twice. A build that several runs share is a version. */
function findRunNumbers({ sides }: LineStore): Set<string> {
  const found = sides.flatMap(({ table, rows, slotsOf }, side) => {
    const positionsOf = new Map<number, number[]>();
    return Array.from(
      Iterator.from(rows).flatMap((row) => {
        const form = table.form[row] ?? 0;
        const positions = positionsOf.getOrInsertComputed(form, () =>
          slotsOf(row).flatMap(({ name, isNumber, position }) =>
            isNumber && RUN_NAME.test(name) ? position : [],
          ),
        );
        return positions.map((at) => ({
          slot: slotKey(itemOf(form, side), at),
          value: table.valueAt(row, at),
        }));
      }),
    );
  });
  const isUnique =
    found.length > sides.length && new Set(found.map(({ value }) => value)).size === found.length;
  return new Set(isUnique ? found.map(({ slot }) => slot) : []);
}

/** A number is followed through all forms by its name, and without a key also as the first or the last of its line. */
function candidatesOf(slots: readonly NamedSlot[]): [name: string, position: number][] {
  const numbers = slots.filter(
    ({ name, isInBody, isNumber, isKeyed, unit }) =>
      isInBody && isNumber && unit === '' && !isVersionName(name) && !(isKeyed && isGaugeName(name)),
  );
  const bare = numbers.filter(({ isKeyed }) => !isKeyed);
  const named = numbers.map((slot): [string, NamedSlot | undefined] => [`=${slot.name}`, slot]);
  return [...new Map([...named, ['first', bare[0]], ['last', bare.at(-1)]])].flatMap(([name, slot]) =>
    slot ? [[name, slot.position]] : [],
  );
}
