import type { ClusterModel, Hypothesis } from '../hypothesis.ts';
import { clock } from '../wording.ts';
import type { Reign } from './leadership.ts';

/** These tell of leaders themselves. */
const OF_LEADERS = new Set(['split-brain', 'leader-election-churn', 'quorum-loss', 'vote-manipulation']);
/** The first sign of a fault is often a timeout, and the election that it set off may come as much earlier. */
const ELECTED_BEFORE_MS = 3_000;
/** One who takes over later does so for another reason. */
const TAKEN_OVER_MS = 120_000;

/**
 * Adds to a fault whether it befell the one who led, and which of its fellows took the lead while it lasted: that tells a
 * lost member from a lost service. Only what a line states is told, with its place; not all that lead say so.
 */
export function withLead({ leadership, isForming }: ClusterModel, fault: Hypothesis): Hypothesis {
  if (OF_LEADERS.has(fault.pattern) || fault.background) return fault;
  const reigns = leadership.reigns.filter(
    ({ leader, seen }) =>
      fault.culprits.some(({ cluster: family }) => family === leader.cluster) && !seen[0]?.untimed,
  );
  const fromMs = fault.startMs - ELECTED_BEFORE_MS;
  const toMs = Math.min(fault.endMs ?? Number.POSITIVE_INFINITY, fault.startMs + TAKEN_OVER_MS);
  const before =
    reigns.findLast(({ startMs }) => startMs < fromMs) ??
    reigns.find(({ isIncumbent, startMs }) => isIncumbent && startMs <= toMs);
  if (before !== undefined && !fault.culprits.includes(before.leader)) return fault;
  const next = reigns
    .filter(({ isIncumbent, startMs }) => !isIncumbent && startMs >= fromMs && startMs <= toMs)
    .find(({ leader, startMs }) => !fault.culprits.includes(leader) && !isForming(leader, startMs));
  const told = [
    ...(before ? [`${before.leader.name} was the leader (${placeOfClaim(before)})`] : []),
    ...(next ? [`${next.leader.name} became leader at ${clock(next.startMs)} (${placeOfClaim(next)})`] : []),
  ];
  return told.length === 0 ? fault : { ...fault, summary: `${fault.summary} ${told.join('; ')}.` };
}

/** Where the leader says so itself, else where another does. */
function placeOfClaim({ leader, seen }: Reign): string {
  const claim = seen.find(({ observer }) => observer === leader) ?? seen[0];
  return `${claim?.file}:${claim?.line}`;
}
