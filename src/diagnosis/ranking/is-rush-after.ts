import { AWAY, type Hypothesis } from '../hypothesis.ts';
import { SYMPTOMS } from './brings-about.ts';

/** Faults before which work piles up. */
const DAMS = new Set([...AWAY, 'asymmetric-partition', 'latency-spike', 'node-crash']);
/** What too much work at once does to the node that gets it. */
const CROWDING = new Set([
  'concurrent-update-conflict',
  'connection-exhaustion',
  'distributed-deadlock',
  'retry-storm',
]);
/** A weaker fault would hide what is hung on it. */
const LIKELY = 0.55;
const PILES_UP_MS = 10_000;
/** A fault's end is known no better. */
const NEAR_MS = 3_000;

/** Whether trouble begins just as a fault ends that held work back: all that waited comes at once, and may be the louder. */
export function isRushAfter(fault: Hypothesis, effect: Hypothesis): boolean {
  const { pattern, strength, background, startMs, endMs, culprits, nodes } = fault;
  if (!DAMS.has(pattern) || strength < LIKELY || background || effect.standsAlone) return false;
  if (endMs === undefined || endMs - startMs < PILES_UP_MS || Math.abs(effect.startMs - endMs) > NEAR_MS)
    return false;
  return CROWDING.has(effect.pattern)
    ? effect.culprits.some((node) => culprits.includes(node))
    : SYMPTOMS.has(effect.pattern) && effect.nodes.some((node) => nodes.includes(node));
}
