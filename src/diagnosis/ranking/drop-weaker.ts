import { AWAY, CONNECT_TIMEOUT_MS, type Hypothesis, overlap } from '../hypothesis.ts';
import { areOfOneMachine } from './of-one-machine.ts';

/** One pattern on one culprit at one time is one hypothesis; what a wider one tells the whole of is left out. */
export function dropWeaker(hypotheses: readonly Hypothesis[]): Hypothesis[] {
  const kept: Hypothesis[] = [];
  const told = hypotheses.flatMap((by) => (by.absorbs ?? []).map((other) => ({ by, other })));
  const isTold = (hypothesis: Hypothesis): boolean =>
    told.some(
      ({ by, other }) =>
        by !== hypothesis &&
        other.pattern === hypothesis.pattern &&
        Math.abs(other.startMs - hypothesis.startMs) < 1_000 &&
        hypothesis.culprits.every((node) => other.culprits.includes(node)),
    );
  // What is older than the logs gives way to the same thing that begins in them.
  const weightOf = ({ strength, isOld }: Hypothesis): number => strength - (isOld ? 1 : 0);
  const isNamed = ({ culprits }: Hypothesis): number => Math.min(1, culprits.length);
  for (const hypothesis of hypotheses.toSorted(
    (a, b) => weightOf(b) - weightOf(a) || isNamed(b) - isNamed(a),
  )) {
    const same = kept.some(
      (other) =>
        other.pattern === hypothesis.pattern &&
        other.culprits.some((node) => hypothesis.culprits.includes(node)) &&
        overlap(other, hypothesis, 5_000),
    );
    const isGuise = kept.some(
      (other) =>
        isSameAbsence(other, hypothesis) ||
        (hypothesis.undecided && isOtherAbsence(other, hypothesis)) ||
        isShutOut(other, hypothesis) ||
        namesWhom(other, hypothesis),
    );
    const wentAlong = hypotheses.some((other) => other.lostMachine && isOtherAbsence(other, hypothesis));
    if (!same && !isGuise && !wentAlong && isWorthTelling(hypothesis, kept) && !isTold(hypothesis))
      kept.push(hypothesis);
  }
  return kept;
}

const LEAST = 0.3;
const LEAST_IF_ALONE = 0.24;

/** Quiet software misses a node once or twice and says no more. Where that one is silent too, it is a lead, for want of any other. */
function isWorthTelling({ undecided, strength }: Hypothesis, kept: readonly Hypothesis[]): boolean {
  return strength >= (kept.length === 0 && undecided ? LEAST_IF_ALONE : LEAST);
}

/** Whether a node was away once, and the weaker of two explanations tells of a part of that time. */
function isSameAbsence(stronger: Hypothesis, weaker: Hypothesis): boolean {
  return (
    stronger.pattern !== weaker.pattern &&
    (AWAY.has(stronger.pattern) ||
      (stronger.pattern === 'asymmetric-partition' && weaker.undecided === true)) &&
    AWAY.has(weaker.pattern) &&
    weaker.culprits.length > 0 &&
    weaker.culprits.every((node) => stronger.culprits.includes(node)) &&
    (weaker.startMs >= stronger.startMs || isBeforeItNoticed(stronger, weaker)) &&
    (weaker.endMs ?? Number.POSITIVE_INFINITY) <= (stronger.endMs ?? Number.POSITIVE_INFINITY) + NOTICED_MS
  );
}

/** One that is cut off is silent until its timers run out, while the others miss it already. */
function isBeforeItNoticed(cut: Hypothesis, silence: Hypothesis): boolean {
  return (
    cut.pattern !== 'process-pause' &&
    silence.startMs >= cut.startMs - CONNECT_TIMEOUT_MS &&
    overlap(cut, silence, NOTICED_MS)
  );
}

/** Whether two servers of one machine are told to have been away at one time in different ways. */
function isOtherAbsence(one: Hypothesis, other: Hypothesis): boolean {
  return (
    one.pattern !== other.pattern &&
    AWAY.has(one.pattern) &&
    AWAY.has(other.pattern) &&
    areOfOneMachine(one, other)
  );
}

/** Whether the stronger names a culprit for the time in which the weaker only says that somebody failed. */
function namesWhom(stronger: Hypothesis, weaker: Hypothesis): boolean {
  return (
    (weaker.unspecific === true || weaker.pattern === stronger.pattern) &&
    weaker.culprits.length === 0 &&
    stronger.culprits.length > 0 &&
    overlap(stronger, weaker, 0)
  );
}

/** What keeps a node from its peers as a cut link would. */
export const SHUTS_OUT = new Set([
  'cluster-id-mismatch',
  'connection-exhaustion',
  'duplicate-node-id',
  'tls-auth-failure',
  'membership-flapping',
  'asymmetric-partition',
]);
const NOTICED_MS = 3_000;

const CLEARLY_SURER = 0.15;

/** One that is cut off finds no names either: only failed lookups that are clearly surer than the cut stand for it. */
function findsNoNames(stronger: Hypothesis, weaker: Hypothesis): boolean {
  return stronger.pattern === 'dns-failure' && stronger.strength >= weaker.strength + CLEARLY_SURER;
}

/** Whether a node seems cut off just while something else is known to keep it from the others. */
function isShutOut(stronger: Hypothesis, weaker: Hypothesis): boolean {
  return (
    (SHUTS_OUT.has(stronger.pattern) || findsNoNames(stronger, weaker)) &&
    weaker.pattern === 'network-partition' &&
    weaker.culprits.every((node) => stronger.culprits.includes(node)) &&
    weaker.startMs >= stronger.startMs - NOTICED_MS &&
    overlap(stronger, weaker, NOTICED_MS)
  );
}
