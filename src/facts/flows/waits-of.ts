import { median, quantile } from '../../statistics/quantile.ts';
import type { Hop } from './hops-of.ts';
import { beginOf, type Step, type Visit } from './steps-of.ts';

/** One message on a hop. */
export interface Passage {
  hash: number;
  sent: Visit;
  /** Undefined where no record tells that the receiver got it done. */
  done: Visit | undefined;
  /** Until it was done, or until the logs end. */
  waitMs: number;
}

/** The messages of a hop in the order in which they were sent, and among them those that were not done in time. */
export interface Waits {
  all: Passage[];
  /** What the receiver got done of other senders. */
  ofOthers: Visit[];
  usualMs: number;
  /** What takes longer is late. */
  limitMs: number;
  /** One list for each time in which clearly more were not than usual. */
  episodes: Passage[][];
}

const MIN_LATE_MS = 2_000;
/** Times the tenth percentile: one that takes its messages in rounds lets none wait longer. */
const TIMES_USUAL = 10;
const MIN_PASSAGES = 12;

/** Which messages waited on a hop, or are not done by `endMs`. `steps`: where else the receiver may tell what became of one. */
export function waitsOf({ from, to }: Hop, steps: readonly Step[], endMs: number): Waits {
  const outcomes = [to, ...steps.filter((step) => isOutcome(step, to))];
  const all: Passage[] = [];
  for (const [hash, sent] of from.visits) {
    if (sent.timeMs < beginOf(to) || (hash & to.mask) !== 0) continue;
    const done = outcomes.find(({ visits }) => visits.has(hash))?.visits.get(hash);
    all.push({ hash, sent, done, waitMs: (done?.timeMs ?? endMs) - sent.timeMs });
  }
  const delays = all.flatMap(({ done, waitMs }) => (done ? waitMs : []));
  const limitMs = Math.max(MIN_LATE_MS, TIMES_USUAL * quantile(delays, 0.1));
  const due = all.filter(({ done, waitMs }) => done !== undefined || waitMs > limitMs);
  return {
    all,
    ofOthers: [...to.visits].flatMap(([hash, visit]) =>
      hash & from.mask || from.visits.has(hash) ? [] : visit,
    ),
    usualMs: Math.max(0, median(delays.filter((ms) => ms <= limitMs))),
    limitMs,
    episodes: delays.length < MIN_PASSAGES ? [] : denseRuns(due, ({ waitMs }) => waitMs > limitMs),
  };
}

/** Whether a service logs one step in place of another: a failure, a refusal. A step before the other begins with the same ids. */
function isOutcome(step: Step, usual: Step): boolean {
  if (step === usual || step.service !== usual.service) return false;
  const first = [...usual.visits.keys()].slice(0, MIN_PASSAGES);
  return first.filter((hash) => step.visits.has(hash)).length < first.length / 2;
}

/** Of the first so many messages it is taken how many are for this receiver at all. */
const FIRST = 100;
const LEAST_STRAY = 0.02;
/** In trouble this share of those that usually are done in time is not: one instance in five may stand still. */
const HIT = 0.2;
/** Chance gives such a run once in e to the power of this. */
const BEYOND_CHANCE = 14;

/** The runs in which far more are late than usual, by the cumulative sum of log-likelihood ratios (Page 1954). */
function denseRuns(due: readonly Passage[], isLate: (one: Passage) => boolean): Passage[][] {
  const first = due.slice(0, FIRST);
  const last = first.findLastIndex(({ done }) => done);
  const stray = Math.max(LEAST_STRAY, first.slice(0, last).filter(({ done }) => !done).length / (last + 1));
  const [ofLate, ofTimely] = [Math.log((stray + (1 - stray) * HIT) / stray), Math.log(1 - HIT)];
  const runs: Passage[][] = [];
  let run = { from: 0, to: 0, sum: 0, most: 0 };
  for (let i = 0; i <= due.length; i++) {
    const one = due[i];
    if (one) run.sum += isLate(one) ? ofLate : ofTimely;
    if (run.sum > run.most) Object.assign(run, { to: i + 1, most: run.sum });
    if (one && run.sum > 0 && run.sum > run.most - BEYOND_CHANCE) continue;
    if (run.most >= BEYOND_CHANCE) runs.push(due.slice(run.from, run.to).filter(isLate));
    run = { from: i + 1, to: i + 1, sum: 0, most: 0 };
  }
  return runs.filter(({ length }) => length >= MIN_PASSAGES);
}
