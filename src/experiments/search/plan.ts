/** Orders the faults of a search: the mildest action first, the first points of each kind first, and then pairs. */

import { groupBy } from '../../common/collections.ts';
import type { Action, Fault } from '../../common/fault.ts';
import type { Point } from './points.ts';

/** The points of a kind that are tried with every action before any later one. */
const FIRST_OF_KIND = 3;

/** The actions from the mildest, each with how many of its faults share a run, and how long they last at first. */
const LEVELS: readonly { actions: readonly Action[]; perRun: number; ms?: number }[] = [
  { actions: ['hold'], perRun: 4, ms: 500 },
  { actions: ['pause', 'isolate'], perRun: 2, ms: 1_000 },
  { actions: ['cut'], perRun: 3 },
  { actions: ['kill'], perRun: 1 },
];

export interface Candidate {
  readonly point: Point;
  readonly fault: Fault;
}

/** Candidates that are tried a few at a time. A stage of pairs has two such lists, and takes from both for each run. */
export type Stage = readonly { readonly untried: Candidate[]; readonly perRun: number }[];

export interface Planning {
  readonly actions: readonly Action[];
  /** The services that a fault can hit. */
  readonly services: ReadonlySet<string>;
  /** From 0 to 1. */
  random(): number;
}

/** @returns the stages for the first points of each kind, and those that follow while the budget lasts */
export function planStages(points: readonly Point[], planning: Planning): { first: Stage[]; later: Stage[] } {
  const [early = [], late = []] = [true, false].map((isEarly) =>
    points.filter(({ rank }) => rank < FIRST_OF_KIND === isEarly),
  );
  const levels = LEVELS.filter(({ actions }) => actions.some((action) => planning.actions.includes(action)));
  const listOf = (own: readonly Point[], level: (typeof LEVELS)[number]): Stage[number] => ({
    untried: candidatesOf(own, level, planning),
    perRun: level.perRun,
  });
  // The harshest pairs first, since the delays have been combined with each other all along.
  const pairs = levels.flatMap((level, i) => levels.slice(0, i).map((milder) => [milder, level])).reverse();
  return {
    first: levels.map((level) => [listOf(early, level)]),
    later: [
      ...pairs.slice(0, 1).map((pair) => pair.map((level) => listOf(early, level))),
      ...levels.map((level) => [listOf(late, level)]),
      ...pairs.slice(1).map((pair) => pair.map((level) => listOf(early, level))),
    ],
  };
}

/** Takes the candidates of the next run. Two delays at one kind of point would often cancel each other. */
export function nextBatch(stage: Stage): Candidate[] {
  if (stage.some(({ untried }) => untried.length === 0)) return [];
  return stage.flatMap(({ untried, perRun }) => {
    const byKind = groupBy(untried, ({ point }) => point.kind);
    const batch = [...byKind.values()].slice(0, perRun).flatMap(([first]) => first ?? []);
    for (const candidate of batch) untried.splice(untried.indexOf(candidate), 1);
    return batch;
  });
}

function candidatesOf(
  points: readonly Point[],
  { actions, ms }: (typeof LEVELS)[number],
  planning: Planning,
): Candidate[] {
  const chosen = actions.filter((action) => planning.actions.includes(action));
  return points
    .flatMap((point) =>
      chosen.flatMap((action) =>
        variantsOf(point, action, planning.services).map((variant) => {
          const nth =
            variant.target === undefined && action !== 'hold' && action !== 'cut'
              ? point.nth.ofServices
              : point.nth.ofAll;
          const fault = { action, ...(ms && { ms }), on: point.on, ...(nth > 1 && { nth }), ...variant };
          return {
            point,
            fault,
            order: point.rank - point.weight + Number(variant.reply ?? 0) + 2 * planning.random(),
          };
        }),
      ),
    )
    .sort((a, b) => a.order - b.order);
}

function variantsOf(
  { message, isFromService }: Point,
  action: Action,
  services: ReadonlySet<string>,
): Pick<Fault, 'reply' | 'target'>[] {
  const ofReply = message?.hasReply ? [{ reply: true }] : [];
  if (action === 'hold') return message ? [{}, ...ofReply] : [];
  // To cut the test's own connections proves nothing.
  if (action === 'cut') return message && isFromService ? [{}, ...ofReply] : [];
  if (action !== 'kill' || message === undefined) return isFromService ? [{}] : [];
  return [...(isFromService ? ofReply : []), ...(services.has(message.to) ? [{ target: message.to }] : [])];
}

/** The Park-Miller generator. */
export function seededRandom(seed: number): () => number {
  const modulus = 2 ** 31 - 1;
  let state = ((seed * 7_919) % (modulus - 1)) + 1;
  return () => {
    state = (state * 48_271) % modulus;
    return state / modulus;
  };
}
