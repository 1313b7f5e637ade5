import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, observationsOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import type { Leadership } from './leadership.ts';

/**
 * Who last took the lead before a time; where nobody says so, the node that more others replicate from than any other, and at
 * least two unless there is but one other. Among the servers of one `protocol` where that is given: an application may have a
 * cache and a database. Of the only server of a protocol nobody needs to say it.
 */
export function primaryAt(
  input: Case,
  { reigns }: Leadership,
  timeMs: number,
  protocol: string | undefined,
): Node | undefined {
  const isCalled = (node: Node): boolean => protocol === undefined || node.protocol === protocol;
  const reign = reigns.findLast(({ startMs, leader }) => startMs <= timeMs && isCalled(leader));
  const [only, ...others] = protocol === undefined ? [] : input.directory.nodes.filter(isCalled);
  return (
    reign?.leader ??
    followedByMost(input, timeMs, isCalled, others.length === 1 ? 1 : 2) ??
    (others.length === 0 ? only : undefined)
  );
}

function followedByMost(
  input: Case,
  toMs: number,
  isCalled: (node: Node) => boolean,
  least: number,
): Node | undefined {
  const resumed = observationsOf(input, ['replication-resumed'], { toMs });
  const [first, second] = [...groupBy(resumed, ({ subjects }) => subjects[0])]
    .map(([node, told]) => ({ node, followers: distinct(told.map(({ observer }) => observer)).length }))
    .filter(({ node }) => node !== undefined && isCalled(node))
    .sort((a, b) => b.followers - a.followers);
  return first && first.followers >= least && first.followers > (second?.followers ?? 0)
    ? first.node
    : undefined;
}
