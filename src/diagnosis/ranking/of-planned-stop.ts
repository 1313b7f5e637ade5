import type { ClusterModel, Hypothesis } from '../hypothesis.ts';

/** What a restart does to messages and copies for a moment, and what mends itself. */
const PASSING = new Set(['message-delay', 'message-duplication', 'message-reordering', 'replication-lag']);
const BRIEF_MS = 5_000;
/** A process closes its connections before it says goodbye. */
const BEFORE_MS = 2_000;

/** A hypothesis as nothing to act upon, where it is a moment's trouble of a node that is restarted as planned. */
export function ofPlannedStop({ isExcused }: ClusterModel, hypothesis: Hypothesis): Hypothesis {
  const { pattern, culprits, startMs, endMs = Number.POSITIVE_INFINITY, summary } = hypothesis;
  if (!PASSING.has(pattern) || endMs - startMs > BRIEF_MS) return hypothesis;
  const away = culprits.find((node) => isExcused(node, startMs) || isExcused(node, startMs + BEFORE_MS));
  if (away === undefined) return hypothesis;
  return {
    ...hypothesis,
    background: true,
    summary: `${summary} ${away.name} was being started or stopped then.`,
  };
}
