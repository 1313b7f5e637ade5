import { AWAY, type Hypothesis } from '../hypothesis.ts';
import { DAMAGE } from './brings-about.ts';
import { CLEARLY_MS } from './is-sure-enough.ts';

/** A cause may be noticed a little later than what it brings about: peers time out before a gap is known to be one. */
const LATER_MS = 15_000;
/** Who refuses a login says so at once: what began so much earlier has another cause. */
const SAID_AT_ONCE = new Set(['tls-auth-failure', 'dns-failure']);
/** What a cause brings about begins while it lasts or soon after. */
const AFTER_MS = 20_000;
/** These are last told well before they have done their harm. */
const LINGERING = new Set(['memory-exhaustion', 'disk-full', 'disk-failure', DAMAGE, 'tls-auth-failure']);
const LINGERS_MS = 45_000;
/** Another node that stops once a trouble is over has a reason of its own. */
const STOPS = new Set([
  'node-crash',
  'crash-loop',
  'process-pause',
  'network-partition',
  'membership-flapping',
]);
const HARMLESS = new Set([...AWAY, 'asymmetric-partition', 'membership-flapping']);
const RECOVERY_MS = 10_000;
const COVERED_SHARE = 0.4;
export const DEATHS = new Set(['node-crash', 'crash-loop']);
const SURE_DEATH = 0.8;
const BORNE_MS = 60_000;

/** Whether an effect begins while its cause lasts, or soon after, and is covered by it. */
export function isNear(cause: Hypothesis, effect: Hypothesis): boolean {
  const laterMs = SAID_AT_ONCE.has(cause.pattern) ? CLEARLY_MS : LATER_MS;
  const isElsewhere = !effect.culprits.some((node) => cause.culprits.includes(node));
  if (isElsewhere && isLateDeath(cause, effect)) return false;
  // Last words without a time stand at the record before them, however long before the death that was.
  const isOfLastWords = !isElsewhere && cause.proofs[0]?.timeMs === undefined;
  const earliestMs = isOfLastWords ? (effect.onset?.earliestMs ?? effect.startMs) : effect.startMs;
  return (
    cause.startMs <= effect.startMs + laterMs &&
    earliestMs <= (cause.endMs ?? Number.POSITIVE_INFINITY) + afterMs(cause, effect, isElsewhere) &&
    covers(cause, effect)
  );
}

/** How long after the end of a cause an effect of it may begin. */
function afterMs(cause: Hypothesis, { pattern }: Hypothesis, isElsewhere: boolean): number {
  // A cut or a pause leaves no damage: a node that stops well after it has a reason of its own too.
  if ((isElsewhere || HARMLESS.has(cause.pattern)) && STOPS.has(pattern)) return RECOVERY_MS;
  return LINGERING.has(cause.pattern) ? LINGERS_MS : AFTER_MS;
}

/** Whether a process surely dies only after it has long borne a trouble: that is not why, unless its last words say so. */
function isLateDeath(cause: Hypothesis, { pattern, strength, startMs }: Hypothesis): boolean {
  return DEATHS.has(pattern) && strength >= SURE_DEATH && startMs > cause.startMs + BORNE_MS;
}

/** Whether a cause, with some time to recover, lasts for a good part of its effect. A death takes no time. */
export function covers(cause: Hypothesis, effect: Hypothesis): boolean {
  const causeEndMs = (cause.endMs ?? Number.POSITIVE_INFINITY) + RECOVERY_MS;
  const effectEndMs = effect.pattern === 'node-crash' ? effect.startMs : (effect.endMs ?? effect.startMs);
  const lengthMs = effectEndMs - effect.startMs;
  if (lengthMs <= 0) return true;
  const sharedMs = Math.min(causeEndMs, effectEndMs) - Math.max(cause.startMs, effect.startMs);
  return sharedMs / lengthMs >= COVERED_SHARE || effect.startMs > causeEndMs - RECOVERY_MS;
}
