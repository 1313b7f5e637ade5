import type { ClusterModel, Hypothesis } from '../hypothesis.ts';

/** What a restart does to messages and copies for a moment, and what mends itself. */
const PASSING = new Set(['message-delay', 'message-duplication', 'message-reordering', 'replication-lag']);
const BRIEF_MS = 5_000;
/** A process closes its connections before it says goodbye. */
const BEFORE_MS = 2_000;

/** A hypothesis as nothing to act upon, where it is a moment's trouble of a node that is restarted, or hands over the lead, as planned. */
export function ofPlannedStop({ isExcused, handovers }: ClusterModel, hypothesis: Hypothesis): Hypothesis {
  const { pattern, culprits, startMs, endMs = Number.POSITIVE_INFINITY, summary } = hypothesis;
  if (hypothesis.standsAlone || !PASSING.has(pattern) || endMs - startMs > BRIEF_MS) return hypothesis;
  const away = culprits.find((node) => isExcused(node, startMs) || isExcused(node, startMs + BEFORE_MS));
  const isHandedOver = handovers.some(({ fromMs, toMs }) => startMs >= fromMs - BEFORE_MS && endMs <= toMs);
  if (away === undefined && !isHandedOver) return hypothesis;
  return {
    ...hypothesis,
    background: true,
    summary: `${summary} ${away ? `${away.name} was being started or stopped` : 'The lead was being handed over'} then.`,
  };
}
