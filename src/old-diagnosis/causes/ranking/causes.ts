import { overlap } from '../../../common/interval.ts';
import {
  AFTERMATH_MS,
  LONG_TIMEOUT_MS,
  QUIET_GAP_MS,
  REACTION_MS,
  SETTLE_MS,
  TIMEOUT_MS,
} from '../../read/time-scales.ts';
import { dependsOn } from '../timeline/dependencies.ts';
import { LIKELY, type Scored } from './score.ts';

/** A cause may score this much lower than its effect. */
const SCORE_MARGIN = { likely: 0.3, ownSymptom: 0.12 };
/** A fault with this score explains a simultaneous symptom even if no line connects their nodes. */
const STRONG = 0.65;
/** A cause must last for this share of its effect. */
const COVERED_SHARE = 0.4;

/**
 * The cause of each candidate that has one. The catalog says which patterns can cause which; the candidates must also
 * be close in time and share nodes or a call path. The result has no cycles.
 */
export function linkCauses<T extends Scored>(selected: readonly T[]): Map<T, T> {
  const causes = new Map<T, T>();
  // The weakest first: of two that could cause each other and began together, the stronger stays a root cause.
  for (const effect of selected.toReversed()) {
    const cause = selected.find(
      (other) =>
        canCause(other, effect) &&
        rootOf(other, causes) !== effect &&
        !(precedes(effect, other) && canCause(effect, other)),
    );
    if (cause) causes.set(effect, cause);
  }
  return causes;
}

/** The root cause of an item, or the item itself if it has no cause. */
export function rootOf<T>(one: T, causes: ReadonlyMap<T, T>): T {
  const cause = causes.get(one);
  return cause === undefined ? one : rootOf(cause, causes);
}

/** Whether `a` began clearly before `b`. A crash counts as later than another fault of its node in the same moment. */
function precedes(a: Scored, b: Scored): boolean {
  const leadMs = b.candidate.interval.startMs - a.candidate.interval.startMs;
  if (b.pattern.id === 'node-crash' && sharesCulprit(a, b) && !isSymptom(a)) return leadMs >= 0;
  return a.isTimed && leadMs > REACTION_MS;
}

function canCause(cause: Scored, effect: Scored): boolean {
  if (cause.isChronic !== effect.isChronic || effect.pattern.role === 'independent') return false;
  if (cause.candidate.caveats?.nonspecific && !effect.candidate.caveats?.nonspecific) return false;
  if (!isKnownEffect(cause, effect) || !isStrongEnough(cause, effect)) return false;
  if (effect.isTimed && cause.isTimed && !fitsInTime(cause, effect)) return false;
  return isConnected(cause, effect) || isSideEffect(cause, effect);
}

/**
 * Whether a cause scores high enough for its effect. A likely cause may score clearly lower; an unlikely one only
 * slightly lower, and only for a symptom on its own node.
 */
function isStrongEnough(cause: Scored, effect: Scored): boolean {
  const isOwnSymptom = isSymptom(effect) && !isSymptom(cause) && sharesCulprit(cause, effect);
  const margin = cause.score >= LIKELY ? SCORE_MARGIN.likely : isOwnSymptom ? SCORE_MARGIN.ownSymptom : 0;
  return cause.score >= effect.score - margin;
}

/** Whether the catalog lists the effect: directly, or through one other pattern if the cause scores higher. */
function isKnownEffect(cause: Scored, effect: Scored): boolean {
  const [from, to] = [cause.pattern, effect.pattern];
  if (from.causes.includes(to.id)) return true;
  if (from === to || from.role === 'symptom' || to.causes.includes(from.id)) return false;
  if (effect.candidate.caveats?.nonspecific) return true;
  if (to.role === 'local' || (to.role !== 'symptom' && cause.score < effect.score)) return false;
  return from.causes.some((id) => {
    const between = cause.timeline.catalog.patterns.get(id);
    return between?.role !== 'local' && between?.causes.includes(to.id);
  });
}

function isSymptom({ pattern, candidate }: Scored): boolean {
  return pattern.role === 'symptom' || candidate.caveats?.nonspecific === true;
}

function fitsInTime(cause: Scored, effect: Scored): boolean {
  const [from, to] = [cause.candidate.interval, effect.candidate.interval];
  // Peers often log the effects of a fault before the node itself names it.
  if (to.startMs < from.startMs - SETTLE_MS) return false;
  const delayMs = longestDelayMs(cause, effect);
  const causeEndMs = from.endMs ?? Infinity;
  if (to.startMs > causeEndMs) return to.startMs <= causeEndMs + delayMs;
  // A crash is an event: its downtime need not end with its cause.
  if (effect.pattern.id === 'node-crash' || to.endMs === undefined) return true;
  const sharedMs = Math.min(causeEndMs + TIMEOUT_MS, to.endMs) - Math.max(from.startMs, to.startMs);
  return sharedMs >= (to.endMs - to.startMs) * COVERED_SHARE;
}

/** How long after its end a fault can have an effect: longest on its own node, where damage lingers. */
function longestDelayMs(cause: Scored, effect: Scored): number {
  if (sharesCulprit(cause, effect)) return cause.pattern.role === 'local' ? AFTERMATH_MS : QUIET_GAP_MS;
  return isSymptom(effect) ? QUIET_GAP_MS : TIMEOUT_MS;
}

/** Whether the fault can reach the nodes of the effect. */
function isConnected(cause: Scored, effect: Scored): boolean {
  if (sharesCulprit(cause, effect)) return true;
  if (effect.pattern.role === 'local') return false;
  if (callsInto(effect, cause)) return true;
  // What a caller shows does not explain a problem of its callee.
  if (cause.pattern.role === 'symptom') return false;
  return (
    cause.candidate.culprits.some((node) => effect.nodes.includes(node)) ||
    effect.candidate.culprits.some((node) => cause.nodes.includes(node))
  );
}

/** Whether a symptom starts with a strong fault. That links them without a call path, which logs often do not show. */
function isSideEffect(cause: Scored, effect: Scored): boolean {
  const [from, to] = [cause.candidate.interval, effect.candidate.interval];
  const delayMs = to.startMs - from.startMs;
  return (
    isSymptom(effect) &&
    cause.pattern.role !== 'symptom' &&
    cause.score >= STRONG &&
    delayMs >= -REACTION_MS &&
    delayMs <= LONG_TIMEOUT_MS &&
    overlap(from, to, REACTION_MS)
  );
}

function sharesCulprit(a: Scored, b: Scored): boolean {
  return a.candidate.culprits.some((node) => b.candidate.culprits.includes(node));
}

/** Whether every culprit of one candidate calls a culprit of another. */
function callsInto({ candidate: callers, timeline }: Scored, { candidate: callees }: Scored): boolean {
  return (
    callers.culprits.length > 0 &&
    callers.culprits.every((caller) =>
      callees.culprits.some((callee) => dependsOn(timeline.dependencies, caller, callee)),
    )
  );
}
