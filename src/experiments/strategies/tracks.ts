/** Plans a search as several tracks, which take turns. Each tries one sort of fault, stage by stage. */

import { firstOfEach, maxBy } from '#common/collections';
import type { Action } from '#common/fault';
import { KINDS } from '../events/kinds.ts';
import { type Namer, ownLineOf } from '../events/names.ts';
import { News } from '../events/news.ts';
import { ACTIONS, isOrdering, UNTIL_MS } from '../faults/actions.ts';
import type { Run } from '../run.ts';
import { type Attempt, type Candidate, candidatesOf, type Planning, withPartners } from './candidates.ts';
import type { Point } from './points.ts';
import type { Stage, Track } from './schedule.ts';

/** The points of a form that get a duration, a cut or a kill before any later one. */
const FIRST_OF_FORM = 3;
/** Quiet must last longer than the scenario's own pauses. Longer ones are left to the durations. */
const QUIET = { minMs: 130, maxMs: 700, factor: 1.5 };
/** The holds of one run may about double its time. */
const HOLDS_PER_RUN = { least: 4, most: 12 };
/** Each round of durations lasts this many times as long as the one before. */
const GROWTH = 4;
/** The search for an order has the first runs to itself, since it is quick and finds most. */
const OPENING_RUNS = 4;

export interface Scenario extends Planning {
  readonly plain: Run;
  readonly actions: readonly Action[];
  readonly nameOf: Namer;
  /** Whether the failure is known to exist, which is worth longer delays. */
  readonly isKnownToFail: boolean;
}

export function planTracks(points: readonly Point[], scenario: Scenario): Track[] {
  const levels = [...Map.groupBy(scenario.actions, (action) => ACTIONS[action].search.level)]
    .sort(([a], [b]) => a - b)
    .map(([, actions]) => actions);
  return [
    ...orderTracks(candidatesOf(points, scenario.actions.filter(isOrdering), UNTIL_MS, scenario), scenario),
    ...levels.map((actions, i) => levelTrack(points, actions, levels.slice(0, i), scenario)),
  ];
}

/** The mildest of some actions that can fire at a point. */
export function mildestAt({ place }: Point, actions: readonly Action[]): Action | undefined {
  const possible = actions.filter((action) => ACTIONS[action].search.variantsAt(place).length > 0);
  return maxBy(possible, (action) => -ACTIONS[action].search.level);
}

/** The mildest fault at each of some points that are still untried. A reply is held too if it may become stale. */
export function planRest(points: readonly Point[], scenario: Scenario): Track[] {
  return [...Map.groupBy(points, (point) => mildestAt(point, scenario.actions))].flatMap(([action, some]) => {
    if (action === undefined) return [];
    if (isOrdering(action)) {
      const holds = candidatesOf(some, [action], UNTIL_MS, scenario);
      const needed = holds.filter(({ point, fault }) => !fault.reply || point.replyWeight > 0);
      return orderTracks(needed, scenario).slice(-1);
    }
    const attempts = singly(candidatesOf(some, [action], ACTIONS[action].search.ms, scenario));
    const stage = { attempts: firstOfEach(attempts, ([one]) => one?.point), perRun: 1 };
    return { stages: [{ ...stage, isSequential: true, isRetried: false }], fromRun: 0, share: 1 };
  });
}

/** Holds until a conflicting message has passed, in turn with holds until things are quiet. */
function orderTracks(candidates: readonly Candidate[], { plain, nameOf }: Scenario): Track[] {
  const quietMs = quietOf(plain);
  const perRun = Math.min(
    HOLDS_PER_RUN.most,
    Math.max(HOLDS_PER_RUN.least, Math.round((2 * plain.commandMs) / quietMs)),
  );
  const quiet = candidates.map(({ point, fault }) => ({ point, fault: { ...fault, quiet_ms: quietMs } }));
  const pairs = quiet.flatMap(({ point, fault }) => {
    const { rival } = point;
    const on = rival && (fault.reply ? point.replyWeight : point.weight) > 0 ? nameOf(rival) : '';
    const at = rival && point.selector.at && ownLineOf(rival);
    return on === '' ? [] : { point, fault: { ...fault, until: at ? { on, at } : on } };
  });
  return [pairs, quiet].map((some) => ({
    stages: [{ attempts: singly(some), perRun, isSequential: true, isRetried: true }],
    fromRun: 0,
    share: 1,
  }));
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

/** The first points; longer delays; two faults together; the later points. @param milder the actions of the levels before */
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
    stageOf(singly(candidatesOf(some, actions, duration, scenario)));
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
  // The search for an order has had every point.
  const later = actions.some(isOrdering) ? [] : [at(late)];
  return {
    stages: [at(early), ...longer, ...together, ...later],
    // What was asked for gets its share from the start.
    fromRun: isHarmful ? 0 : OPENING_RUNS,
    share: isHarmful ? 2 : 1,
  };
}

/** They grow to the whole seconds that the scenario lasts. */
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
