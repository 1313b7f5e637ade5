/**
 * The rule for logged complaints (warnings, errors and lines worded as failures). It decides which episodes,
 * the groups of complaints from `changes/episodes.ts`, are serious enough to be an incident without any other
 * fact, and gives them a harm for `judge.ts`. `incident.ts` also uses `isSerious`.
 */

import { loadCatalog } from '#catalog/patterns/load-catalog';
import { limitFor } from '#common/statistics/change-test';
import { BUCKETS } from '../../changes/axis.ts';
import type { ChangeContext } from '../../changes/behavior.ts';
import { MIN_HISTORY } from '../../changes/behavior.ts';
import type { Change } from '../../changes/change.ts';
import { firstRow, isError, isFailure } from '../../changes/change.ts';
import type { Observed } from '../../observed.ts';
import { WARNING } from '../../run/error-score.ts';
import { isAboutPeer } from '../../run/form-signals.ts';
import { recordsOf } from '../../run/omitted.ts';
import type { Run } from '../../run/run.ts';
import { nodesOf } from '../../run/run.ts';
import type { Problem } from '../problem.ts';
import { problemOf } from '../problem.ts';
import { aboutRows } from './from-rows.ts';

/** A known problem that is slight in a single record, such as a lost connection, counts from 5 records on. */
const MIN_REPEATS = 5;
/**
 * The harm that an episode approaches as its weight grows: if it has errors, only warnings, or was always
 * there.
 */
const HARM = { errors: 0.6, warnings: 0.24, steady: 0.18 };
/**
 * The weight at which an episode has half of its maximum harm. One record with an error score of 3 weighs 9,
 * so it has a harm of 0.3, and outranks any number of errors that were always there (below 0.18).
 */
const HALF_HARM_WEIGHT = 9;
/**
 * A new leading error with 100 records or more adds 0.25, which alone outranks errors that were always there.
 */
const FLOOD = { records: 100, harm: 0.25 };

export function episodeProblems(observed: Observed): Problem[] {
  const { run, episodes, cluster } = observed;
  const serious = episodes.filter(({ changes }) => changes.some((change) => isSerious(observed, change)));
  return serious.map((episode) => {
    const { changes, lead, period, weight } = episode;
    const isSteady = changes.every(({ behavior }) => behavior === 'failing');
    const isFlood = !isSteady && isError(lead) && recordsOf(run, lead.rows) >= FLOOD.records;
    // Errors that ended while the cluster was starting rule out an all-clear, but get the lowest maximum
    // harm, so that later trouble comes first.
    const isEarly = period !== undefined && period.endMs <= (cluster.settledMs ?? -Infinity);
    const maxHarm = HARM[isSteady || isEarly ? 'steady' : changes.some(isError) ? 'errors' : 'warnings'];
    const harm = (maxHarm * weight) / (weight + HALF_HARM_WEIGHT) + (isFlood ? FLOOD.harm : 0);
    return problemOf({ type: 'episode', episode, ...aboutRows(run, lead.rows), period }, { harm, isSteady });
  });
}

/** Whether a complaint that is not background makes an incident by itself. */
export function isSerious(context: ChangeContext, change: Change): boolean {
  const { run } = context;
  const { log, rows, period } = change;
  if (isFailure(change) || log.isFailedWork) return true;
  const isRepeated = rows.length >= MIN_REPEATS;
  if (log.errorScore < WARNING) return isRepeated && statesOwnProblem(run, change);
  // Without times or a past, a warning cannot be shown to be ordinary.
  if (!run.isTimed || run.rows.length < MIN_HISTORY) return true;
  // A few lost connections or rejected requests are part of any system. The facts say whether they were more.
  const isTransient = log.kind.status !== undefined || run.signals.of(firstRow(change)).some(isAboutPeer);
  return (
    (log.isKnownProblem && (isRepeated || !isTransient)) || (period !== undefined && isBurst(context, change))
  );
}

function statesOwnProblem(run: Run, change: Change): boolean {
  return run.signals.of(firstRow(change)).some((signal) => {
    const entry = loadCatalog().signals.get(signal);
    return entry?.tone === 'bad' && entry.about === 'self';
  });
}

/**
 * Whether the records of a change lie closer together than chance explains, given the number of kinds. Among
 * 100 kinds, 4 records of one node in one bucket of the axis are a burst, and 3 are not.
 */
function isBurst({ run, axis }: ChangeContext, { rows, log }: Change): boolean {
  const cells = axis.cellsOf(rows, run.omitted.of(log));
  const share = ((cells.at(-1)?.bucket ?? 0) - (cells[0]?.bucket ?? 0) + 1) / BUCKETS;
  // Each node may log a line once for the same harmless reason, so the first record of each node does not
  // count.
  const repeats = rows.length - nodesOf(run, rows).length;
  return repeats * -Math.log(share) > limitFor(run.kinds.length);
}
