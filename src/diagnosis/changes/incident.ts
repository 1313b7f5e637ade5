/** Decides whether a run has an incident, and which facts and complaints tell it. */

import { loadCatalog } from '../../catalog/patterns/load-catalog.ts';
import { maxBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { lengthOf, overlap, type Period, spanOf } from '../../common/interval.ts';
import { limitFor } from '../../common/statistics/change-test.ts';
import { timeliness } from '../../requests/suspects.ts';
import { isAboutPeer } from '../run/form-signals.ts';
import { WARNING } from '../run/gravity.ts';
import { recordsOf } from '../run/omitted.ts';
import { nodesOf, type Run } from '../run/run.ts';
import type { Statement } from '../run/statement.ts';
import { BUCKETS } from './axis.ts';
import { type ChangeContext, MIN_HISTORY } from './behavior.ts';
import { byStart, type Change, firstRow, isError } from './change.ts';
import { DWARFING, type Episode, episodeOf } from './episodes.ts';

/** It has a failure, an episode, or both. */
export interface Incident {
  /** The fact with the most harm. */
  readonly failure: Statement | undefined;
  /** The complaints of the same time, or without a failure the most relevant ones. */
  readonly episode: Episode | undefined;
  readonly period: Period | undefined;
}

/** Failed work that spans the input is an incident from this share of its nodes' records. Any service has a little. */
const MIN_FAILING_SHARE = 0.02;
/** From this many records on, a known fault counts even if each of them alone is slight. */
const MIN_REPEATS = 5;
const MIN_TRICKLING_KINDS = 3;
/** A failure with less harm gives way to errors of another time. */
const MIN_LEADING_HARM = 0.4;

/** A fact and an episode are of one time if they are at most this many buckets apart. */
const NEAR = 2;
const MIN_SLACK_MS = 30_000;
/** The complaints of a failure may begin this many buckets before it shows in a fact. */
const BUCKETS_BEFORE = 10;

/** @param episodes the most relevant first */
export function findIncident(
  context: ChangeContext,
  statements: readonly Statement[],
  episodes: readonly Episode[],
  changes: readonly Change[],
): Incident | undefined {
  const { run, axis } = context;
  const endMs = run.period?.endMs ?? Infinity;
  // A fault that is long over is less likely the one in question, but still comes before a slight one.
  const weightOf = (statement: Statement): number =>
    harmOf(statement) * Math.sqrt(timeliness(statement, { endMs }));
  const failure = maxBy(statements.filter(harmOf), weightOf);
  const isStray = strayTest(context, changes);
  const serious = episodes.filter(({ changes: own }) =>
    own.some((change) => isSerious(context, change) && !isStray(change)),
  );
  const [first] = serious;
  if (failure === undefined) return first && { failure, episode: first, period: first.period };
  const concurrent = episodes
    .flatMap(({ changes }) => changes)
    .filter((change) => accompanies(context, change, failure) && !isStray(change));
  const episode = concurrent.some((change) => isSerious(context, change))
    ? episodeOf(axis, concurrent.sort(byStart))
    : undefined;
  const isOutweighed = episode === undefined && harmOf(failure) < MIN_LEADING_HARM;
  // A burst of errors is the incident if it dwarfs what accompanies a failure of another time.
  const isDwarfed =
    first !== undefined &&
    failure.period !== undefined &&
    !concurrent.includes(first.lead) &&
    first.lead.rows.length >= DWARFING * Math.max(DWARFING, episode?.lead.rows.length ?? 0);
  if (first !== undefined && isError(first.lead) && (isOutweighed || isDwarfed))
    return { failure: undefined, episode: first, period: first.period };
  const periods = [failure.period, episode?.period].filter((period) => period !== undefined);
  return { failure, episode, period: periods.length > 0 ? spanOf(periods) : undefined };
}

/**
 * Where errors of several kinds trickle in all the time, a few more tell no incident, unless they come in a burst or are
 * fatal.
 */
function strayTest(context: ChangeContext, changes: readonly Change[]): (change: Change) => boolean {
  const { run, axis } = context;
  const bucketsOf = ({ log }: Change): number[] => axis.cellsOf(log.rows).map(({ bucket }) => bucket);
  const isSparse = (change: Change): boolean =>
    change.period !== undefined &&
    recordsOf(run, change.log.rows) <= BUCKETS / 2 &&
    !isBurst(context, change);
  const sparse = changes.filter((change) => isError(change) && isSparse(change));
  const buckets = new Set(sparse.flatMap(bucketsOf));
  const thirds = new Set([...buckets].map((bucket) => Math.floor((3 * bucket) / BUCKETS)));
  if (sparse.length < MIN_TRICKLING_KINDS || thirds.size < 3 || buckets.size < BUCKETS / 4)
    return () => false;
  return (change) => isSparse(change) && change.log.kind.level !== 'fatal';
}

/** Whether a complaint is there during a failure. Only a new error may have begun long before it. */
function accompanies({ run, axis }: ChangeContext, change: Change, failure: Statement): boolean {
  const { period, behavior } = change;
  if (period === undefined) return !run.isTimed;
  // A failure without a time is a state, which holds at the end of the logs.
  if (failure.period === undefined) return axis.bucketAt(period.endMs) >= BUCKETS - 1 - BUCKETS_BEFORE;
  const lead = axis.bucketAt(failure.period.startMs) - axis.bucketAt(period.startMs);
  const mayLead = lead <= BUCKETS_BEFORE || (behavior === 'new' && isError(change));
  // A few old records can make the buckets far longer than the failure.
  const slackMs = Math.min(NEAR * axis.widthMs, Math.max(MIN_SLACK_MS, lengthOf(failure.period)));
  return mayLead && overlap(period, failure.period, slackMs);
}

function harmOf({ failure }: Statement): number {
  return failure?.harm ?? 0;
}

/** Whether a complaint that is not background makes an incident by itself. */
function isSerious(context: ChangeContext, change: Change): boolean {
  const { run } = context;
  const { behavior, log, rows, period } = change;
  // Failed requests that are scattered over most of the input are judged like those that span it.
  const isScattered =
    log.kind.status !== undefined && period && run.period && 2 * lengthOf(period) > lengthOf(run.period);
  if (behavior === 'failing' || (isScattered && behavior === 'new' && isError(change)))
    return (
      recordsOf(run, rows) >=
      MIN_FAILING_SHARE * sumBy(nodesOf(run, rows), (node) => node.rows.length + run.omitted.within(node))
    );
  if (isError(change) || log.isFailedWork) return true;
  const isRepeated = rows.length >= MIN_REPEATS;
  if (log.gravity < WARNING) return isRepeated && statesOwnFault(run, change);
  // Without times or a past, a warning cannot be shown to be ordinary.
  if (!run.isTimed || run.rows.length < MIN_HISTORY) return true;
  // A few lost connections or rejected requests are part of any system. The facts say whether they were more.
  const isBlip = log.kind.status !== undefined || run.signals.of(firstRow(change)).some(isAboutPeer);
  return (log.isKnownFault && (isRepeated || !isBlip)) || (period !== undefined && isBurst(context, change));
}

function statesOwnFault(run: Run, change: Change): boolean {
  return run.signals.of(firstRow(change)).some((signal) => {
    const entry = loadCatalog().signals.get(signal);
    return entry?.tone === 'bad' && entry.about === 'self';
  });
}

/** Whether records lie closer together than those of any of the kinds would if they were spread by chance. */
function isBurst({ run, axis }: ChangeContext, { rows, log }: Change): boolean {
  const cells = axis.cellsOf(rows, run.omitted.of(log));
  const share = ((cells.at(-1)?.bucket ?? 0) - (cells[0]?.bucket ?? 0) + 1) / BUCKETS;
  // Each node may log a line once for the same harmless reason.
  const repeats = rows.length - nodesOf(run, rows).length;
  return repeats * -Math.log(share) > limitFor(run.kinds.length);
}
