import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import type { Edge } from './reachability.ts';

/** How often one node came back and trouble with it came again, as the one of its fellows tells who saw most. */
export function flapsOf(edges: readonly Edge[], recovered: readonly Observation[], node: Node): number {
  const own = edges.filter((edge) => edge.observer === node || edge.subject === node);
  const fellows = groupBy(own, ({ observer, subject }) => (observer === node ? subject : observer));
  const told = recovered.filter(({ observer, subjects }) => observer === node || subjects.includes(node));
  const toldOf = (fellow: Node): Observation[] =>
    told.filter(({ observer, subjects }) =>
      observer === node ? subjects.length === 0 || subjects.includes(fellow) : observer === fellow,
    );
  return Math.max(0, ...[...fellows].map(([fellow, between]) => returnsOf(between, toldOf(fellow))));
}

/** Where the first absence takes so much of the whole time, the rest is its aftermath: old suspicions that run out. */
const ONE_ABSENCE = 0.6;

function returnsOf(edges: readonly Edge[], recovered: readonly Observation[]): number {
  const startMs = edges[0]?.timeMs ?? 0;
  const backAfterMs: number[] = [];
  let troubleMs = startMs;
  for (const seen of recovered) {
    if (seen.timeMs < troubleMs) continue;
    const next = edges.find((edge) => edge.timeMs > seen.timeMs + 1_000);
    backAfterMs.push(seen.timeMs - startMs);
    if (!next) break;
    troubleMs = next.timeMs;
  }
  return (backAfterMs[0] ?? 0) > (backAfterMs.at(-1) ?? 0) * ONE_ABSENCE ? 1 : backAfterMs.length;
}

/** Complaints of one time of trouble come at this pace; between two such times is at least so much calm. */
const PACE_MS = 4_500;
const CALM_MS = 7_000;
const LEAST_COMPLAINTS = 3;

/**
 * How often one fellow's complaints of a node came in a bunch, with calm between: one that stays away is missed at one pace
 * all the time, or ever more seldom.
 */
export function bunchesOf(input: Case, edges: readonly Edge[], node: Node): number {
  // Who opens a circuit breaker does not try meanwhile.
  const span = { fromMs: edges[0]?.timeMs ?? 0, toMs: edges.at(-1)?.timeMs ?? 0 };
  const resting = observationsOf(input, ['circuit-open'], span).map(({ observer }) => observer);
  // Requests that wait side by side give up in bunches by themselves.
  const told = edges.filter(
    ({ observer, subject, seen }) =>
      subject === node &&
      observer !== node &&
      seen.signal !== 'request-timeout' &&
      !resting.includes(observer),
  );
  const each = [...groupBy(told, ({ observer }) => observer).values()];
  const bunches = Math.max(0, ...each.map((own) => bunchesIn(distinct(own.map(({ timeMs }) => timeMs)))));
  // Members that probe each other in turn miss one in bunches too; the node itself then finds no way out in between.
  const stranded = edges.filter(({ observer, seen }) => observer === node && seen.signal === 'no-route');
  return isUnbroken(stranded, told) ? 0 : bunches;
}

const MOST = 0.6;

/** Whether complaints come without a calm, for most of the time of others. */
function isUnbroken(some: readonly Edge[], others: readonly Edge[]): boolean {
  const lengthOf = (list: readonly Edge[]): number => (list.at(-1)?.timeMs ?? 0) - (list[0]?.timeMs ?? 0);
  return (
    lengthOf(some) > lengthOf(others) * MOST &&
    some.every(({ timeMs }, i) => timeMs - (some[i - 1]?.timeMs ?? timeMs) < CALM_MS)
  );
}

function bunchesIn(times: readonly number[]): number {
  const sizes = [1];
  for (const [i, timeMs] of times.slice(1).entries()) {
    const gapMs = timeMs - (times[i] ?? 0);
    if (gapMs > PACE_MS && gapMs < CALM_MS) return 0;
    if (gapMs <= PACE_MS) sizes.push((sizes.pop() ?? 0) + 1);
    else sizes.push(1);
  }
  return sizes.filter((size) => size >= LEAST_COMPLAINTS).length;
}
