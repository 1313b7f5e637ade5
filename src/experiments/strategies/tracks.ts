/**
 * Plans the faults of a search as tracks, which take turns (see schedule.ts). Order tracks hold a message until a
 * conflicting one has passed, or until the system is quiet. Level tracks try the actions of one severity, such as fixed
 * delays or cuts. The timing track holds steps such as timers.
 */

import { partitionPoint } from '#common/binary-search';
import { firstOfEach, maxBy } from '#common/collections';
import type { Action } from '#common/fault';
import { type Event, isInSeries, isSharedStep } from '../events/event.ts';
import { KINDS } from '../events/kinds.ts';
import { type Namer, ownLineOf } from '../events/names.ts';
import { News } from '../events/news.ts';
import type { Variant } from '../faults/action.ts';
import { ACTIONS, type Fault, isDelay, isOrdering, UNTIL_MS } from '../faults/actions.ts';
import { testOf } from '../faults/matcher.ts';
import type { Run } from '../run.ts';
import { type Attempt, type Candidate, candidatesOf, type Planning, withPartners } from './candidates.ts';
import type { Point } from './point.ts';
import type { Stage, Track } from './schedule.ts';

/** The first three points of a form get a fixed delay, a cut or a kill before any later point does. */
const FIRST_OF_FORM = 3;
/** Three cuts of idle connections come before the other cuts. */
const FIRST_IDLE = 3;
/**
 * The system counts as quiet after 1.5 times the longest pause of the plain run, within 130 to 700 ms: a pause of 200
 * ms gives 300 ms. Longer pauses are left to the fixed delays.
 */
const QUIET = { minMs: 130, maxMs: 700, factor: 1.5 };
/** A run gets 4 to 12 holds, which last about twice as long as a plain run: 10 holds of 200 ms for a run of 1 s. */
const HOLDS_PER_RUN = { least: 4, most: 12 };
/** Each round of fixed delays lasts four times as long as the round before. */
const GROWTH = 4;
/** The order tracks have the first four runs to themselves, since they are quick and find the most failures. */
const OPENING_RUNS = 4;
/** A run has at most three holds for the whole margin (3 s by default), since more would reach a test's timeout. */
const LONG_HOLDS_PER_RUN = 3;

export interface Scenario extends Planning {
  readonly plain: Run;
  readonly actions: readonly Action[];
  readonly nameOf: Namer;
  /** Whether the failure is known to exist, which is worth longer delays. */
  readonly isKnownToFail: boolean;
  /** `--margin`: a failure that needs only a delay is reported if it needs less than this. */
  readonly marginMs: number;
}

export function planTracks(all: readonly Point[], scenario: Scenario): Track[] {
  const points = all.filter(({ isTiming }) => !isTiming);
  const ordered = all.filter(({ isTiming, event }) => !isTiming || isSharedStep(event));
  const levels = [...Map.groupBy(scenario.actions, (action) => ACTIONS[action].search.level)]
    .sort(([a], [b]) => a - b)
    .map(([, actions]) => actions);
  return [
    ...orderTracks(candidatesOf(ordered, scenario.actions.filter(isOrdering), UNTIL_MS, scenario), scenario),
    ...levels.map((actions, i) => levelTrack(points, actions, levels.slice(0, i), scenario)),
    timingTrack(all, scenario),
  ];
}

/** The mildest of some actions that can fire at a point. */
export function mildestAt({ place, isTiming }: Point, actions: readonly Action[]): Action | undefined {
  const possible = actions.filter(
    (action) => (!isTiming || isOrdering(action)) && ACTIONS[action].search.variantsAt(place).length > 0,
  );
  return maxBy(possible, (action) => -ACTIONS[action].search.level);
}

/** The delays among some actions that can fire at a point, each with its variant. */
export function delaysAt(point: Point, actions: readonly Action[]): [Action, Variant][] {
  return actions
    .filter((action) => isDelay(action) && mildestAt(point, [action]))
    .flatMap((action) =>
      ACTIONS[action].search.variantsAt(point.place).map((variant): [Action, Variant] => [action, variant]),
    );
}

/** The mildest fault at each of some points that are still untried. A reply is held too if it may become stale. */
export function planRest(points: readonly Point[], scenario: Scenario): Track[] {
  return [...Map.groupBy(points, (point) => mildestAt(point, scenario.actions))].flatMap(([action, some]) => {
    if (action === undefined) return [];
    if (isOrdering(action)) {
      const holds = candidatesOf(
        some.filter(({ isTiming }) => !isTiming),
        [action],
        UNTIL_MS,
        scenario,
      );
      const needed = holds.filter(({ point, fault }) => !fault.reply || point.replyWeight > 0);
      return [...orderTracks(needed, scenario).slice(-1), timingTrack(some, scenario)];
    }
    const attempts = singly(candidatesOf(some, [action], ACTIONS[action].search.ms, scenario));
    const stage = { attempts: firstOfEach(attempts, ([one]) => one?.point), perRun: 1 };
    return { stages: [{ ...stage, isSequential: true, isRetried: false }], fromRun: 0, share: 1 };
  });
}

/** Holds each step of which only the time matters for the whole margin, and only one at a time. The end of a program counts too. */
function timingTrack(points: readonly Point[], scenario: Scenario): Track {
  const { actions, marginMs } = scenario;
  const timed = points.filter(({ isTiming, event }) => isTiming && !event.isUnsafe);
  const attempts = candidatesOf(timed, actions.filter(isOrdering), marginMs, scenario)
    .filter(({ point, fault }) => !fault.reply || point.event.kind === KINDS.program)
    .map(({ point, fault }) => [{ point, fault: { ...fault, quiet_ms: marginMs } }]);
  const stage = { attempts, perRun: LONG_HOLDS_PER_RUN, isSequential: true, isRetried: true };
  // The shorter holds for an order reach the same steps of goroutines, and come first.
  return {
    stages: [stage],
    fromRun: timed.some(({ event }) => isSharedStep(event)) ? Infinity : OPENING_RUNS,
    share: 1,
  };
}

/**
 * Three tracks of holds: until the next conflicting message, until its actor's last write, and until the system is
 * quiet.
 */
function orderTracks(candidates: readonly Candidate[], scenario: Scenario): Track[] {
  const { plain } = scenario;
  const quietMs = quietOf(plain);
  const perRun = Math.min(
    HOLDS_PER_RUN.most,
    Math.max(HOLDS_PER_RUN.least, Math.round((2 * plain.commandMs) / quietMs)),
  );
  const quiet = candidates.map(({ point, fault }) => ({ point, fault: { ...fault, quiet_ms: quietMs } }));
  const pairs = (['rival', 'lastWrite'] as const).map((which) =>
    quiet.flatMap(({ point, fault }) => {
      const awaited = (fault.reply ? point.replyWeight : point.weight) > 0 ? point[which] : undefined;
      const isLast = which === 'lastWrite';
      const until =
        awaited && (!isLast || point.rank < FIRST_OF_FORM) && untilOf(point, awaited, isLast, scenario);
      return until ? { point, fault: { ...fault, until } } : [];
    }),
  );
  // Holding a message until the last write is only a further guess, so such an attempt gets no retry alone.
  return [...pairs, quiet].map((some) => ({
    stages: [
      {
        attempts: singly(some),
        perRun,
        isSequential: true,
        isRetried: some !== pairs[1] || some.some(({ point }) => point.isTiming),
      },
    ],
    fromRun: 0,
    share: 1,
  }));
}

/**
 * The `until` of a hold that waits for `awaited`.
 * @param isCounted whether it must be this very event, and not an earlier one with the same words
 */
function untilOf(
  { event, selector }: Point,
  awaited: Event,
  isCounted: boolean,
  { plain, nameOf }: Scenario,
): Fault['until'] {
  const [on, at] = [nameOf(awaited), selector.at && ownLineOf(awaited)];
  if (on === '') return undefined;
  const aim = { on, ...(at && { at }) };
  const indexOf = ({ number }: Event): number =>
    partitionPoint(plain.events.length, (i) => (plain.events[i]?.number ?? 0) <= number);
  const between = isCounted ? plain.events.slice(indexOf(event), indexOf(awaited)) : [];
  // What the held actor would have sent does not come during the hold.
  const nth = between.filter((other) => !isInSeries(event, other)).filter(testOf(aim)).length;
  return nth > 1 ? { ...aim, nth } : at ? aim : on;
}

function quietOf({ events }: Run): number {
  const news = new News();
  // The time that a program takes to start or to run is no pause.
  const times = events.flatMap((event) => (news.add(event) && event.kind.canBeHeld ? event : []));
  const gaps = times.map((event, i) => {
    const before = times[i - 1];
    // Of a request that repeats, only the answer is new.
    return !before || (before.kind === KINDS.program && !before.request)
      ? 0
      : (event.request ?? event).timeMs - before.timeMs;
  });
  const longest = gaps.reduce((most, gap) => Math.max(most, gap), 0);
  return Math.round(Math.min(QUIET.maxMs, Math.max(QUIET.minMs, QUIET.factor * longest)));
}

/**
 * Plans the actions of one level in stages: the first points of each form, longer delays, pairs with a milder fault,
 * and then the later points.
 * @param milder the actions of the milder levels
 */
function levelTrack(
  points: readonly Point[],
  actions: readonly Action[],
  milder: readonly (readonly Action[])[],
  scenario: Scenario,
): Track {
  const { search, isHarmful } = ACTIONS[actions[0] ?? 'hold'];
  const { ms, perRun } = search;
  const stageOf = (attempts: readonly Attempt[], size: number = perRun): Stage => ({
    attempts,
    perRun: size,
    isSequential: false,
    isRetried: isHarmful,
  });
  const at = (some: readonly Point[], duration: number | undefined = ms): Stage =>
    stageOf(singly(candidatesOf(some, actions, duration, scenario).filter(({ fault }) => !fault.after)));
  const { early = [], late = [] } = Object.groupBy(points, ({ rank }) =>
    rank < FIRST_OF_FORM ? 'early' : 'late',
  );
  const likely = early.filter(({ weight }) => weight >= 0);
  const leading = likely.filter(({ rank }) => rank === 0);
  const partners = milder.length > 0 ? candidatesOf(points, actions, ms, scenario) : [];
  const together = milder.toReversed().map((first) => {
    const firsts = candidatesOf(leading, first, ACTIONS[first[0] ?? 'hold'].search.ms, scenario);
    return { ...stageOf(withPartners(firsts, partners), Math.ceil(perRun / 2)), isRetried: false };
  });
  const longer = durationsAfter(ms, scenario).map((duration) => at(likely, duration));
  // Each cut of an idle connection runs alone. Another cut would make a request fail, and so alert the client.
  const idle = singly(candidatesOf(early, actions, ms, scenario).filter(({ fault }) => fault.after));
  const firstIdle = stageOf(idle.splice(0, FIRST_IDLE), 1);
  // The order tracks already hold every point, so holds skip the later points here.
  const later = actions.some(isOrdering) ? [] : [at(late)];
  return {
    stages: [firstIdle, at(early), stageOf(idle, 1), ...longer, ...together, ...later],
    // Harmful actions are tried only on request, so they start at once and get two runs in each turn.
    fromRun: isHarmful ? 0 : OPENING_RUNS,
    share: isHarmful ? 2 : 1,
  };
}

/**
 * The delays after `first`. Each is four times the last, up to the whole seconds of a plain run: 1,000 and 3,000 ms
 * after 250 ms, for a run of 3.5 s. A command that is known to fail gets at least one round.
 */
function durationsAfter(first: number | undefined, { plain, isKnownToFail }: Scenario): number[] {
  if (first === undefined) return [];
  const most = Math.max(1_000 * Math.floor(plain.commandMs / 1_000), isKnownToFail ? GROWTH * first : 0);
  const durations: number[] = [];
  for (let ms = first; ms < most; durations.push(ms)) ms = Math.min(most, GROWTH * ms);
  return durations;
}

function singly(candidates: readonly Candidate[]): Attempt[] {
  return candidates.map((candidate) => [candidate]);
}
