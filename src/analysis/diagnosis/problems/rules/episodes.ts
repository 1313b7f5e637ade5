/** The episodes of complaints that make an incident by themselves. */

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

/** From this many records on, a known problem counts even if each of them alone is slight. */
const MIN_REPEATS = 5;
/** The harm of an episode nears this as its weight grows. It is half of it at the weight of one plain error, which so leads over any number of failures that were always there. */
const HARM = { errors: 0.6, warnings: 0.24, steady: 0.18 };
const ONE_ERROR = 9;
/** So many records of a new error add this much harm, which puts them before any failure that was always there. */
const FLOOD = { records: 100, harm: 0.25 };

export function episodeProblems(observed: Observed): Problem[] {
  const { run, episodes, cluster } = observed;
  const serious = episodes.filter(({ changes }) => changes.some((change) => isSerious(observed, change)));
  return serious.map((episode) => {
    const { changes, lead, period, weight } = episode;
    const isSteady = changes.every(({ behavior }) => behavior === 'failing');
    const isFlood = !isSteady && isError(lead) && recordsOf(run, lead.rows) >= FLOOD.records;
    // Errors that ended with the start of the cluster rule out an all-clear, but whatever comes later leads.
    const isEarly = period !== undefined && period.endMs <= (cluster.settledMs ?? -Infinity);
    const most = HARM[isSteady || isEarly ? 'steady' : changes.some(isError) ? 'errors' : 'warnings'];
    const harm = (most * weight) / (weight + ONE_ERROR) + (isFlood ? FLOOD.harm : 0);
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
  const isBlip = log.kind.status !== undefined || run.signals.of(firstRow(change)).some(isAboutPeer);
  return (
    (log.isKnownProblem && (isRepeated || !isBlip)) || (period !== undefined && isBurst(context, change))
  );
}

function statesOwnProblem(run: Run, change: Change): boolean {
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
