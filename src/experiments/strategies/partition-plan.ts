/** The partitions that a search tries in a cluster, in their order. */

import { firstOfEach } from '#common/collections';
import { withoutDigits } from '../events/meaning.ts';
import type { Fault } from '../faults/actions.ts';
import { canMatch } from '../faults/matcher.ts';
import type { Run } from '../run.ts';
import type { Attempt } from './candidates.ts';
import type { Cluster, Point } from './points.ts';

/** A partition lasts until the command ends, or this long, or twice as long as a plain run. */
const LONG_MS = 8_000;
/** The times for which a write waits for a failover: that of a test's settings, and that of common defaults. */
const FAILOVER_MS = { quick: 4_000, slow: 15_000 };
/** The writes at which partitions begin, beside the first choice. */
const OTHER_TRIGGERS = 4;

type Shape = Pick<Fault, 'target' | 'others' | 'direction' | 'reset'> & {
  readonly ms?: number;
  /** How long the write that sets it off is held. */
  readonly waitMs?: number;
};

export function planPartitions(points: readonly Point[], { groups }: Cluster, plain: Run): Attempt[] {
  const [first, ...others] = triggersAmong(points, new Set([...groups.values()].flat()));
  if (first === undefined) return [];
  const isWritten = ([, names]: [string, readonly string[]]): number =>
    Number(names.includes(first.event.to ?? ''));
  const [main, ...rest] = [...groups].sort((a, b) => isWritten(b) - isWritten(a));
  const [group = '', replicas = []] = main ?? [];
  const [leader = group, follower] = rolesOf(group, replicas);
  const roles = rolesOf(group, replicas).map((target) => ({ target }));
  const hasPairs = follower !== undefined && [...groups.values()].flat().length > 2;
  const longMs = Math.max(LONG_MS, 1_000 * Math.ceil((2 * plain.commandMs) / 1_000));
  // Some systems only go wrong when they meet again.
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
  return [
    ...shapes.map((shape) => attemptOf(first, shape, longMs)),
    ...others
      .slice(0, OTHER_TRIGGERS)
      .flatMap((point) => roles.map((role) => attemptOf(point, role, longMs))),
    attemptOf(first, slow, longMs),
  ];
}

function rolesOf(group: string, replicas: readonly string[]): string[] {
  return replicas.length > 1 ? [`${group}.leader`, `${group}.follower`] : [...replicas];
}

/**
 * First the second write of the earliest form that repeats: what comes once is set-up, and one write has then gone well.
 * Then the same of the other forms, and other writes.
 */
function triggersAmong(points: readonly Point[], services: ReadonlySet<string>): Point[] {
  const requests = points.filter(
    ({ event }) => event.kind.canBeHeld && !event.isFromServer && !services.has(event.from),
  );
  const writes = requests.filter(({ event }) => event.meaning.access === 'write');
  // A write may be sent to each replica, or be tried again.
  const different = firstOfEach(writes.length > 0 ? writes : requests, ({ event }) => event.text);
  const forms = [...Map.groupBy(different, ({ event }) => event.meaning.form).values()];
  // Over HTTP, one form may have several operations, such as a put and a read that is posted.
  const repeated = forms.flatMap((form) => {
    const operations = repeating(
      Map.groupBy(form, ({ event }) => withoutDigits(event.meaning.head)).values(),
    );
    return operations.length > 0 ? operations : repeating([form]);
  });
  const [main = different] = repeated;
  return [
    ...new Set([...repeated.map(([, second]) => second), main[1], main[0], main.at(-1), ...different]),
  ].filter((point) => point !== undefined);
}

function repeating(groups: Iterable<Point[]>): Point[][] {
  return [...groups].filter(({ length }) => length > 1);
}

function attemptOf(point: Point, { waitMs, ms, ...shape }: Shape, longMs: number): Attempt {
  const hold = { action: 'hold' as const, ...point.selector };
  const nth = point.matches().filter((event) => canMatch(hold, event, () => true)).length;
  const aim = { ...point.selector, ...(nth > 1 && { nth }) };
  return [
    { point, fault: { action: 'partition', ...shape, ms: ms ?? longMs, ...aim } },
    ...(waitMs === undefined ? [] : [{ point, fault: { action: 'hold' as const, ms: waitMs, ...aim } }]),
  ];
}
