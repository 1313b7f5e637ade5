/**
 * Plans the partitions that a search tries in a cluster, in order. Each has a trigger, the request at which it begins
 * (see partition-triggers.ts), and a shape: who is cut off from whom, in which direction and for how long.
 */

import type { Fault } from '../faults/actions.ts';
import type { Run } from '../run.ts';
import { type Attempt, faultAt } from './candidates.ts';
import { triggersAmong } from './partition-triggers.ts';
import type { Point } from './point.ts';
import type { Cluster } from './points.ts';

/**
 * A partition lasts 8 s, or twice as long as a plain run if that is longer (12 s for 6 s), unless the command ends
 * first.
 */
const LONG_MS = 8_000;
/**
 * How long the trigger is held so that a failover can happen: 4 s suits a test's settings, and 15 s common defaults.
 */
const FAILOVER_MS = { quick: 4_000, slow: 15_000 };
/** The triggers of two other phases are tried early, in case the likeliest trigger is only part of the set-up. */
const EARLY_PHASES = 2;
/** After every two shapes at the likeliest trigger comes one attempt at a trigger of those other phases. */
const SHAPES_IN_A_ROW = 2;
/** Near the end, four further triggers are tried. */
const OTHER_TRIGGERS = 4;

type Shape = Pick<Fault, 'target' | 'others' | 'direction' | 'reset'> & {
  readonly ms?: number;
  /** How long the trigger is held. */
  readonly waitMs?: number;
};

export function planPartitions(points: readonly Point[], { groups }: Cluster, plain: Run): Attempt[] {
  const { ofPhases, others } = triggersAmong(points, plain.events, new Set([...groups.values()].flat()));
  const [first, ...phases] = ofPhases;
  if (first === undefined) return [];
  const isWritten = ([, names]: [string, readonly string[]]): number =>
    Number(names.includes(first.event.to ?? ''));
  const [main, ...rest] = [...groups].sort((a, b) => isWritten(b) - isWritten(a));
  const [group = '', replicas = []] = main ?? [];
  const [leader = group, follower] = rolesOf(group, replicas);
  const roles = rolesOf(group, replicas).map((target) => ({ target }));
  const hasPairs = follower !== undefined && [...groups.values()].flat().length > 2;
  const longMs = Math.max(LONG_MS, 1_000 * Math.ceil((2 * plain.commandMs) / 1_000));
  // Some systems only go wrong when a partition heals, so some partitions end halfway through the rest of the run.
  const healingMs = 250 * Math.ceil(((plain.events.at(-1)?.timeMs ?? 0) - first.event.timeMs) / 2 / 250);
  const shapes: Shape[] = [
    ...roles,
    ...(hasPairs ? [{ target: leader, others: follower }] : []),
    { target: leader, direction: 'out' },
    { target: leader, direction: 'in' },
    ...roles.map((role) => ({ ...role, reset: true })),
    { target: leader, waitMs: FAILOVER_MS.quick },
    // The roles may be mistaken, and the follower that gets the writes has not had its turn.
    ...(replicas.length > 2 ? replicas.map((target) => ({ target })) : []),
    ...(hasPairs && replicas.length > 2
      ? replicas.slice(0, 2).map((name) => ({ target: name, others: replicas.at(-1) }))
      : []),
    ...(replicas.length > 3 ? [{ target: [leader, `${group}.follower`] }] : []),
    ...rest.flatMap(([name, members]) =>
      (members.length > 1 ? [name, `${name}.leader`] : [name]).map((target) => ({ target })),
    ),
    ...(healingMs > 0 ? roles.map((role) => ({ ...role, ms: healingMs })) : []),
    ...(follower === undefined
      ? []
      : (['out', 'in'] as const).map((direction) => ({ target: follower, direction }))),
  ];
  const slow = { target: leader, waitMs: FAILOVER_MS.slow, ms: Math.max(longMs, 2 * FAILOVER_MS.slow) };
  const early = roles.flatMap((role) =>
    phases.slice(0, EARLY_PHASES).map((point) => attemptOf(point, role, longMs)),
  );
  const inTurns = shapes.flatMap((shape, i) => [
    attemptOf(first, shape, longMs),
    ...((i + 1) % SHAPES_IN_A_ROW === 0 ? early.splice(0, 1) : []),
  ]);
  return [
    ...inTurns,
    ...early,
    ...phases
      .slice(0, 1)
      .flatMap((point) => shapes.slice(roles.length).map((shape) => attemptOf(point, shape, longMs))),
    ...[...phases.slice(EARLY_PHASES), ...others]
      .slice(0, OTHER_TRIGGERS)
      .flatMap((point) => roles.map((role) => attemptOf(point, role, longMs))),
    attemptOf(first, slow, longMs),
  ];
}

function rolesOf(group: string, replicas: readonly string[]): string[] {
  return replicas.length > 1 ? [`${group}.leader`, `${group}.follower`] : [...replicas];
}

function attemptOf(point: Point, { waitMs, ms, ...shape }: Shape, longMs: number): Attempt {
  const { action: _hold, ...aim } = faultAt(point, { action: 'hold' }, {}, () => true);
  return [
    { point, fault: { action: 'partition', ...shape, ms: ms ?? longMs, ...aim } },
    ...(waitMs === undefined ? [] : [{ point, fault: { action: 'hold' as const, ms: waitMs, ...aim } }]),
  ];
}
