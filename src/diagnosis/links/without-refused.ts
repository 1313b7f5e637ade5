import type { Node } from '../../nodes/node-directory.ts';
import { isClosedAtOneBlow } from '../absences/closed-at-one-blow.ts';
import { isGoneSince } from '../absences/gone-silent.ts';
import { type ClusterModel, distinct } from '../hypothesis.ts';
import { CLOSED, GIVEN_UP } from '../signal-groups.ts';
import type { Edge, Outage } from './reachability.ts';

/** Who writes so many records meanwhile does its work. */
const AT_WORK = 5;

/**
 * Those who lost others, and whom nobody lost, are not cut off where the machine of one refuses them and none of the others
 * says a word meanwhile, or where these are fellows that are never heard of again: then they are gone. Not so where somebody
 * else works on and misses none of them.
 */
export function withoutRefused(model: ClusterModel, outage: Outage, cover: readonly Node[]): readonly Node[] {
  const lost = distinct(outage.edges.map(({ subject }) => subject));
  if (lost.length < 2 || cover.some((node) => lost.includes(node))) return cover;
  if (lost.some((node) => recordsOf(model, outage, node) > 0)) return cover;
  const others = model.input.nodes.filter((node) => !cover.includes(node));
  if (others.some((node) => recordsOf(model, outage, node) >= AT_WORK)) return cover;
  const areGone = lost.every(
    (node) =>
      cover.some(({ cluster: family }) => family === node.cluster) &&
      isGoneSince(model.input, node, outage.startMs),
  );
  return areGone || lost.some((node) => looksDead(model, outage, node)) ? lost : cover;
}

/** Callers may tell of their last refusals when it is back, and it may miss others then: so long a silence before that is enough. */
export const DEAD_MS = 20_000;

/** Refused or reset by its machine, and not a word from itself meanwhile, or for long. */
export function looksDead(model: ClusterModel, outage: Outage, node: Node): boolean {
  const about = outage.edges.filter((edge) => edge.subject === node);
  if (node.streams.length === 0 && wasClosedForAll(about)) return true;
  const refused = about.filter((edge) => edge.seen.signal === 'connection-refused').length;
  // A log that is hardly timed has no count of its records.
  const { startMs } = outage;
  const isAllClosed = about.every(({ seen }) => CLOSED.includes(seen.signal));
  const endMs = isAllClosed ? Math.min(outage.endMs, startMs + DEAD_MS) : outage.endMs;
  const spoke =
    recordsOf(model, { ...outage, endMs }, node) > 0 ||
    outage.edges.some(({ observer, seen }) => observer === node && !seen.untimed && seen.timeMs <= endMs);
  return refused >= about.length * 0.3 && refused > 0 && !spoke;
}

/** Whether its fellows, and not mere callers, found their connections closed at one blow. */
function wasClosedForAll(about: readonly Edge[]): boolean {
  const isMember = about.some(
    ({ observer, subject, seen }) => observer.cluster === subject.cluster || GIVEN_UP.includes(seen.signal),
  );
  return isMember && isClosedAtOneBlow(about.map(({ seen }) => seen));
}

/** How much a node wrote while others were missed. */
function recordsOf({ input }: ClusterModel, { startMs, endMs }: Outage, node: Node): number {
  return input.activity.get(node)?.count(startMs, endMs) ?? 0;
}
