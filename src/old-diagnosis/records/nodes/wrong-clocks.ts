import type { Signal } from '../../../catalog/patterns/names.ts';
import { groupBy, maxBy } from '../../../common/collections.ts';
import { median } from '../../../common/statistics/quantile.ts';
import type { Node } from '../../../system/node.ts';
import { CLOCK_TOLERANCE_MS, MIN_OUTAGE_MS, SAME_MOMENT_MS } from '../../read/time-scales.ts';
import type { Observation } from '../observations/observation.ts';
import type { ClusterEvidence, SharedMoment, WrongClock } from './evidence.ts';

/** How far one clock is ahead of another, and the events that show it. */
type Offset = Omit<WrongClock, 'node'>;
/** For each node, the offsets of the other clocks from its own. */
type Offsets = ReadonlyMap<Node, ReadonlyMap<Node, Offset>>;

/** Signals that both ends of a connection log at the same moment. */
const LINK_EVENTS: ReadonlySet<Signal> = new Set([
  'connection-established',
  'peer-reachable',
  'member-joined',
  'vote-granted',
  'replication-resumed',
  'replication-diverged',
  'partition-detected',
]);
/** Signals that all nodes log about a third at the same moment. Timeouts are left out: each expires on its own. */
const BROADCAST_EVENTS: ReadonlySet<Signal> = new Set([
  ...LINK_EVENTS,
  'connection-reset',
  'connection-refused',
  'peer-unreachable',
  'member-removed',
  'member-left',
  'leader-elected',
  'leader-stepped-down',
  'failover-started',
  'higher-term-seen',
  'vote-refused',
  'full-resync',
  'replication-broken',
]);
/** Events that are logged more often than this cannot be paired. */
const MAX_OCCURRENCES = { perNode: 8, total: 64 };
const MAX_OFFSET_MS = 900_000;
/** A clock is wrong only beyond this offset. A busy node with a correct clock can log every event this much later. */
const MIN_OFFSET_MS = 700;
/** Two nodes log one event within this time, if their timestamps are that precise. */
const JITTER_MS = 100;
/** Offsets are distinct if they differ by this many times the jitter. */
const DISTINCT_FACTOR = 4;
/** An offset needs this many more events than any other. */
const MIN_LEAD = 2;

/**
 * Finds the clocks that differ from the others by a constant amount, by comparing the times at which nodes log the same
 * events. The median clock counts as correct.
 */
export function wrongClocks({ observations }: Pick<ClusterEvidence, 'observations'>): WrongClock[] {
  const offsets = offsetsOf(sharedMoments(observations));
  const compared = new Set<Node>();
  return [...offsets.keys()].flatMap((node) => {
    if (compared.has(node)) return [];
    const clocks = clocksRelativeTo(node, offsets).sort((a, b) => a.aheadMs - b.aheadMs);
    for (const clock of clocks) compared.add(clock.node);
    const reference = clocks[(clocks.length - 1) >> 1]?.node ?? node;
    const wrong = clocksRelativeTo(reference, offsets).filter(
      ({ aheadMs, moments }) => Math.abs(aheadMs) > MIN_OFFSET_MS && moments.length > 0,
    );
    const corrections = new Map(wrong.map((clock) => [clock.node, clock.aheadMs]));
    return wrong.filter((clock) => isConsistent(clock, corrections, offsets));
  });
}

/** All pairs of records from different nodes that may describe the same event, in both orders. */
function sharedMoments(observations: readonly Observation[]): SharedMoment[] {
  const keyed = observations.flatMap((line) =>
    line.untimed ? [] : eventKeys(line).map((key) => ({ key, line })),
  );
  return [...groupBy(keyed, ({ key }) => key)].flatMap(([key, group]) => {
    const lines = group.map(({ line }) => line);
    const occurrences = [...groupBy(lines, ({ observer }) => observer).values()].flatMap((own) => {
      // A term begins once, however often it is mentioned afterward.
      const firsts = key.startsWith('term ') ? own.slice(0, 1) : firstOfBursts(own, ({ timeMs }) => timeMs);
      return firsts.length > MAX_OCCURRENCES.perNode ? [] : firsts;
    });
    if (occurrences.length > MAX_OCCURRENCES.total) return [];
    return occurrences
      .flatMap((one) => occurrences.map((other) => ({ one, other, apartMs: other.timeMs - one.timeMs })))
      .filter(
        ({ one, other, apartMs }) => one.observer !== other.observer && Math.abs(apartMs) <= MAX_OFFSET_MS,
      );
  });
}

/** Names for the events that a record reports. They are the same on every node that logs the event. */
function eventKeys({
  signal,
  attrs: { term },
  observer,
  subjects: [subject, ...more],
}: Observation): string[] {
  const keys = term ? [`term ${term}`, `term ${term} ${signal}`] : [];
  if (subject === undefined || more.length > 0) return keys;
  if (BROADCAST_EVENTS.has(signal)) keys.push(`${signal} of ${subject.name}`);
  if (LINK_EVENTS.has(signal)) keys.push(`${signal} between ${[observer.name, subject.name].sort()}`);
  return keys;
}

/** The items that are more than `gapMs` later than the one that was kept before them. */
function firstOfBursts<T>(items: readonly T[], timeOf: (item: T) => number, gapMs = SAME_MOMENT_MS): T[] {
  const firsts: T[] = [];
  let lastMs = -Infinity;
  for (const item of items.toSorted((a, b) => timeOf(a) - timeOf(b))) {
    if (timeOf(item) - lastMs <= gapMs) continue;
    firsts.push(item);
    lastMs = timeOf(item);
  }
  return firsts;
}

function offsetsOf(moments: readonly SharedMoment[]): Offsets {
  const offsets = new Map<Node, Map<Node, Offset>>();
  for (const [node, own] of groupBy(moments, ({ one }) => one.observer)) {
    const fromNode = new Map<Node, Offset>();
    for (const [peer, shared] of groupBy(own, ({ other }) => other.observer)) {
      const offset = offsetBetween(shared);
      if (offset) fromNode.set(peer, offset);
    }
    offsets.set(node, fromNode);
  }
  return offsets;
}

/** The offset that most events of two nodes agree on: 0 if any is simultaneous, undefined if none stands out. */
function offsetBetween(moments: readonly SharedMoment[]): Offset | undefined {
  const isCoarse = (['one', 'other'] as const).some((side) =>
    moments.every((moment) => moment[side].timeMs % SAME_MOMENT_MS === 0),
  );
  const jitterMs = isCoarse ? SAME_MOMENT_MS : JITTER_MS;
  const areDistinct = (aMs: number, bMs: number): boolean => Math.abs(aMs - bMs) > DISTINCT_FACTOR * jitterMs;
  if (!moments.every(({ apartMs }) => areDistinct(apartMs, 0))) return { aheadMs: 0, moments: [] };
  const bins = groupBy(moments, ({ apartMs }) => Math.round(apartMs / jitterMs));
  const guesses = [...bins.keys()].map((bin): Offset => {
    const near = [bin - 1, bin, bin + 1]
      .flatMap((each) => bins.get(each) ?? [])
      .filter(({ apartMs }) => Math.abs(apartMs - bin * jitterMs) <= jitterMs);
    return {
      aheadMs: bin * jitterMs,
      moments: firstOfBursts(near, ({ one }) => one.timeMs, CLOCK_TOLERANCE_MS),
    };
  });
  const votesOf = (guess: Offset | undefined): number => guess?.moments.length ?? 0;
  const best = maxBy(guesses, votesOf);
  if (best === undefined) return undefined;
  const others = guesses.filter(({ aheadMs }) => areDistinct(aheadMs, best.aheadMs));
  if (votesOf(best) - votesOf(maxBy(others, votesOf)) < MIN_LEAD || mayBePolling(best)) return undefined;
  return { ...best, aheadMs: Math.round(median(best.moments.map(({ apartMs }) => apartMs))) };
}

/**
 * Whether an offset is short and rests only on events about a third node. Two nodes that poll a third every few seconds
 * learn of each change a constant time apart.
 */
function mayBePolling({ aheadMs, moments }: Offset): boolean {
  const isAboutThird = ({ one, other }: SharedMoment): boolean =>
    one.attrs.term === undefined && one.subjects[0] === other.subjects[0];
  return Math.abs(aheadMs) < MIN_OUTAGE_MS && moments.every(isAboutThird);
}

/** The offsets of all clocks that can be compared with one node's, directly or through others. */
function clocksRelativeTo(reference: Node, offsets: Offsets): WrongClock[] {
  const clocks = new Map<Node, WrongClock>([[reference, { node: reference, aheadMs: 0, moments: [] }]]);
  for (const known of clocks.values()) {
    for (const [node, { aheadMs, moments }] of offsets.get(known.node) ?? [])
      if (!clocks.has(node)) clocks.set(node, { node, aheadMs: known.aheadMs + aheadMs, moments });
  }
  return [...clocks.values()];
}

/** Whether most offsets that were measured from a clock disappear once the wrong clocks are corrected. */
function isConsistent(
  { node, aheadMs }: WrongClock,
  corrections: ReadonlyMap<Node, number>,
  offsets: Offsets,
): boolean {
  const toleranceMs = Math.max(MIN_OFFSET_MS, Math.abs(aheadMs) / DISTINCT_FACTOR);
  const residuals = [...(offsets.get(node) ?? [])].map(
    ([peer, offset]) => aheadMs + offset.aheadMs - (corrections.get(peer) ?? 0),
  );
  return residuals.filter((ms) => Math.abs(ms) <= toleranceMs).length * 2 > residuals.length;
}
