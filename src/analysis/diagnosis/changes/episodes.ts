/**
 * Groups the complaints (warnings, errors and lines worded as failures) that begin at about the same time
 * into episodes. The input is the changes of a run, without the background. `problems/rules/episodes.ts` and
 * `problems/incident.ts` decide which episode is an incident.
 *
 * The onset of an episode is the time at which it begins in earnest. Its lead is the change that best tells
 * what happened. A bucket is one of the 60 parts of the run's time axis.
 */

import { maxBy } from '#common/collections';
import { sumBy } from '#common/counting';
import { type Period, spanOf } from '#common/interval';
import type { Run } from '../run/run.ts';
import { type Axis, BUCKETS } from './axis.ts';
import { type ChangeContext, MIN_HISTORY } from './behavior.ts';
import {
  byStart,
  type Change,
  firstRow,
  isBackground,
  isComplaint,
  isError,
  withoutStackLines,
} from './change.ts';

export interface Episode {
  /** In the order of their first records. */
  readonly changes: readonly Change[];
  /**
   * The first error or, without errors, the first complaint since the onset that is about as serious as the
   * worst.
   */
  readonly lead: Change;
  /** From the onset to the last record. Undefined if the records have no time. */
  readonly period: Period | undefined;
  /**
   * Grows with the error scores and the record counts of the changes, and with their fit to the user's
   * symptom.
   */
  readonly weight: number;
}

/**
 * The largest gap within an episode. If the first bursts of an episode end in bucket 20, a complaint that
 * begins in bucket 23 joins the episode, and a complaint that begins in bucket 24 starts a new episode.
 */
const MAX_GAP_BUCKETS = 3;
/**
 * Keeps a slight early complaint from setting the onset. If complaints with the weights 2, 5 and 12 begin far
 * apart and in that order, the onset is at the second complaint, the first to reach a third of 12.
 */
const ONSET_SHARE = 1 / 3;
/** A flood has at least this many times the records of each earlier error: 200 against at most 20. */
const FLOOD_FACTOR = 10;
/** If 11 or more kinds of error precede a flood, they are noise, and the flood leads the episode. */
const MAX_ERRORS_BEFORE_FLOOD = 10;
/**
 * The lead's error score may be this far below the worst score. Wording alone adds this much to a warning, so
 * a plain warning (1.5) can lead a later warning that is worded as a failure (2).
 */
const LEAD_SCORE_MARGIN = 0.5;
/**
 * A perfect fit to the symptom (1) doubles the weight of an episode, and a fit of 0.5 multiplies it by 1.5.
 */
const SYMPTOM_WEIGHT = 1;

/** The episodes of a run, the most relevant first. */
export function findEpisodes(context: ChangeContext, changes: readonly Change[]): Episode[] {
  const complaints = changes.filter((change) => isComplaint(change) && !isBackground(change)).sort(byStart);
  // A short input is an excerpt of one incident.
  const groups =
    context.run.rows.length < MIN_HISTORY
      ? [inFileOrderIfUntimed(context.run, complaints)]
      : groupByStart(context, complaints);
  const hasError = ({ changes: episodeChanges }: Episode): number => Number(episodeChanges.some(isError));
  return groups
    .flatMap((group) => episodeOf(context, group) ?? [])
    .sort((a, b) => hasError(b) - hasError(a) || b.weight - a.weight);
}

/**
 * If the input is one file and some changes have no time, orders the changes by their position in the file.
 */
function inFileOrderIfUntimed({ table }: Run, changes: Change[]): Change[] {
  const isOneFile = table.files.length === 1 && !table.files[0]?.isNewestFirst;
  return isOneFile && changes.some(({ period }) => !period)
    ? changes.sort((a, b) => firstRow(a) - firstRow(b))
    : changes;
}

/**
 * Serious and frequent lines weigh more. The error score is squared, so that many slight complaints do not
 * outweigh a serious complaint. An error (2.5) weighs 6.25 with one record, 12.5 with 10, and 18.75 with 100
 * or more.
 */
function weightOf({ log, rows }: Change): number {
  return log.errorScore ** 2 * Math.min(3, 1 + Math.log10(rows.length));
}

/**
 * A change joins a group if it begins before, or just after, the end of the first bursts of the group's
 * changes. The `failing` changes form a group of their own, and so do the changes without a time.
 */
function groupByStart({ run, axis }: ChangeContext, changes: readonly Change[]): Change[][] {
  const groups: Change[][] = [];
  const [failing, untimed]: [Change[], Change[]] = [[], []];
  let reach = -Infinity;
  for (const change of changes) {
    const buckets = axis.cellsOf(change.rows, run.omitted.of(change.log)).map(({ bucket }) => bucket);
    if (change.behavior === 'failing') failing.push(change);
    else if (buckets[0] === undefined) untimed.push(change);
    else {
      if (buckets[0] > reach + MAX_GAP_BUCKETS) groups.push([]);
      groups.at(-1)?.push(change);
      reach = Math.max(
        reach,
        buckets.find((bucket, i) => (buckets[i + 1] ?? Infinity) > bucket + MAX_GAP_BUCKETS) ?? 0,
      );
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
  const informative = withoutStackLines(run, since);
  // An error before the onset still leads: later complaints are more likely its effects than its causes.
  const worst = informative.reduce((most, { log }) => Math.max(most, log.errorScore), 0);

  const lead =
    leadingError(axis, withoutStackLines(run, changes.filter(isError))) ??
    informative.find(({ log }) => log.errorScore >= worst - LEAD_SCORE_MARGIN);
  if (lead === undefined) return undefined;
  const periods = [lead, ...since].flatMap(({ period }) => period ?? []);
  const period = periods.length > 0 ? spanOf(periods) : undefined;
  const bestFit = changes.reduce((best, { log }) => Math.max(best, fit(log)), 0);
  return { changes, lead, period, weight: sumBy(changes, weightOf) * (1 + SYMPTOM_WEIGHT * bestFit) };
}

/**
 * The first error that is not scattered, as a rule. The most frequent error leads instead if it is a flood
 * and the earlier errors are noise: either more than 10 kinds, or only failed HTTP requests while the flood
 * is not.
 */
function leadingError(axis: Axis, errors: readonly Change[]): Change | undefined {
  const begun = errors.filter((change) => !isScattered(axis, change));
  const flood = maxBy(begun, ({ rows }) => rows.length);
  if (flood === undefined) return errors[0];
  const earlier = begun.slice(0, begun.indexOf(flood));
  const areSlight =
    earlier.length > MAX_ERRORS_BEFORE_FLOOD ||
    (!flood.log.kind.status && earlier.every(({ log }) => log.kind.status));
  return areSlight && earlier.every(({ rows }) => FLOOD_FACTOR * rows.length <= flood.rows.length)
    ? flood
    : begun[0];
}

/**
 * Whether a change has no real beginning: it is `failing`, or is thinly spread over more than half of the
 * axis. Records in only 10 buckets between the buckets 5 and 45 are scattered.
 */
function isScattered(axis: Axis, { rows, behavior }: Change): boolean {
  const cells = axis.cellsOf(rows);
  const reach = (cells.at(-1)?.bucket ?? 0) - (cells[0]?.bucket ?? 0);
  return behavior === 'failing' || (2 * reach > BUCKETS && 2 * cells.length < reach);
}

/**
 * The time at which a group of changes begins in earnest.
 * 1. Add up the weights of the changes that begin in each window of 3 buckets.
 * 2. Take the first window that reaches `ONSET_SHARE` of the heaviest window.
 * 3. In that window, take the first change that reaches `ONSET_SHARE` of the window's heaviest change.
 */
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
  const windowWeights = Array.from(begun, (weight, i) =>
    weight ? weight + (begun[i + 1] ?? 0) + (begun[i + 2] ?? 0) : 0,
  );
  const from = windowWeights.findIndex((weight) => weight >= ONSET_SHARE * Math.max(...windowWeights));
  const inWindow = starts.filter(({ bucket }) => bucket >= from && bucket <= from + 2);
  const heaviest = inWindow.reduce((most, { weight }) => Math.max(most, weight), 0);
  return inWindow.find(({ weight }) => weight >= ONSET_SHARE * heaviest)?.startMs ?? -Infinity;
}
