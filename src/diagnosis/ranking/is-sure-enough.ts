import { AWAY, type Hypothesis } from '../hypothesis.ts';
import { SYMPTOMS } from './brings-about.ts';

/** A cause may be this much less certain than its effect. */
export const WEAKER_BY = 0.2;
const LEAST = 0.5;
const LIKELY = 0.6;
/** Nodes notice the same thing so much apart. */
export const CLEARLY_MS = 3_000;

/**
 * Whether one is sure enough to have the other hung on it. A node that is away is told of in few records, and those who try
 * it meanwhile write many: being louder does not make them the cause.
 */
export function isSureEnough(cause: Hypothesis, effect: Hypothesis): boolean {
  if (cause.strength >= Math.max(LEAST, effect.strength - WEAKER_BY)) return true;
  return (
    cause.strength >= LIKELY &&
    AWAY.has(cause.pattern) &&
    (isLouder(cause, effect) || isOfReturn(cause, effect))
  );
}

/** A member that comes back with a higher term unseats the leader (Ongaro 2014, 9.6). */
function isOfReturn({ endMs }: Hypothesis, { pattern, startMs }: Hypothesis): boolean {
  return (
    pattern === 'leader-election-churn' && endMs !== undefined && Math.abs(startMs - endMs) <= CLEARLY_MS
  );
}

function isLouder(cause: Hypothesis, effect: Hypothesis): boolean {
  return (
    (effect.pattern === 'retry-storm' || SYMPTOMS.has(effect.pattern)) &&
    effect.startMs >= cause.startMs + CLEARLY_MS &&
    effect.startMs <= (cause.endMs ?? Number.POSITIVE_INFINITY) &&
    effect.culprits.length > 0 &&
    effect.culprits.every((node) => cause.culprits.includes(node))
  );
}
