/** Groups the complaints that begin together, and finds the one that leads each group. */

import { maxBy } from '#common/collections';
import { sumBy } from '#common/counting';
import { type Period, spanOf } from '#common/interval';
import type { Run } from '../run/run.ts';
import { type Axis, BUCKETS } from './axis.ts';
import { type ChangeContext, MIN_HISTORY } from './behavior.ts';
import { byStart, type Change, firstRow, isBackground, isComplaint, isError, withReason } from './change.ts';

export interface Episode {
  /** In the order of their first records. */
  readonly changes: readonly Change[];
  /** The first of them that is about as serious as any. */
  readonly lead: Change;
  /** From the onset to the last record. Undefined if the records have no time. */
  readonly period: Period | undefined;
  /** It grows with the error score and the number of its records, and with its fit to the symptom. */
  readonly weight: number;
}

/** Complaints that are at most this many buckets apart belong together. */
const NEAR = 3;
/** The onset is in the first moment in which this share begins of what begins in the heaviest moment. */
const ONSET_SHARE = 1 / 3;
/** So many times as many records dwarf others. */
const DWARFING = 10;
/** The wording of a warning adds this much to its error score. */
const ABOUT_AS_BAD = 0.5;
/** The best fit with the symptom multiplies the weight of an episode by one more than this. */
const SYMPTOM_WEIGHT = 1;

/** The episodes of a run, the most relevant first. */
export function findEpisodes(context: ChangeContext, changes: readonly Change[]): Episode[] {
  const complaints = changes.filter((change) => isComplaint(change) && !isBackground(change)).sort(byStart);
  // A short input is an excerpt of one incident.
  const groups =
    context.run.rows.length < MIN_HISTORY
      ? [asWritten(context.run, complaints)]
      : groupByStart(context, complaints);
  const hasError = ({ changes: episodeChanges }: Episode): number => Number(episodeChanges.some(isError));
  return groups
    .flatMap((group) => episodeOf(context, group) ?? [])
    .sort((a, b) => hasError(b) - hasError(a) || b.weight - a.weight);
}

/** Within one file, a record without a time comes where it stands. */
function asWritten({ table }: Run, changes: Change[]): Change[] {
  const isOneFile = table.files.length === 1 && !table.files[0]?.isNewestFirst;
  return isOneFile && changes.some(({ period }) => !period)
    ? changes.sort((a, b) => firstRow(a) - firstRow(b))
    : changes;
}

/** Serious and frequent lines weigh more. The power keeps many slight complaints from outvoting one serious one. */
function weightOf({ log, rows }: Change): number {
  return log.errorScore ** 2 * Math.min(3, 1 + Math.log10(rows.length));
}

/** A change joins a group if it begins before the first bursts of that group's changes are over. */
function groupByStart({ run, axis }: ChangeContext, changes: readonly Change[]): Change[][] {
  const groups: Change[][] = [];
  const [failing, untimed]: [Change[], Change[]] = [[], []];
  let reach = -Infinity;
  for (const change of changes) {
    const buckets = axis.cellsOf(change.rows, run.omitted.of(change.log)).map(({ bucket }) => bucket);
    if (change.behavior === 'failing') failing.push(change);
    else if (buckets[0] === undefined) untimed.push(change);
    else {
      if (buckets[0] > reach + NEAR) groups.push([]);
      groups.at(-1)?.push(change);
      reach = Math.max(reach, buckets.find((bucket, i) => (buckets[i + 1] ?? Infinity) > bucket + NEAR) ?? 0);
    }
  }
  return [...groups, failing, untimed];
}

/** @param changes in the order of their first records */
export function episodeOf(
  { run, axis, fit }: ChangeContext,
  changes: readonly Change[],
): Episode | undefined {
  const onsetMs = onsetOf(axis, changes);
  const since = changes.filter(({ period }) => period === undefined || period.startMs >= onsetMs);
  const telling = withReason(run, since);
  // An error before the onset still leads: what follows it is more likely its effect than the reverse.
  const worst = telling.reduce((most, { log }) => Math.max(most, log.errorScore), 0);

  const lead =
    leadingError(axis, withReason(run, changes.filter(isError))) ??
    telling.find(({ log }) => log.errorScore >= worst - ABOUT_AS_BAD);
  if (lead === undefined) return undefined;
  const periods = [lead, ...since].flatMap(({ period }) => period ?? []);
  const period = periods.length > 0 ? spanOf(periods) : undefined;
  const bestFit = changes.reduce((best, { log }) => Math.max(best, fit(log)), 0);
  return { changes, lead, period, weight: sumBy(changes, weightOf) * (1 + SYMPTOM_WEIGHT * bestFit) };
}

/** The first error that begins anything. Before a flood, being first means nothing for many slight errors or a few failed requests. */
function leadingError(axis: Axis, errors: readonly Change[]): Change | undefined {
  const begun = errors.filter((change) => !isScattered(axis, change));
  const flood = maxBy(begun, ({ rows }) => rows.length);
  if (flood === undefined) return errors[0];
  const earlier = begun.slice(0, begun.indexOf(flood));
  const areSlight =
    earlier.length > DWARFING || (!flood.log.kind.status && earlier.every(({ log }) => log.kind.status));
  return areSlight && earlier.every(({ rows }) => DWARFING * rows.length <= flood.rows.length)
    ? flood
    : begun[0];
}

/** Whether records span the input, or are thinly spread over most of it. They begin nothing. */
function isScattered(axis: Axis, { rows, behavior }: Change): boolean {
  const cells = axis.cellsOf(rows);
  const reach = (cells.at(-1)?.bucket ?? 0) - (cells[0]?.bucket ?? 0);
  return behavior === 'failing' || (2 * reach > BUCKETS && 2 * cells.length < reach);
}

/** A vote of first appearances, each weighted by its change. A moment is a bucket and the two after it. */
function onsetOf(axis: Axis, changes: readonly Change[]): number {
  const starts = changes.flatMap((change) =>
    change.period
      ? {
          startMs: change.period.startMs,
          bucket: axis.bucketAt(change.period.startMs),
          weight: weightOf(change),
        }
      : [],
  );
  const begun: number[] = [];
  for (const { bucket, weight } of starts) begun[bucket] = (begun[bucket] ?? 0) + weight;
  const moments = Array.from(begun, (weight, i) =>
    weight ? weight + (begun[i + 1] ?? 0) + (begun[i + 2] ?? 0) : 0,
  );
  const from = moments.findIndex((weight) => weight >= ONSET_SHARE * Math.max(...moments));
  const inMoment = starts.filter(({ bucket }) => bucket >= from && bucket <= from + 2);
  const heaviest = inMoment.reduce((most, { weight }) => Math.max(most, weight), 0);
  return inMoment.find(({ weight }) => weight >= ONSET_SHARE * heaviest)?.startMs ?? -Infinity;
}
