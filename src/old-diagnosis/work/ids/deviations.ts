/** Learns the usual steps of similar ids, and finds the ids that deviate from them. */

import { append, distinct, groupBy, maxBy, memoize, tally } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import type { Period } from '../../../common/interval.ts';
import { findShareRises, MIN_FACTOR } from '../../../common/statistics/change-test.ts';
import { median, quantile } from '../../../common/statistics/quantile.ts';
import { isConnectionName } from '../../../logs/fields/names.ts';
import { SAME_MOMENT_MS } from '../../read/time-scales.ts';
import { type Cohort, countIds, isSetback, MIN_IDS, type Step, type Story } from './stories.ts';

/** An id that deviates, and the step at which it does. */
export interface Case {
  readonly story: Story;
  readonly step: Step;
}

/** What is unusual about some ids. */
type Deviant =
  /** They lack the usual last step, and have no ending of their own. */
  | { readonly type: 'stopped'; readonly missing: Step }
  /** They have a step twice that the others have once. */
  | { readonly type: 'twice'; readonly isLast: boolean }
  /** They repeat a step far more often than others. `isOpen`: the first of them never finished. */
  | { readonly type: 'repeating'; readonly times: number; readonly usual: number; readonly isOpen: boolean }
  /** They lack an actor that the others have. `lastSeen` is its last step before. */
  | {
      readonly type: 'absent';
      readonly lastSeen: Step;
      readonly isMember: boolean;
      readonly endsOtherwise: boolean;
    }
  /** They have more records than the first ids. */
  | { readonly type: 'growing'; readonly lines: number; readonly usual: number };

/** Some ids that deviate in the same way. */
export type Deviation = Deviant & {
  /** In the order in which they began. */
  readonly cases: readonly [Case, ...Case[]];
  readonly cohort: Cohort;
  /** Whether they crowd in one period, and whether that lasts to the last id. */
  readonly hasOnset: boolean;
  readonly isOngoing: boolean;
};

/** The number of ids that deviate. */
export function countCases({ cases }: Pick<Deviation, 'cases'>): number {
  return countIds(cases.map(({ story }) => story));
}

/** A step is usual if this share of the first ids has it, and an ending if it is the last of this share of its ids. */
export const USUAL = 0.8;
/** A step is obligatory, or taken once, if this share of the ids agrees. */
const ALWAYS = 0.95;
/** The largest share of ids with a scattered deviation. More are a usual branch. */
const MAX_SCATTERED = 0.2;
/** An id has stopped once it has waited this many times the longest usual wait at its step. */
const PATIENCE = 2;
/** An actor belongs to the routine if it took part in this many of the first ids. */
const MIN_TAKEN_PART = 3;
/** A loop has at least this many rounds, because ordinary retries give up after three to five attempts. */
const MIN_REPEATS = 6;
/** A loop between actors lasts at least this long, because actors that work side by side also alternate briefly. */
const MIN_LOOP_MS = 3_000;

/** What the ids of a cohort usually do. */
interface Routine {
  readonly cohort: Cohort;
  /** The usual last step. */
  readonly closing: Step;
  /** The ids that have it. */
  readonly complete: readonly Story[];
  /** Those, and the ids with an ending of their own, such as a rejection. */
  readonly ended: ReadonlySet<Story>;
  /** The time in which the logs would show the closing step. */
  readonly watch: Period;
  countsOf(story: Story): ReadonlyMap<string, number>;
}

/**
 * Finds the ids of a cohort that deviate from its usual steps.
 * @param periodOf the time that the log of a node covers
 */
export function deviationsOf(cohort: Cohort, periodOf: (stream: string) => Period): Deviation[] {
  const countsOf = stepCounter();
  if (areReused(cohort.stories, ({ first }) => first, countsOf)) return [];
  const routine = routineOf(cohort, countsOf, periodOf);
  const loops = repeating(cohort, countsOf, routine);
  if (routine === undefined) return loops.length > 0 ? loops : twiceAlone(cohort, countsOf);
  const looping = new Set(loops.flatMap(({ cases }) => cases.map(({ story }) => story)));
  const others = [...stopped(routine, looping), ...twice(routine), ...absent(routine)];
  // Ids in a loop grow too.
  return [...loops, ...others, ...(loops.length > 0 ? [] : growing(routine))];
}

/** A sequence of steps, and those that continue it. */
interface Path {
  readonly next: Map<string, Path>;
  counts?: ReadonlyMap<string, number>;
}

/** Counts the steps of an id by kind. Most ids take the same steps, and share the result. */
function stepCounter(): Routine['countsOf'] {
  const start: Path = { next: new Map() };
  return memoize(({ steps }: Story) => {
    let path = start;
    for (const { kind } of steps) {
      const next = path.next.get(kind) ?? { next: new Map() };
      path.next.set(kind, next);
      path = next;
    }
    path.counts ??= tally(steps.map(({ kind }) => kind));
    return path.counts;
  });
}

/** The first ids. They show what is usual, since a fault may hit all later ones. */
export function earliest(stories: readonly Story[]): readonly Story[] {
  return stories.slice(0, Math.max(MIN_IDS / 2, stories.length / 4));
}

/** Whether many of the first ids repeat a given step. Such ids name users, threads or objects, not pieces of work. */
function areReused(
  stories: readonly Story[],
  stepOf: (story: Story) => Step,
  countsOf: Routine['countsOf'],
): boolean {
  const first = earliest(stories);
  const reused = first.filter((story) => (countsOf(story).get(stepOf(story).kind) ?? 0) > 1);
  return reused.length > first.length * (1 - USUAL);
}

function routineOf(
  cohort: Cohort,
  countsOf: Routine['countsOf'],
  periodOf: (stream: string) => Period,
): Routine | undefined {
  const { stories, untilMs } = cohort;
  const having = tally(stories.flatMap((story) => [...countsOf(story).keys()]));
  const openings = new Set(stories.map(({ first }) => first.kind));
  const endings = new Set(
    [...tally(stories.map(({ last }) => last.kind))].flatMap(([kind, count]) =>
      count >= (having.get(kind) ?? 0) * USUAL && !openings.has(kind) ? kind : [],
    ),
  );
  const first = earliest(stories);
  const lastSteps = first.flatMap(({ last }) => (endings.has(last.kind) ? last : []));
  const closing =
    lastSteps.length >= first.length * USUAL
      ? maxBy(groupBy(lastSteps, ({ kind }) => kind).values(), ({ length }) => length)?.[0]
      : latestUsualStep(first);
  if (closing === undefined || openings.has(closing.kind)) return undefined;
  const complete = stories.filter((story) => countsOf(story).has(closing.kind));
  if (areReused(stories, () => closing, countsOf)) return undefined;
  const writers = complete.flatMap(({ steps }) => steps.filter(({ kind }) => kind === closing.kind));
  const periods = distinct(writers.map(({ entry }) => entry.stream)).map(periodOf);
  const watch = {
    startMs: Math.min(...periods.map(({ startMs }) => startMs)),
    endMs: Math.min(untilMs, Math.max(...periods.map(({ endMs }) => endMs))),
  };
  const ended = new Set([
    ...complete,
    ...stories.filter(({ last }) => endings.has(last.kind) || isSetback(last)),
  ]);
  return { cohort, closing, complete, ended, watch, countsOf };
}

/** The usual step that is nearest to the end on average, for ids whose last steps come in any order. */
function latestUsualStep(stories: readonly Story[]): Step | undefined {
  const lastOfKind = stories.flatMap(({ steps }) => [
    ...new Map(steps.map((step, i) => [step.kind, { step, left: steps.length - i }])).values(),
  ]);
  const usual = [...groupBy(lastOfKind, ({ step }) => step.kind).values()].filter(
    ({ length }) => length >= stories.length * USUAL,
  );
  return maxBy(usual, (own) => -sumBy(own, ({ left }) => left) / own.length)?.[0]?.step;
}

/** The deviation that some cases show: all of them if they are few, else those that crowd in one period, if most do. */
function tested(
  deviant: Deviant,
  cases: readonly Case[],
  among: readonly Story[],
  cohort: Cohort,
  maxShare: number,
): Deviation[] {
  const byStory = new Map(cases.map((one) => [one.story, one]));
  const places = among.flatMap((story, i) => (byStory.has(story) ? i : []));
  const crowded = findShareRises(places, among.length, 1).flatMap(({ events }) => events);
  const isFew = among.length >= MIN_IDS && cases.length <= among.length * maxShare;
  const hasOnset = crowded.length * 2 > places.length;
  const chosen = new Set((isFew ? places : hasOnset ? crowded : []).map((i) => among[i]));
  const [first, ...later] = cases.filter(({ story }) => chosen.has(story));
  const isOngoing = hasOnset && crowded.at(-1) === among.length - 1;
  return first ? [{ ...deviant, cases: [first, ...later], cohort, hasOnset, isOngoing }] : [];
}

function stopped(routine: Routine, looping: ReadonlySet<Story>): Deviation[] {
  const { cohort, closing, complete, ended, watch } = routine;
  const waits = new Map<string, number[]>();
  for (const { steps } of complete)
    for (const [i, { kind, entry }] of steps.entries())
      append(waits, kind, (steps[i + 1]?.entry.timeMs ?? entry.timeMs) - entry.timeMs);
  const longest = new Map([...waits].map(([kind, own]) => [kind, quantile(own, ALWAYS)]));
  const anyWait = maxBy(longest.values(), (ms) => ms) ?? 0;
  // An id in a queue has not stopped while the ids before it still leave that step.
  const leftMs = new Map<string, number>();
  const settled = cohort.stories.filter((story) => {
    const { steps, first, last } = story;
    const quietMs = watch.endMs - Math.max(last.entry.timeMs, leftMs.get(last.kind) ?? 0);
    for (const [i, { kind }] of steps.entries())
      leftMs.set(kind, Math.max(leftMs.get(kind) ?? 0, steps[i + 1]?.entry.timeMs ?? 0));
    if (ended.has(story)) return true;
    // The others may have been cut off by the start or the end of the logs.
    const isOverdue = quietMs > PATIENCE * Math.max(SAME_MOMENT_MS, longest.get(last.kind) ?? anyWait);
    return isOverdue && !looping.has(story) && first.entry.timeMs >= watch.startMs;
  });
  const cases = settled.flatMap((story) => (ended.has(story) ? [] : { story, step: story.last }));
  return tested({ type: 'stopped', missing: closing }, cases, settled, cohort, MAX_SCATTERED);
}

function twice({ cohort, closing, complete, countsOf }: Routine): Deviation[] {
  const kinds = tally(complete.flatMap((story) => [...countsOf(story).keys()]));
  const found = [...kinds].flatMap(([kind, having]) => {
    if (having < complete.length * ALWAYS) return [];
    const isLast = kind === closing.kind;
    const again = complete.filter((story) => (countsOf(story).get(kind) ?? 0) > 1);

    if (!isLast && again.length > complete.length * MAX_SCATTERED) return [];
    const cases = again.flatMap((story): Case | [] => {
      const step = story.steps.filter((one) => one.kind === kind)[1];
      // An id that begins again was sent again or reused. A retry repeats steps, but ends once.
      const isExplained =
        (countsOf(story).get(story.first.kind) ?? 0) > 1 ||
        (!isLast && story.steps.some((one) => isSetback(one) || one.entry.kind.events.has('release')));
      return step && !isExplained ? { story, step } : [];
    });
    return tested({ type: 'twice', isLast }, cases, complete, cohort, 1 - ALWAYS);
  });
  // Work that is done again repeats all its steps.
  const last = found.filter((one) => one.type === 'twice' && one.isLast);
  return last.length > 0 ? last : found.slice(0, 1);
}

/** The ids that are logged again, where each usually has a single record. Only a period of them counts. */
function twiceAlone(cohort: Cohort, countsOf: Routine['countsOf']): Deviation[] {
  const { stories } = cohort;
  if (stories.some((story) => countsOf(story).size > 1 || isSetback(story.first))) return [];
  // Only a repeat of the same message counts, and not for the id of a connection, which is meant to be used again.
  const cases = stories.flatMap((story) => {
    const [first, step] = story.steps;
    const isSame =
      step !== undefined && step.entry.record.event.message === first?.entry.record.event.message;
    return step && isSame && !isConnectionName(`${story.first.entry.idName} ${story.first.entry.id}`)
      ? { story, step }
      : [];
  });
  return tested({ type: 'twice', isLast: false }, cases, stories, cohort, 0);
}

/** The steps of an id after which another actor takes over, from some step on. */
export function handoffsOf({ story: { steps }, step }: Case): Step[] {
  const loop = steps.slice(steps.indexOf(step));
  return loop.filter(({ actor }, i) => actor !== (loop[i + 1]?.actor ?? actor));
}

/** Whether an id changed hands in most of the rounds of a loop. */
export function isHandedBack(one: Case, rounds: number): boolean {
  const lengthMs = one.story.last.entry.timeMs - one.step.entry.timeMs;
  return handoffsOf(one).length >= Math.max(MIN_REPEATS, rounds / 2) && lengthMs >= MIN_LOOP_MS;
}

/** Finds the ids that loop over a step. Without a routine nothing shows an end, so only loops between actors count. */
function repeating(cohort: Cohort, countsOf: Routine['countsOf'], routine: Routine | undefined): Deviation[] {
  const reference = earliest(routine?.complete ?? cohort.stories);
  const usualOf = memoize((kind: string) =>
    quantile(
      reference.map((story) => countsOf(story).get(kind) ?? 0),
      USUAL,
    ),
  );
  const endMs =
    routine?.watch.endMs ??
    maxBy(
      cohort.stories.map(({ last }) => last.entry.timeMs),
      (ms) => ms,
    ) ??
    0;
  // A loop goes over the usual steps again. One that all ids repeat reports progress, and one that several actors
  // take for each id is copied to replicas. An id with many steps that others lack is another kind of thing.
  const isRoutineStep = memoize((kind: string) => {
    const actors = reference.map(
      ({ steps }) => new Set(steps.flatMap((one) => (one.kind === kind ? one.actor : []))).size,
    );
    return usualOf(kind) > 0 && usualOf(kind) < MIN_REPEATS && median(actors) <= 1;
  });
  const loops = cohort.stories.flatMap((story) => {
    if (story.steps.length <= MIN_REPEATS) return [];
    // An id that begins and ends several times is used for several pieces of work.
    if (routine && [story.first, routine.closing].every(({ kind }) => (countsOf(story).get(kind) ?? 0) > 1))
      return [];
    const repeatable = [...groupBy(story.steps, (step) => step.kind)].flatMap(
      ([kind, own]): [string, number][] => {
        // Replicas that each take a step once or twice do not repeat it.
        const repeaters = [...tally(own.map(({ actor }) => actor)).values()].filter(
          (count) => count >= MIN_REPEATS,
        ).length;
        const isNewLoop = usualOf(kind) === 0 && (repeaters > 1 || own.some(isSetback));
        return kind !== story.first.kind && repeaters > 0 && (isRoutineStep(kind) || isNewLoop)
          ? [[kind, own.length]]
          : [];
      },
    );
    const [kind = '', times = 0] = maxBy(repeatable, ([, count]) => count) ?? [];
    if (times < Math.max(MIN_REPEATS, MIN_FACTOR * usualOf(kind))) return [];
    const step = story.steps.filter((one) => one.kind === kind)[1] ?? story.last;
    const isOpen = (countsOf(story).get(story.last.kind) ?? 0) > 1;
    // What one actor repeats and then ends is a long job or a retry.
    const isPassed = isHandedBack({ story, step }, times) && story.steps.filter(isSetback).length * 2 < times;
    if (!(isOpen && routine) && !isPassed) return [];
    const roundMs = (story.last.entry.timeMs - story.first.entry.timeMs) / times;
    const isOngoing =
      isOpen && endMs - story.last.entry.timeMs <= MIN_FACTOR * Math.max(SAME_MOMENT_MS, roundMs);
    return { story, step, times, isOpen, isOngoing };
  });
  const [first, ...later] = loops;
  if (first === undefined) return [];
  const { times, step, isOpen } = first;
  const isOngoing = loops.some((one) => one.isOngoing);
  const usual = Math.round(usualOf(step.kind));
  return [
    { type: 'repeating', times, usual, isOpen, cases: [first, ...later], cohort, hasOnset: false, isOngoing },
  ];
}

function absent({ cohort, closing, ended, countsOf }: Routine): Deviation[] {
  const among = cohort.stories.filter((story) => ended.has(story));
  const first = among.slice(0, MIN_TAKEN_PART);
  const usualKind = (steps: readonly Step[]): string | undefined =>
    maxBy(tally(steps.map(({ kind }) => kind)), ([, times]) => times)?.[0];
  return distinct(first[0]?.steps.map(({ actor }) => actor) ?? []).flatMap((actor) => {
    const isWith = ({ steps }: Story): boolean => steps.some((step) => step.actor === actor);
    if (!first.every(isWith)) return [];
    const own = among.flatMap(({ steps }) => steps.filter((step) => step.actor === actor));
    const kinds = new Set(own.map(({ kind }) => kind));
    const byPeer = ({ steps }: Story): Step | undefined =>
      steps.find((step) => kinds.has(step.kind) && step.actor !== actor);
    // The members of a group take the same steps for the same id. Otherwise a peer has taken the work over.
    const having = among.filter(isWith);
    const isMember = having.filter(byPeer).length >= having.length * USUAL;
    const cases = among.flatMap((story): Case | [] => {
      const peer = byPeer(story);
      const isSkipped = isMember ? peer : !peer && countsOf(story).has(closing.kind);
      return isSkipped && !isWith(story) ? { story, step: peer ?? story.last } : [];
    });
    const sinceMs = cases[0]?.story.last.entry.timeMs ?? 0;
    const lastSeen = own.findLast(({ entry }) => entry.timeMs <= sinceMs);
    const endsOtherwise =
      usualKind(cases.map(({ story }) => story.last)) !== usualKind(having.map(({ last }) => last));
    const deviant = lastSeen && ({ type: 'absent', lastSeen, isMember, endsOtherwise } as const);
    return deviant ? tested(deviant, cases, among, cohort, 1 - ALWAYS) : [];
  });
}

function growing({ cohort, ended, countsOf, watch }: Routine): Deviation[] {
  const complete = cohort.stories.filter((story) => ended.has(story));
  const first = earliest(complete);
  const usual = median(first.map(({ steps }) => steps.length));
  const long = complete.filter(({ steps }) => steps.length >= MIN_FACTOR * usual);
  const latest = long.at(-1);
  // What is set up at the start differs without growing.
  const sinceMs = median(long.map((story) => story.first.entry.timeMs));
  if (latest === undefined || sinceMs - watch.startMs < (watch.endMs - watch.startMs) / 4) return [];
  const gain = ([kind, count]: [string, number]): number =>
    count - median(first.map((story) => countsOf(story).get(kind) ?? 0));
  const [kind] = maxBy(countsOf(latest), gain) ?? [];
  const cases = long.map((story) => ({
    story,
    step: story.steps.find((one) => one.kind === kind) ?? story.last,
  }));
  return tested({ type: 'growing', lines: latest.steps.length, usual }, cases, complete, cohort, 0);
}
