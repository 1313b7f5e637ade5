/** Finds the hops that similar ids take from one step to the next, and how long each id took on them. */

import { distinct, groupBy, memoize, tally } from '../../../common/collections.ts';
import { type Period, spanOf } from '../../../common/interval.ts';
import { median, quantile } from '../../../common/statistics/quantile.ts';
import { baseName } from '../../../system/names.ts';
import { earliest, USUAL } from './deviations.ts';
import { type Cohort, isSetback, type Step, type Story } from './stories.ts';

/** One id on a hop. */
export interface Passage {
  readonly story: Story;
  readonly sent: Step;
  /** The next step, or an outcome in its place, such as a rejection. Undefined if there is neither. */
  readonly done: Step | undefined;
  /** The time until then, or until the logs end. */
  readonly waitMs: number;
}

/** The way from a step to one that usually follows it. */
export interface Hop {
  /** In the order in which they were sent. */
  readonly passages: readonly Passage[];
  /** The nodes that take the later step. */
  readonly receivers: readonly string[];
  readonly isWithinService: boolean;
  readonly usualMs: number;
  /** The time up to which the later step would have been seen. */
  readonly untilMs: number;
  /** The nodes that get their ids through the receivers. */
  readonly downstream: readonly string[];
}

/** A step belongs to the usual way if this share of the first ids takes it. */
const MIN_SHARE = 0.5;
/** The way is learned from this many ids, and has at most this many steps. */
const LEARNED = { ids: 200, steps: 16 };
/** Delays whose spreads differ by less are equally regular. */
const SAME_SPREAD = { factor: 1.25, ms: 1 };
/** An id with this many failures at one step is still being retried. Retry limits are lower. */
export const MIN_TRIES = 6;

/** The first step at each stage that an id took. */
type Visits = ReadonlyMap<string, Step>;

/** Names the stage of a step: its kind, and its service where one id takes that kind of step in several. */
function stageNamer(stories: readonly Story[]): (step: Step) => string {
  const serviceOf = memoize(baseName);
  const shared = new Set(
    stories.flatMap(({ steps }) =>
      [...groupBy(steps, ({ kind }) => kind)].flatMap(([kind, own]) =>
        distinct(own.map(({ entry }) => serviceOf(entry.stream))).length > 1 ? kind : [],
      ),
    ),
  );
  return ({ kind, entry }) => (shared.has(kind) ? `${serviceOf(entry.stream)} ${kind}` : kind);
}

/**
 * The hops between the usual steps of a cohort, each with the passages of its ids.
 * @param periodOf the time that the log of a node covers
 */
export function hopsOf({ stories, untilMs }: Cohort, periodOf: (stream: string) => Period): Hop[] {
  const learned = earliest(stories).slice(0, LEARNED.ids);
  const stageOf = stageNamer(learned);
  const visitsOf = memoize(
    ({ steps }: Story): Visits => new Map(steps.toReversed().map((step) => [stageOf(step), step])),
  );
  const first = learned.map(visitsOf);
  const stages = [...tally(first.flatMap((visits) => [...visits.keys()]))]
    .flatMap(([stage, count]) => (count >= first.length * MIN_SHARE ? stage : []))
    .slice(0, LEARNED.steps);
  const origins = new Map(stages.map((stage) => [stage, originOf(stage, stages, first)]));
  if (![...origins.values()].some(Boolean)) return [];
  const nodesOf = memoize((stage: string) =>
    distinct(stories.flatMap((story) => visitsOf(story).get(stage)?.entry.stream ?? [])),
  );
  const after = (stage: string): string[] =>
    stages.filter((next) => origins.get(next)?.stage === stage).flatMap((next) => [next, ...after(next)]);
  const endMs = Math.min(untilMs, spanOf(stages.flatMap(nodesOf).map(periodOf)).endMs);
  return [...origins].flatMap(([stage, origin]): Hop | [] => {
    if (origin === undefined) return [];
    const receivers = nodesOf(stage);
    const { startMs } = spanOf(receivers.map(periodOf));
    const passages = stories.flatMap((story): Passage | [] => {
      const sent = visitsOf(story).get(origin.stage);
      if (sent === undefined || sent.entry.timeMs < startMs) return [];
      const isOutcome = (step: Step): boolean =>
        !stages.includes(stageOf(step)) && (isSetback(step) || receivers.includes(step.entry.stream));
      const outcomes = (): Step[] => story.steps.slice(story.steps.indexOf(sent)).filter(isOutcome);
      const done = visitsOf(story).get(stage) ?? (outcomes().length < MIN_TRIES ? outcomes()[0] : undefined);

      return { story, sent, done, waitMs: (done?.entry.timeMs ?? endMs) - sent.entry.timeMs };
    });
    return {
      passages: passages.sort((a, b) => a.sent.entry.timeMs - b.sent.entry.timeMs),
      receivers,
      isWithinService: nodesOf(origin.stage).some((node) => receivers.includes(node)),
      usualMs: origin.delayMs,
      untilMs: endMs,
      downstream: distinct(after(stage).flatMap(nodesOf)).filter((node) => !receivers.includes(node)),
    };
  });
}

/**
 * The nearest of the earlier stages whose distance from a stage varies least. Two receivers of one message follow their
 * sender more regularly than each other.
 */
function originOf(
  stage: string,
  stages: readonly string[],
  first: readonly Visits[],
): { stage: string; delayMs: number } | undefined {
  const earlier = stages.flatMap((other) => {
    const delays = first.flatMap((visits) => {
      const [from, to] = [visits.get(other), visits.get(stage)];
      return from && to ? to.entry.timeMs - from.entry.timeMs : [];
    });
    // The visits of an id are in reverse order, which decides between steps with one timestamp.
    const precedes = (visits: Visits): boolean =>
      [...visits.keys()].indexOf(other) > [...visits.keys()].indexOf(stage);
    const both = first.filter((visits) => visits.has(stage) && visits.has(other));
    if (both.length < first.length * MIN_SHARE || both.filter(precedes).length < both.length * USUAL)
      return [];
    const spread = quantile(delays, 0.75) - quantile(delays, 0.25);
    return { stage: other, delayMs: median(delays), spread, index: stages.indexOf(other) };
  });
  const least = Math.min(...earlier.map(({ spread }) => spread));
  return earlier
    .filter(({ spread }) => spread <= least * SAME_SPREAD.factor + SAME_SPREAD.ms)
    .sort((a, b) => a.delayMs - b.delayMs || a.index - b.index)[0];
}
