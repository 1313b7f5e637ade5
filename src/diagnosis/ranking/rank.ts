import type { Catalogue } from '../../patterns/catalogue.ts';
import type { Dependencies } from '../dependencies.ts';
import { AWAY, type Hypothesis, overlap } from '../hypothesis.ts';
import { bringsAbout, DAMAGE, SYMPTOMS } from './brings-about.ts';
import { dropWeaker } from './drop-weaker.ts';
import { isDeathForWant } from './is-death-for-want.ts';
import { covers, isNear } from './is-near.ts';
import { isRushAfter } from './is-rush-after.ts';
import { CLEARLY_MS, isSureEnough, WEAKER_BY } from './is-sure-enough.ts';
import { isWaitFor } from './is-wait-for.ts';
import type { Traits } from './traits.ts';

/** A hypothesis in its place: a root cause, or the consequence of another. */
export interface Ranked {
  hypothesis: Hypothesis;
  causedBy: Ranked | undefined;
  /** 0..1; the strength of the hypothesis until it is weighed among the others. */
  confidence: number;
  /** How many failed about its time, by an access log. */
  failedRequests?: number;
  /** Set where its evidence does not justify an alarm. */
  mostSeverity?: 'medium' | 'low';
  /** What the confidence is made of; absent before it is weighed. */
  traits?: Traits;
}

/** What can bring about what: by kind, and by who depends on whom. */
interface Links {
  catalogue: Catalogue;
  dependencies: Dependencies;
}

const NO_DEPENDENCIES: Dependencies = { dependsOn: () => false };

/** It tells how failures climb from a node, and explains nothing that ails this node itself. */
const CLIMBING = 'cascading-failure';
/** What happens to several nodes in turn is not the doing of one of them, unless that comes and goes. */
const MANY_SIDED = new Set(['leader-election-churn', 'membership-flapping']);
/** What the turn of one of them looks like. */
const TURNS = new Set([...AWAY, 'membership-flapping']);

/**
 * Hangs consequences on their causes (parsimonious covering: Reggia and Peng 1990, here greedy): a hypothesis is a
 * consequence where the catalogue knows a stronger one near it in time and place to bring it about. In the order of
 * `inOrder`.
 */
export function rank(
  hypotheses: readonly Hypothesis[],
  catalogue: Catalogue,
  dependencies: Dependencies = NO_DEPENDENCIES,
): Ranked[] {
  const links: Links = { catalogue, dependencies };
  const kept = dropWeaker(hypotheses);
  const ranked: Ranked[] = kept.map((hypothesis) => ({
    hypothesis,
    causedBy: undefined,
    confidence: hypothesis.strength,
  }));
  for (const effect of ranked) effect.causedBy = causeOf(effect, ranked, links);
  breakCircles(ranked, links);
  const roots = ranked.filter(({ causedBy }) => causedBy === undefined);
  for (const effect of roots)
    effect.causedBy = roots.find(({ hypothesis }) =>
      [isInWakeOf, isRushAfter, isWaitFor].some((follows) =>
        follows(hypothesis, effect.hypothesis, catalogue),
      ),
    );
  return inOrder(ranked);
}

/** Root causes first, among them the surest and the one that explains most; what is nothing to act upon last. */
export function inOrder(ranked: readonly Ranked[]): Ranked[] {
  return [...ranked].sort(
    (a, b) => scoreOf(b, ranked) - scoreOf(a, ranked) || a.hypothesis.startMs - b.hypothesis.startMs,
  );
}

function causeOf(effect: Ranked, all: readonly Ranked[], links: Links): Ranked | undefined {
  let best: Ranked | undefined;
  for (const cause of all) {
    if (cause === effect || !canCause(cause.hypothesis, effect.hypothesis, links)) continue;
    if (isEarlier(effect.hypothesis, cause.hypothesis, links)) continue;
    if (!best || cause.hypothesis.strength > best.hypothesis.strength) best = cause;
  }
  return best;
}

/** Only a fault so sure is taken for the cause of what no line connects with it. */
const SURE = 0.65;
/** What it stirs up shows so soon. */
const WAKE_MS = 30_000;

/**
 * Whether a symptom without a cause comes and goes with a surer fault of the same system. Logs seldom tell all who wait
 * for whom, and two faults at one time are rarer than one.
 */
function isInWakeOf(fault: Hypothesis, effect: Hypothesis, catalogue: Catalogue): boolean {
  if (fault.background || SYMPTOMS.has(fault.pattern) || fault.unspecific) return false;
  // No slowness elsewhere ends a process.
  const isDeath = fault.pattern === 'node-crash' && !effect.unspecific;
  // What is in flight when a link breaks comes again when it heals.
  const isResent = AWAY.has(fault.pattern) && effect.pattern === 'message-duplication';
  const lead = isDeath || isResent ? WEAKER_BY : 0;
  if (fault.strength < SURE || fault.strength + lead <= effect.strength || !hasTime(effect)) return false;
  const afterMs = effect.startMs - fault.startMs;
  if (afterMs < -CLEARLY_MS || afterMs > WAKE_MS) return false;
  if (!overlap(fault, effect, CLEARLY_MS) || !covers(fault, effect)) return false;
  return (
    effect.unspecific ??
    (SYMPTOMS.has(effect.pattern) && bringsAbout(catalogue, fault.pattern, effect.pattern))
  );
}

/** Of two that could each bring about the other, the one that began clearly first is no effect of the later. */
function isEarlier(effect: Hypothesis, cause: Hypothesis, links: Links): boolean {
  return hasTime(effect) && effect.startMs < cause.startMs - CLEARLY_MS && canCause(effect, cause, links);
}

function canCause(cause: Hypothesis, effect: Hypothesis, { catalogue, dependencies }: Links): boolean {
  if (isDeathForWant(cause, effect)) return true;
  if (effect.standsAlone || !isSureEnough(cause, effect)) return false;
  if (effect.inTurn && cause.culprits.length < effect.culprits.length) return false;
  if (slowsApplications(cause, effect)) return true;
  if (cause.isOld || !bringsAbout(catalogue, cause.pattern, effect.pattern)) return false;
  if (cause.pattern === CLIMBING && cause.culprits.some((node) => effect.culprits.includes(node)))
    return false;
  if (hasTime(effect) && !isNear(cause, effect)) return false;
  const shared = effect.culprits.filter((node) => cause.culprits.includes(node)).length;
  if (effect.pattern === DAMAGE && shared === 0) return false;
  if (MANY_SIDED.has(effect.pattern) && !MANY_SIDED.has(cause.pattern) && shared < effect.culprits.length / 2)
    return false;
  // A leader that stands still is replaced once; that its successor is replaced too is not its doing.
  if (
    cause.pattern === 'process-pause' &&
    effect.pattern === 'leader-election-churn' &&
    shared < effect.culprits.length
  )
    return false;
  const reaches = isBelow(cause, effect, dependencies);
  if (!reaches && isBelow(effect, cause, dependencies) && isEchoAbove(cause, effect)) return false;
  if (reaches) return true;
  if (SYMPTOMS.has(cause.pattern))
    return shared > 0 || isReadOfCopy(cause, effect) || fillsPool(cause, effect);
  return (
    cause.culprits.some((node) => effect.nodes.includes(node)) ||
    effect.culprits.some((node) => cause.nodes.includes(node))
  );
}

/** A slow database, or something slow that is not known, holds the connections of those who slowed down with it, though they do not name it. */
function fillsPool(cause: Hypothesis, effect: Hypothesis): boolean {
  return (
    effect.pattern === 'connection-exhaustion' &&
    (cause.culprits.length === 0 || cause.culprits.some(({ kind }) => kind === 'database')) &&
    effect.culprits.every((node) => cause.nodes.includes(node))
  );
}

/** Applications that slow down or fail while a database is slow wait for it, though they do not name it. */
function slowsApplications(cause: Hypothesis, effect: Hypothesis): boolean {
  return (
    cause.pattern === 'latency-spike' &&
    !cause.isOld &&
    cause.startMs < effect.startMs + (effect.pattern === CLIMBING ? 2 * CLEARLY_MS : 0) &&
    overlap(cause, effect, 0) &&
    cause.culprits.some(({ kind }) => kind === 'database') &&
    (SYMPTOMS.has(effect.pattern) || effect.pattern === CLIMBING) &&
    effect.culprits.every(({ kind }) => kind === undefined)
  );
}

/** Whoever reads old data reads them from a copy that is behind, and seldom knows from which. */
function isReadOfCopy(cause: Hypothesis, effect: Hypothesis): boolean {
  return cause.pattern === 'replication-lag' && effect.pattern === 'stale-read';
}

/** Whether any of its records bears a time; else its place on the time line says nothing. */
function hasTime({ proofs }: Hypothesis): boolean {
  return proofs.length === 0 || proofs.some(({ timeMs }) => timeMs !== undefined);
}

/** Whether all that suffer from one call, directly or not, a culprit of the other. */
function isBelow(callee: Hypothesis, callers: Hypothesis, { dependsOn }: Dependencies): boolean {
  return (
    callers.culprits.length > 0 &&
    callers.culprits.every((caller) => callee.culprits.some((node) => dependsOn(caller, node)))
  );
}

/** By how much trouble must come before what the wait for it brings about: a pool takes its time to fill. */
const BEFORE_MS = new Map([
  ['retry-storm', 0],
  ['connection-exhaustion', 1_000],
]);

/** What callers show of their callee's trouble does not explain it; nor do their retries and full pools what began before. */
function isEchoAbove(caller: Hypothesis, callee: Hypothesis): boolean {
  const beforeMs = BEFORE_MS.get(caller.pattern);
  return (
    SYMPTOMS.has(caller.pattern) || (beforeMs !== undefined && callee.startMs <= caller.startMs - beforeMs)
  );
}

/** Two that could each bring about the other: the earlier, then the stronger, is the cause. */
function breakCircles(ranked: readonly Ranked[], links: Links): void {
  for (const one of ranked) {
    const path: Ranked[] = [one];
    let next = one.causedBy;
    while (next && !path.includes(next)) {
      path.push(next);
      next = next.causedBy;
    }
    if (!next) continue;
    const circle = path.slice(path.indexOf(next));
    const root = circle.sort(
      (a, b) =>
        placeInCircleMs(a.hypothesis, circle) - placeInCircleMs(b.hypothesis, circle) ||
        b.hypothesis.strength - a.hypothesis.strength,
    )[0];
    if (!root) continue;
    root.causedBy = undefined;
    // What begins a circle may itself have a cause outside of it.
    const outside = ranked.filter((other) => rootOf(other) !== root);
    root.causedBy = causeOf(root, outside, links);
  }
}

/**
 * A node feels a fault of its own a little before it can name it: such a symptom must be clearly first. Of what befalls it in
 * one moment its death is the last.
 */
function placeInCircleMs({ pattern, startMs, culprits }: Hypothesis, circle: readonly Ranked[]): number {
  const isOneNode = circle.every(({ hypothesis }) =>
    hypothesis.culprits.every((node) => culprits.includes(node)),
  );
  if (!isOneNode) return startMs;
  return startMs + (SYMPTOMS.has(pattern) ? CLEARLY_MS : pattern === 'node-crash' ? 1 : 0);
}

function scoreOf(one: Ranked, all: readonly Ranked[]): number {
  const consequences = all.filter(
    (other) => other !== one && (rootOf(other) === one || isPart(one.hypothesis, other.hypothesis)),
  ).length;
  const failed = one.failedRequests ?? 0;
  const root = one.causedBy === undefined ? 10 : 0;
  const background = one.hypothesis.background ? -20 : 0;
  return (
    root +
    background +
    (failed < FELT.requests ? 0 : FELT.first + Math.log10(failed) * FELT.tenfold) +
    asSureAsItsParts(one, all) -
    (mayBeResponse(one, all) ? MAY_BE_RESPONSE : 0) +
    Math.min(0.15, consequences * 0.03) +
    Math.min(0.05, Math.log10(1 + one.hypothesis.support) * 0.015)
  );
}

/** What befalls several nodes in turn comes before the turn of any of them. */
function asSureAsItsParts({ hypothesis: whole, confidence }: Ranked, all: readonly Ranked[]): number {
  const parts = whole.inTurn
    ? all.filter(({ hypothesis }) => TURNS.has(hypothesis.pattern) && isPart(whole, hypothesis))
    : [];
  return Math.max(confidence, ...parts.map((part) => part.confidence + FIRST_BY));
}

const FIRST_BY = 0.05;
/** What users felt comes before what is surer, and harmed nobody. */
const FELT = { requests: 20, first: 0.3, tenfold: 0.05 };
const MAY_BE_RESPONSE = 0.2;

/** Whether a restart that may have been wanted comes amid an older trouble: people restart things then. */
function mayBeResponse({ hypothesis: restart }: Ranked, all: readonly Ranked[]): boolean {
  if (restart.pattern !== 'node-crash' || !restart.mayBeBenign) return false;
  return all.some(
    ({ hypothesis: older, causedBy }) =>
      causedBy === undefined &&
      !older.background &&
      older.strength >= SURE &&
      older.startMs < restart.startMs - CLEARLY_MS &&
      overlap(older, restart, 0),
  );
}

/** Whether one is a moment in what happens to several nodes in turn. */
function isPart(whole: Hypothesis, part: Hypothesis): boolean {
  return (
    MANY_SIDED.has(whole.pattern) &&
    whole.culprits.length > part.culprits.length &&
    part.culprits.every((node) => whole.culprits.includes(node)) &&
    overlap(whole, part, 0)
  );
}

/** The root cause that it comes down to, which may be itself. */
export function rootOf(one: Ranked): Ranked {
  let at = one;
  for (let steps = 0; at.causedBy && steps < 20; steps++) at = at.causedBy;
  return at;
}
