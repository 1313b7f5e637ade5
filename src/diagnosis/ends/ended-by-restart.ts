import { type Hypothesis, isOver } from '../hypothesis.ts';
import type { Ranked } from '../ranking/rank.ts';
import { clock } from '../wording.ts';

/** Faults that a process lives with, and that are mended by starting it with another setting. */
const LIVED_WITH = new Set(['clock-skew', 'dns-failure', 'tls-auth-failure']);
/** What a process dies of, it dies of sooner. */
const LIVED_WITH_MS = 10_000;
/** The last complaints are of tries that began before the restart. */
const NEAR_MS = 5_000;

/** A restart without last words with which a fault of the same node ends is how it was mended, not what it led to. */
export function endedByRestart(one: Ranked): void {
  const { hypothesis: restart, causedBy: cause } = one;
  if (cause === undefined || !isCure(restart, cause.hypothesis)) return;
  const told = `It ended when ${restart.culprits[0]?.name} restarted at ${clock(restart.startMs)}.`;
  cause.hypothesis = { ...cause.hypothesis, summary: `${cause.hypothesis.summary} ${told}` };
  one.hypothesis = { ...restart, background: true };
  one.causedBy = undefined;
}

function isCure(restart: Hypothesis, fault: Hypothesis): boolean {
  return (
    restart.pattern === 'node-crash' &&
    restart.mayBeBenign === true &&
    LIVED_WITH.has(fault.pattern) &&
    restart.culprits.every((node) => fault.culprits.includes(node)) &&
    restart.startMs >= fault.startMs + LIVED_WITH_MS &&
    isOver(fault) &&
    Math.abs((fault.endMs ?? 0) - (restart.endMs ?? Number.POSITIVE_INFINITY)) <= NEAR_MS
  );
}
