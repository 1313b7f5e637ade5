import type { Node } from '../../nodes/node-directory.ts';
import type { ClusterModel, Hypothesis } from '../hypothesis.ts';

/** What a restart does to messages and copies for a moment, and what mends itself. */
const PASSING = new Set(['message-delay', 'message-duplication', 'message-reordering', 'replication-lag']);
/** What it does to those who wait, for as long as it takes. */
const WAITING = new Set(['latency-spike', 'message-delay']);
const BRIEF_MS = 5_000;
/** A restart that keeps others waiting for longer is worth telling, planned or not. */
const RESTART_MS = 60_000;
/** A process closes its connections before it says goodbye. */
const BEFORE_MS = 2_000;

/** A hypothesis as nothing to act upon, where it is passing trouble while a node is restarted, or hands over the lead, as planned. */
export function ofPlannedStop(model: ClusterModel, hypothesis: Hypothesis): Hypothesis {
  const planned = hypothesis.standsAlone
    ? undefined
    : (momentOf(model, hypothesis) ?? waitOf(model, hypothesis));
  if (planned === undefined) return hypothesis;
  return { ...hypothesis, background: true, summary: `${hypothesis.summary} ${planned} at the time.` };
}

/** What was being done when a node had a moment's trouble. */
function momentOf({ isExcused, handovers }: ClusterModel, hypothesis: Hypothesis): string | undefined {
  const { pattern, culprits, startMs, endMs = Number.POSITIVE_INFINITY } = hypothesis;
  if (!PASSING.has(pattern) || endMs - startMs > BRIEF_MS) return undefined;
  const away = culprits.find((node) => isExcused(node, startMs) || isExcused(node, startMs + BEFORE_MS));
  if (away !== undefined) return `${away.name} was starting or stopping`;
  const isHandedOver = handovers.some(({ fromMs, toMs }) => startMs >= fromMs - BEFORE_MS && endMs <= toMs);
  return isHandedOver ? 'Leadership was being transferred' : undefined;
}

/** The restart, or the late start of the one waited for, that a wait begins and ends with. */
function waitOf({ isExcused, lives }: ClusterModel, hypothesis: Hypothesis): string | undefined {
  const { pattern, culprits, startMs, endMs = Number.POSITIVE_INFINITY } = hypothesis;
  if (!WAITING.has(pattern) || endMs - startMs > RESTART_MS) return undefined;
  const isAway = (node: Node): boolean =>
    (lives.get(node) ?? []).some(({ startMs: upMs, startBy }, i, own) => {
      const before = own[i - 1];
      if (startBy === undefined || upMs < startMs) return false;
      if (before === undefined) return culprits.includes(node);
      const stopMs = before.endBy?.timeMs ?? before.endMs;
      return before.ending === 'orderly' && stopMs <= endMs && isExcused(node, startMs + BEFORE_MS);
    });
  const away = [...lives.keys()].find((node) => isExcused(node, endMs) && isAway(node));
  return away && `${away.name} was starting or stopping`;
}
