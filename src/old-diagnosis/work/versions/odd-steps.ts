/**
 * Searches all rows for the steps at which a version or a progress value does not simply rise, and chooses the records
 * of the same object around them. It reads only columns. The rules then judge the chosen records by their wording.
 */

import { append, groupBy, maxBy, memoize } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { LIMITS } from '../../read/limits.ts';
import type { Vocabulary } from '../../records/statements/vocabulary.ts';
import type { RowForm } from '../../records/table/record-table.ts';
import type { Source } from '../../records/table/sources.ts';
import type { Choice, ChosenRow, Entry, Probed, Search } from '../entries.ts';

/** A version is stale only if a newer one was logged this long before, since a read may be concurrent with a write. */
export const OLD_MS = 500;
/** This many first rows of a template show which of its fields names the object. */
const KEY_PROBES = 10_000;
const MAX_KEY_FIELDS = 8;
/** This many records of an object are chosen before and after an odd step. */
const CONTEXT = 10;
/** An odd step is compared with a record at most this many records of its object earlier. */
const MAX_REACH = 1_000;
/** An odd step between nodes is by design if more than this share of the first tenth of the records have it. */
const MAX_USUAL_SHARE = 0.02;

type Field = RowForm['fields'][number];

/** A row with a version or a progress value. */
interface Reading {
  readonly source: Source;
  readonly row: number;
  readonly timeMs: number;
  readonly value: number;
}

/** `restart` is a fall to 0 or 1. `stale` and `tie` compare with the records of all nodes. */
type Oddity = 'fall' | 'restart' | 'stale' | 'tie';

/** Positions in the readings of one object. */
interface OddStep {
  readonly oddity: Oddity;
  readonly history: readonly Reading[];
  readonly from: number;
  readonly to: number;
}

/**
 * @param nameIn the name of the measure in a record
 * @param oddities those that the rule can report
 */
export function oddSteps(
  nameIn: (probe: Entry) => string | undefined,
  oddities: readonly Oddity[],
  vocabulary: Vocabulary,
): Search {
  return (templates) => {
    const measured = templates.map(({ sources, probes }) => ({ sources, name: measureIn(probes, nameIn) }));
    const others = measured
      .flatMap(({ sources, name }) => (name === undefined ? sources : []))
      .flatMap((source) => source.stats.rows.map((row) => ({ source, row })));
    if (others.length > LIMITS.followed) return undefined;
    const histories = [
      ...groupBy(measured, ({ name }) => name && (vocabulary.wordsOf(name).at(-1) ?? '')),
    ].flatMap(([word, own]) => (word === undefined ? [] : historiesOf(own)));
    const isRepeat = repeatTest(vocabulary);
    const steps = histories.flatMap((history) => oddStepsIn(history, oddities, isRepeat));
    const { rows, hasAllUnusual } = chooseAround(steps, histories);
    return { rows: [...rows, ...others], hasAllUnusual };
  };
}

/** The name of the measure of a template, if a column holds it. */
function measureIn(
  probes: Probed['probes'],
  nameIn: (probe: Entry) => string | undefined,
): string | undefined {
  const probe = probes.find((one) => nameIn(one) !== undefined);
  const name = probe && nameIn(probe);
  const { fields = [] } = probe?.source.stats.table.formOf(probe.row) ?? {};
  return fields.some((field) => field.role === 'measure' && field.name === name) ? name : undefined;
}

/** Reads one field of any row. NaN if the row lacks it. */
function readerOf(wanted: Pick<Field, 'role' | 'name'> | undefined): (source: Source, row: number) => number {
  const positionIn = memoize(({ fields }: RowForm) =>
    fields.findIndex(({ role, name }) => role === wanted?.role && name === wanted.name),
  );
  return ({ stats: { table } }, row) => {
    const at = positionIn(table.formOf(row));
    return at < 0 ? Number.NaN : table.valueAt(row, at);
  };
}

/** The readings of each object in time order. A template whose values rise for no choice of the object has none. */
function historiesOf(
  templates: readonly { sources: readonly Source[]; name: string | undefined }[],
): Reading[][] {
  const keyed = templates.map(({ sources, name = '' }) => {
    const first = readingsOf(sources, name, Math.ceil(KEY_PROBES / sources.length)).sort(byTime);
    const [one] = first;
    const fields = (one?.source.stats.table.formOf(one.row).fields ?? []).filter(
      ({ role, unit }) => role === 'id' || (role === 'value' && (unit === 'word' || unit === '')),
    );
    const best = maxBy(
      [...fields.slice(0, MAX_KEY_FIELDS), undefined].map((key) => ({ key, fit: steadiness(first, key) })),
      ({ fit }) => fit,
    );
    return { sources, name, fields, key: best?.key, rises: (best?.fit ?? 0) > 0 };
  });
  const known = new Set(keyed.flatMap(({ key, rises }) => (rises && key ? key.name : [])));
  const histories = new Map<number, Reading[]>();
  for (const { sources, name, fields, key, rises } of keyed) {
    // Occasional reads show no rise, and name the object as the writes do.
    const field = rises ? key : fields.find((one) => known.has(one.name));
    if (!rises && field === undefined) continue;
    const objectOf = readerOf(field);
    for (const reading of readingsOf(sources, name, Infinity))
      append(histories, objectOf(reading.source, reading.row), reading);
  }
  return [...histories.values()].map((history) => history.sort(byTime));
}

function byTime(a: Reading, b: Reading): number {
  return a.timeMs - b.timeMs || a.row - b.row;
}

function readingsOf(sources: readonly Source[], name: string, each: number): Reading[] {
  const readValue = readerOf({ role: 'measure', name });
  const readings: Reading[] = [];
  for (const source of sources)
    for (const row of source.stats.timedRows.slice(0, each)) {
      const value = readValue(source, row);
      if (value >= 0) readings.push({ source, row, timeMs: source.stats.table.timeOf(row) ?? 0, value });
    }
  return readings;
}

/** The rises of each object in each log, less twice the falls, so that an unrelated field does not fit by chance. */
function steadiness(readings: readonly Reading[], key: Field | undefined): number {
  const objectOf = readerOf(key);
  const latestIn = memoize((_: Source) => new Map<number, number>());
  const latest = new Map<number, number>();
  const step = (lasts: Map<number, number>, object: number, value: number): number => {
    const last = lasts.get(object) ?? value;
    lasts.set(object, value);
    return value > last ? 1 : value < last ? -2 : 0;
  };
  let [inLogs, overall] = [0, 0];
  for (const { source, row, value } of readings) {
    const object = objectOf(source, row);
    inLogs += step(latestIn(source), object, value);
    overall += step(latest, object, value);
  }
  return Math.max(inLogs, overall);
}

/** Returns a test for whether two records with one version are more than copies: two writes, or different data. */
function repeatTest(vocabulary: Vocabulary): (a: Reading, b: Reading) => boolean {
  const dataIn = memoize(({ fields }: RowForm) =>
    fields.findIndex(
      ({ role, name, idForm }) =>
        (role === 'value' && vocabulary.means(name, 'hash', 'value')) ||
        (idForm?.startsWith('?') && !vocabulary.means(name, 'id', 'task', 'worker', 'object')),
    ),
  );
  const formOf = ({ source, row }: Reading): RowForm => source.stats.table.formOf(row);
  const dataOf = (one: Reading): number | undefined => {
    const at = dataIn(formOf(one));
    return at < 0 ? undefined : one.source.stats.table.valueAt(one.row, at);
  };
  return (a, b) => {
    const [ours, theirs] = [dataOf(a), dataOf(b)];
    return ours === undefined || theirs === undefined
      ? a.source.templateId === b.source.templateId && !formOf(a).events.has('read')
      : ours !== theirs;
  };
}

function oddStepsIn(
  history: readonly Reading[],
  oddities: readonly Oddity[],
  isRepeat: (a: Reading, b: Reading) => boolean,
): OddStep[] {
  const steps: OddStep[] = [];
  const lastIn = new Map<Source, number>();
  const [firstWith, lastWith] = [new Map<number, number>(), new Map<number, number>()];
  const valueAt = (i: number | undefined): number => history[i ?? -1]?.value ?? Number.NaN;
  let [settled, newest] = [0, 0];
  for (const [to, reading] of history.entries()) {
    const { source, timeMs, value } = reading;
    const add = (oddity: Oddity, from = 0): unknown =>
      oddities.includes(oddity) && steps.push({ oddity, history, from, to });
    for (; (history[settled]?.timeMs ?? timeMs) <= timeMs - OLD_MS; settled++)
      if (valueAt(settled) > valueAt(newest)) newest = settled;
    const same = history[firstWith.get(value) ?? -1];
    if (value < valueAt(lastIn.get(source))) add(value > 1 ? 'fall' : 'restart', lastIn.get(source));
    else if (settled > 0 && value < valueAt(newest)) add('stale', newest);
    if (same === undefined) firstWith.set(value, to);
    else if (isRepeat(same, reading)) add('tie', firstWith.get(value));
    lastIn.set(source, to);
    if (same) lastWith.set(value, to);
  }
  // All records of a version are needed to tell which of them differ from the majority.
  return steps.map((step) =>
    step.oddity === 'tie' ? { ...step, to: lastWith.get(valueAt(step.to)) ?? step.to } : step,
  );
}

/** The first records of the first objects, and those around each odd step, the rarest kinds of step first. */
function chooseAround(steps: readonly OddStep[], histories: readonly (readonly Reading[])[]): Choice {
  const chosen = new Map<readonly Reading[], Set<number>>();
  let count = 0;
  const choose = (history: readonly Reading[], from: number, to: number): void => {
    const positions = chosen.get(history) ?? new Set<number>();
    chosen.set(history, positions);
    count -= positions.size;
    for (let i = Math.max(0, from); i <= to && i < history.length; i++) positions.add(i);
    count += positions.size;
  };
  const each = Math.max(2 * CONTEXT, Math.ceil(LIMITS.usual / histories.length));
  for (const history of histories)
    if (count < LIMITS.usual && history.length > 1) choose(history, 0, each - 1);

  const readingOf = ({ history, to }: OddStep): Reading | undefined => history[to];
  const kinds = [...groupBy(steps, (step) => `${step.oddity} ${readingOf(step)?.source.templateId}`).values()]
    .map((own) => own.sort((a, b) => (readingOf(a)?.timeMs ?? 0) - (readingOf(b)?.timeMs ?? 0)))
    .filter((own) => !isByDesign(own))
    .sort((a, b) => a.length - b.length);
  let hasAllUnusual = true;
  for (const [i, own] of kinds.entries()) {
    // A few restarts show that the work is cyclic.
    const isRestart = own[0]?.oddity === 'restart';
    const limit = count + (isRestart ? LIMITS.usual : (LIMITS.followed - count) / (kinds.length - i));
    for (const { history, from, to } of own) {
      if (count >= limit || to - from > MAX_REACH) {
        hasAllUnusual &&= isRestart;
        continue;
      }
      choose(history, 0, CONTEXT);
      choose(history, from - CONTEXT, to + CONTEXT);
    }
  }
  return { rows: inRuns(chosen), hasAllUnusual };
}

/** Whether some odd steps of one kind, in time order, are frequent from the start, as those of a lagging replica are. */
function isByDesign(steps: readonly OddStep[]): boolean {
  if (steps[0]?.oddity !== 'stale' && steps[0]?.oddity !== 'tie') return false;
  const readings = steps.flatMap(({ history, to }) => history[to] ?? []);
  const sources = [...groupBy(readings, ({ source }) => source)];
  const early = sumBy(sources, ([{ stats }, own]) => {
    const endMs = stats.table.timeOf(stats.timedRows[Math.floor(stats.rows.length / 10)] ?? 0) ?? 0;
    return own.filter(({ timeMs }) => timeMs < endMs).length;
  });
  return early > (MAX_USUAL_SHARE * sumBy(sources, ([{ stats }]) => stats.rows.length)) / 10;
}

/** The chosen readings, with a new run after each gap. */
function inRuns(chosen: ReadonlyMap<readonly Reading[], ReadonlySet<number>>): ChosenRow[] {
  return [...chosen].flatMap(([history, positions]) => {
    let run = 0;
    return [...positions]
      .sort((a, b) => a - b)
      .flatMap((i) => {
        if (i > 0 && !positions.has(i - 1)) run++;
        const reading = history[i];
        return reading ? { source: reading.source, row: reading.row, run } : [];
      });
  });
}
