/** Words who led when, and the times with no leader or with two. */

import { lengthOf, type Period } from '../../../common/interval.ts';
import type { Run } from '../../run/run.ts';
import type { Statement } from '../../run/statement.ts';
import { type Rows, rowsWithin } from '../../run/time-order.ts';
import type { Phases } from './phases.ts';
import type { Reign } from './reigns.ts';

const HARM = { two: 0.6, none: 0.6, churn: 0.4, late: 0.4 };
/** Longer than an election with its timeouts. */
const LATE_MS = 15_000;
/** An election takes less, and so does the news of one. */
const MIN_MS = 5_000;
/** This many unplanned elections within `CHURN.ms` are a failure by themselves. */
const CHURN = { elections: 3, ms: 300_000 };
const REIGNS_SHOWN = 4;

/** @param isTroubled whether something failed, so that it is worth saying that a leader stayed */
export function describeReigns(
  run: Run,
  reigns: readonly Reign[],
  phases: Phases,
  isTroubled: boolean,
): Statement[] {
  const changes = reigns.slice(1).filter(({ row }) => phases.phaseOf(row) !== 'start-up');
  const searches = run.signals.rowsWith('election-started', 'leader-lost', 'quorum-lost');
  const odd = reigns.flatMap((reign, i) => {
    const next = reigns[i + 1];
    return (
      (next && describeOverlap(run, reign, next)) ??
      describeVacancy(run, reign, next, searches, phases) ??
      (next && describeLateChange(run, reign, next, phases)) ??
      []
    );
  });
  const isWorthTelling = changes.length > 0 || odd.length > 0 || isTroubled;
  const worst = odd.sort((a, b) => (b.period ? lengthOf(b.period) : 0) - (a.period ? lengthOf(a.period) : 0));
  return isWorthTelling ? [describeSuccession(run, reigns, phases), ...worst] : [];
}

function describeSuccession(run: Run, reigns: readonly Reign[], { phaseOf }: Phases): Statement {
  const clock = run.clock;
  const items = reigns.map(({ leader, term, startMs }) => {
    const since = startMs === undefined ? '' : ` from ${clock.at(startMs)}`;
    return `${leader}${term === undefined ? '' : ` (term ${term})`}${since}`;
  });
  const omitted = items.length - REIGNS_SHOWN;
  if (omitted > 1) items.splice(REIGNS_SHOWN - 1, omitted, `${omitted} more`);
  const times = reigns.slice(1).flatMap(({ row, startMs }) => (phaseOf(row) === undefined && startMs) || []);
  const isChurn = times.some(
    (timeMs, i) => (times[i + CHURN.elections - 1] ?? Infinity) - timeMs <= CHURN.ms,
  );
  const period = times.length > 0 ? { startMs: times[0] ?? 0, endMs: times.at(-1) ?? 0 } : undefined;
  const sentence = period && `A leader was elected ${times.length} times ${clock.during(period)}`;
  return {
    topic: 'leaders',
    text: items.join(', then '),
    place: run.placeOf((reigns[1] ?? reigns[0])?.row ?? 0),
    period,
    nodes: [...new Set(reigns.map(({ leader }) => leader))],
    failure: isChurn && sentence ? { sentence, harm: HARM.churn } : undefined,
  };
}

/** Only a leader that says so after its successor began is known to have acted as one. */
function describeOverlap(
  run: Run,
  reign: Reign,
  { leader, startMs = Infinity, endMs = Infinity, claimMs, row }: Reign,
): Statement | undefined {
  const period = { startMs, endMs: Math.min(endMs, reign.claimMs ?? -Infinity) };
  if (leader === reign.leader || claimMs === undefined || lengthOf(period) < MIN_MS) return undefined;
  const text = `${reign.leader} and ${leader} both claimed to lead ${run.clock.during(period)}`;
  const failure = { sentence: text, harm: HARM.two };
  return { topic: 'leaders', text, place: run.placeOf(row), period, nodes: [reign.leader, leader], failure };
}

/** A leader that steps down long before or long after its successor begins, while it goes on logging. */
function describeLateChange(
  run: Run,
  { leader, endMs }: Reign,
  next: Reign,
  { phaseOf }: Phases,
): Statement | undefined {
  const { startMs } = next;
  if (
    endMs === undefined ||
    startMs === undefined ||
    leader === next.leader ||
    phaseOf(next.row) !== undefined
  )
    return undefined;
  const period = { startMs: Math.min(startMs, endMs), endMs: Math.max(startMs, endMs) };
  const middle = { startMs: period.startMs + MIN_MS, endMs: period.endMs - MIN_MS };
  const rows = run.nodes.find(({ name }) => name === leader)?.rows;
  if (lengthOf(period) < LATE_MS || !rows || rowsWithin(run.table, rows, middle).length === 0)
    return undefined;
  const text =
    endMs < startMs
      ? `No node logged that it leads between ${leader} stepping down at ${run.clock.at(endMs)} and ${next.leader} at ${run.clock.at(startMs)}`
      : `${next.leader} led from ${run.clock.at(startMs)}, but ${leader} stepped down only at ${run.clock.at(endMs)}`;
  const failure = { sentence: text, harm: HARM.late };
  return {
    topic: 'leaders',
    text,
    place: run.placeOf(next.row),
    period,
    nodes: [leader, next.leader],
    failure,
  };
}

/** @param searches the records in which a node says that it has no leader. Without them, a successor may just have no log. */
function describeVacancy(
  run: Run,
  reign: Reign,
  next: Reign | undefined,
  searches: Rows,
  { phaseOf }: Phases,
): Statement | undefined {
  const { map } = run.loaded.inputs;
  const period: Period = { startMs: reign.endMs ?? Infinity, endMs: next?.startMs ?? run.period?.endMs ?? 0 };
  if (lengthOf(period) < MIN_MS || (next === undefined && !run.isWhole)) return undefined;
  const row = rowsWithin(run.table, searches, { ...period, startMs: period.startMs + MIN_MS / 2 }).find(
    (search) =>
      phaseOf(search) === undefined &&
      map.serviceOf(run.nodeOf(search).name ?? '') === map.serviceOf(reign.leader),
  );
  if (row === undefined) return undefined;
  const clock = run.clock;
  const until = next ? `to ${clock.at(period.endMs)}` : 'until the end of the logs';
  const text = `No leader followed ${reign.leader} from ${clock.at(period.startMs)} ${until}`;
  return {
    topic: 'leaders',
    text,
    place: run.placeOf(row),
    period,
    nodes: [reign.leader],
    failure: { sentence: text, harm: HARM.none },
  };
}
