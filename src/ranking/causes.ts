import {
  AFTERMATH_MS,
  LONG_TIMEOUT_MS,
  overlap,
  QUIET_GAP_MS,
  REACTION_MS,
  SETTLE_MS,
  TIMEOUT_MS,
} from '../evidence/time.ts';
import { dependsOn } from '../timeline/dependencies.ts';
import { LIKELY, type Scored } from './score.ts';

/** A cause may score this much lower than its effect. */
const SCORE_MARGIN = 0.3;
/** A fault with this score explains a simultaneous symptom even if no line connects their nodes. */
const STRONG = 0.65;
/** A cause must last for this share of its effect. */
const COVERED_SHARE = 0.4;

/**
 * The cause of each candidate that has one. The catalog says which patterns can cause which; the candidates must also be
 * close in time and share nodes or a call path. The result has no cycles.
 */
export function linkCauses<T extends Scored>(selected: readonly T[]): Map<T, T> {
  const causes = new Map<T, T>();
  // The weakest first: of two that could cause each other and began together, the stronger stays a root cause.
  for (const effect of selected.toReversed()) {
    const cause = selected.find(
      (other) =>
        rootOf(other, causes) !== effect &&
        canCause(other, effect) &&
        !(precedes(effect, other) && canCause(effect, other)),
    );
    if (cause) causes.set(effect, cause);
  }
  return causes;
}

/** The start of a chain of causes. */
export function rootOf<T>(one: T, causes: ReadonlyMap<T, T>): T {
  const cause = causes.get(one);
  return cause === undefined ? one : rootOf(cause, causes);
}

function precedes(a: Scored, b: Scored): boolean {
  return a.isTimed && a.candidate.interval.startMs < b.candidate.interval.startMs - REACTION_MS;
}

function canCause(cause: Scored, effect: Scored): boolean {
  if (cause.isChronic !== effect.isChronic || effect.pattern.role === 'independent') return false;
  if (cause.candidate.caveats?.nonspecific && !effect.candidate.caveats?.nonspecific) return false;
  if (cause.score < effect.score && cause.score < Math.max(LIKELY, effect.score - SCORE_MARGIN)) return false;
  if (!isKnownEffect(cause, effect) || (effect.isTimed && cause.isTimed && !fitsInTime(cause, effect)))
    return false;
  return isConnected(cause, effect) || isSideEffect(cause, effect);
}

/** Whether the catalog lists the effect, directly or through one other pattern. */
function isKnownEffect(
  { pattern: cause, timeline }: Scored,
  { pattern: effect, candidate }: Scored,
): boolean {
  if (cause.causes.includes(effect.id)) return true;
  if (cause === effect) return false;
  if (candidate.caveats?.nonspecific) return true;
  if (cause.role === 'symptom' || effect.causes.includes(cause.id) || effect.role === 'local') return false;
  return cause.causes.some((id) => {
    const between = timeline.catalogue.patterns.get(id);
    return between?.role !== 'local' && between?.causes.includes(effect.id);
  });
}

function fitsInTime(cause: Scored, effect: Scored): boolean {
  const [from, to] = [cause.candidate.interval, effect.candidate.interval];
  // Peers often log the effects of a fault before the node itself names it.
  if (to.startMs < from.startMs - SETTLE_MS) return false;
  const delayMs =
    cause.pattern.role === 'local' && sharesCulprit(cause, effect) ? AFTERMATH_MS : QUIET_GAP_MS;
  const causeEndMs = from.endMs ?? Infinity;
  if (to.startMs > causeEndMs) return to.startMs <= causeEndMs + delayMs;
  // A crash is an event: its downtime need not end with its cause.
  if (effect.pattern.id === 'node-crash' || to.endMs === undefined) return true;
  const sharedMs = Math.min(causeEndMs + TIMEOUT_MS, to.endMs) - Math.max(from.startMs, to.startMs);
  return sharedMs >= (to.endMs - to.startMs) * COVERED_SHARE;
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

/** Logs rarely show every dependency, and one fault is likelier than two: a symptom that starts with a fault belongs to it. */
function isSideEffect(cause: Scored, effect: Scored): boolean {
  const [from, to] = [cause.candidate.interval, effect.candidate.interval];
  const delayMs = to.startMs - from.startMs;
  return (
    (effect.pattern.role === 'symptom' || effect.candidate.caveats?.nonspecific === true) &&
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
