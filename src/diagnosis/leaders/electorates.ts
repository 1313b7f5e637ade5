import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { observationsOf } from '../case.ts';
import type { ClusterModel } from '../hypothesis.ts';

/** What only those say who have a vote. */
const BALLOTS = ['election-started', 'vote-granted', 'vote-refused'];
export const VOTING = [...BALLOTS, 'role-primary', 'role-replica'];

/** Members of one software; where only some of them vote (servers among their agents), those, and who could not by `untilMs`. */
export function electoratesOf({ input, crashes, pauses }: ClusterModel, untilMs = input.endMs): Node[][] {
  const families = groupBy(input.nodes, ({ cluster: family }) => family);
  const voting = new Set(observationsOf(input, VOTING).map(({ observer }) => observer));
  const ballots = observationsOf(input, BALLOTS);
  const away = new Set(
    [...crashes, ...pauses].filter(({ fromMs }) => fromMs <= untilMs).map(({ node }) => node),
  );
  return [...families.values()].map((members) => {
    // Where only winners tell of elections, the silence of a member says nothing of its vote.
    const areTold = ballots.some(({ observer }) => members.includes(observer) && !away.has(observer));
    const voters = members.filter((node) => away.has(node) || voting.has(node));
    return areTold && voters.length >= 3 ? voters : members;
  });
}
