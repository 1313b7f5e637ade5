/**
 * Finds the operation that an error of the earlier run belongs to. The absence of an error only shows a fix
 * if that operation ran again in the later run.
 *
 * An item is one line or span, and a kind is all items of one type. A routine is an ordinary kind that the
 * failing service logs repeatedly. A step is a kind that marks one execution of the operation.
 */

import { distinct, maxBy, memoize, tally } from '#common/collections';
import { sumBy } from '#common/counting';
import { contains, lengthOf } from '#common/interval';
import type { ItemKind } from '../evidence/evidence.ts';
import { itemOf, rowOf } from '../evidence/line-store.ts';
import { EARLIER, type RunPair } from './run-pair.ts';
import { periodOf } from './sign.ts';

/** At most this many errors are examined, each with this many records on either side. */
const [MAX_ERRORS, REACH] = [30, 30];
/** The most frequent kinds of a service whose wording is compared. */
const MAX_ROUTINES = 200;
/** A kind needs this many records to be a routine. `byPosition` also needs this many errors. */
const MIN_ROUTINE = 3;
/** A kind needs this many records before the errors for its rate to be estimated. */
const MIN_REGULAR = 10;
/** A line accompanies an error if it is next to this share of them. */
const MOSTLY = 0.8;
/**
 * An error and a routine line belong to one moment if they are closer than this share of the routine's mean
 * interval.
 */
const SAME_MOMENT = 0.1;
/** Matches health checks and the like, which run whether or not any work does. */
const PROBE = /health|\bping|\bready|readiness|\blive[zn]|heartbeat|keep-?alive|\/metrics/i;
const COMMON_WORDS = new Set(
  'with from after could cannot while this that error request duration'.split(' '),
);

/**
 * The steps of the work in which some errors occur. The first is the one to count, and all must run again.
 * Empty if the logs do not tell.
 * @param errors items of the earlier run
 */
export function stepsOf(pair: RunPair, errors: readonly number[], onsetMs: number): ItemKind[] {
  const stride = Math.ceil(errors.length / MAX_ERRORS);
  const sample = errors.filter((_, i) => i % stride === 0);
  const sampleKinds = new Set(sample.map((item) => pair.kindOf(rowOf(item), EARLIER)));
  const owners = new Set([...sampleKinds].map((kind) => kind?.owner));
  const timesOf = memoize((kind: ItemKind) => pair.timesOf(kind, EARLIER));
  const textOf = ({ name, items: [first = 0] }: ItemKind): string =>
    name || pair.lines.sideOf(first).table.formOf(rowOf(first)).message;
  const ordinary = pair.kinds.filter(
    (kind) =>
      kind.store === pair.lines && owners.has(kind.owner) && !sampleKinds.has(kind) && !kind.isProblem,
  );
  const regular = ordinary.filter((kind) => timesOf(kind).length >= MIN_ROUTINE && !PROBE.test(textOf(kind)));
  // A line that begins with the problem, such as that of a retry, may end with it.
  const older = regular.filter((kind) => timesOf(kind).some((timeMs) => timeMs < onsetMs));
  const routines = new Set(
    distinct(
      older.length > 0 ? older : regular,
      regular.filter(({ name }) => name !== ''),
    )
      .sort((a, b) => b.items.length - a.items.length)
      .slice(0, MAX_ROUTINES),
  );

  const words = wordsOf([...sampleKinds].flatMap((kind) => (kind ? textOf(kind) : [])).join(' '));
  const alike = [...routines].filter((kind) => wordsOf(textOf(kind)).some((word) => words.includes(word)));
  const step =
    byRequestId(pair, sample) ??
    bySharedValue(pair, sample, routines) ??
    byPosition(pair, sample, routines, timesOf) ??
    alike.find((kind) => isDisplaced(timesOf(kind), errors.map(pair.lines.timeOf)));
  if (step === undefined) return [];
  // Work that begins and never ends has the line with the id, but not the one that the error stood in for.
  return distinct([step], step.name ? [] : alike);
}

/**
 * Whether the errors take the place of a routine line: while they occur, it falls short of its earlier rate
 * by at least half their number, and by two standard deviations of a Poisson count.
 */
function isDisplaced(times: readonly number[], errorTimes: readonly number[]): boolean {
  const during = periodOf(errorTimes);
  const before = times.filter((timeMs) => timeMs < during.startMs);
  const regular = periodOf(before);
  // A line of the start-up has ended long before the errors begin.
  if (before.length < MIN_REGULAR || during.startMs - regular.endMs > lengthOf(regular) / 2) return false;
  const expected = (before.length * lengthOf(during)) / (during.startMs - regular.startMs);
  const missing = expected - times.filter((timeMs) => contains(during, timeMs)).length;
  return missing >= Math.max(errorTimes.length / 2, 2 * Math.sqrt(expected));
}

/** The distinctive words of a text, without endings, so that `orders` matches `order`. */
function wordsOf(text: string): string[] {
  const words = text.toLowerCase().match(/\b[a-z]{4,30}\b(?!=)/g) ?? [];
  return words.flatMap((word) => (COMMON_WORDS.has(word) ? [] : word.replace(/(?:s|ed|ing)$/, '')));
}

/** The request line or the root span that has the request or trace id of most errors. */
function byRequestId({ lines, kinds }: RunPair, errors: readonly number[]): ItemKind | undefined {
  const ids = new Set(errors.map((item) => lines.requests?.idOf(item) ?? Number.NaN));
  ids.delete(Number.NaN);
  if (ids.size === 0) return undefined;
  const votes = kinds.flatMap((kind) => {
    const { store, items, name } = kind;
    const isLinked = (item: number): boolean =>
      store.fileOf(item).side === EARLIER &&
      store.requests?.roleOf(item) === 'entry' &&
      ids.has(store.requests.idOf(item));
    return name === '' ? [] : items.filter(isLinked).map(() => kind);
  });
  return maxBy(tally(votes), ([, count]) => count)?.[0];
}

/** The routine line nearby that repeats a value of most errors, a different one each time. */
function bySharedValue(
  pair: RunPair,
  errors: readonly number[],
  routines: ReadonlySet<ItemKind>,
): ItemKind | undefined {
  const { table, slotsOf } = pair.lines.sideOf(EARLIER);
  // With one or two errors, numbers are not used, since small numbers are equal by chance.
  const valuesOf = (row: number): number[] =>
    slotsOf(row)
      .filter(({ isInBody, unit, isNumber }) => isInBody && unit === '' && (!isNumber || errors.length > 2))
      .map(({ position }) => table.valueAt(row, position));
  const shared = memoize((_: ItemKind) => new Set<number>());
  for (const row of errors.map(rowOf)) {
    const values = valuesOf(row);
    for (const [near, kind] of [-1, 1].flatMap((way) => neighborsOf(pair, row, way, routines))) {
      const value = valuesOf(near).find((other) => values.includes(other));
      if (value !== undefined) shared(kind).add(value);
    }
  }
  const best = maxBy(routines, (kind) => shared(kind).size);
  return best && shared(best).size >= MOSTLY * errors.length ? best : undefined;
}

/**
 * The routine that is next to most errors. A routine with over a third of the routine lines would be there
 * anyway, so it must also be close in time.
 */
function byPosition(
  pair: RunPair,
  errors: readonly number[],
  routines: ReadonlySet<ItemKind>,
  timesOf: (kind: ItemKind) => number[],
): ItemKind | undefined {
  if (errors.length < MIN_ROUTINE) return undefined;
  const total = sumBy(routines, (kind) => timesOf(kind).length);
  const waitOf = memoize((kind: ItemKind) => {
    const { startMs, endMs } = periodOf(timesOf(kind));
    return (endMs - startMs) / timesOf(kind).length;
  });
  // One record accompanies one error, and not all that follow it.
  const taken = new Set<number>();
  const votes = errors.flatMap((item) =>
    distinct(
      [-1, 1].flatMap((way) => {
        const [near = 0, kind] = neighborsOf(pair, rowOf(item), way, routines)[0] ?? [];
        if (kind === undefined || taken.has(way * near)) return [];
        taken.add(way * near);
        const gapMs = Math.abs(pair.lines.timeOf(itemOf(near, EARLIER)) - pair.lines.timeOf(item));
        // Where times are whole seconds, equal ones do not show one moment.
        const isClose = gapMs < SAME_MOMENT * waitOf(kind) && pair.lines.timeOf(item) % 1_000 !== 0;
        return isClose || 3 * timesOf(kind).length <= total ? kind : [];
      }),
    ),
  );
  const [best, count = 0] = maxBy(tally(votes), ([, voteCount]) => voteCount) ?? [];
  return count >= MOSTLY * errors.length ? best : undefined;
}

/** The routine lines before or after a row in its own log, the nearest first. */
function neighborsOf(
  pair: RunPair,
  row: number,
  way: number,
  routines: ReadonlySet<ItemKind>,
): [number, ItemKind][] {
  const { stream } = pair.lines.sideOf(EARLIER).table;
  return Array.from({ length: REACH }, (_, i) => row + way * (i + 1)).flatMap(
    (near): [number, ItemKind][] => {
      const kind = stream[near] === stream[row] ? pair.kindOf(near, EARLIER) : undefined;
      return kind && routines.has(kind) ? [[near, kind]] : [];
    },
  );
}
