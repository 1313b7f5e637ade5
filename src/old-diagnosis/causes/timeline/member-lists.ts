import { groupBy } from '../../../common/collections.ts';
import type { Node } from '../../../system/node.ts';
import { placeOf } from '../../records/nodes/evidence.ts';
import type { Observation, ObservationIndex } from '../../records/observations/observation.ts';

/** A list below this share of the previous one's size is skipped: it lists something else, such as those that left. */
const MIN_REMAINING_SHARE = 0.3;

/**
 * Derives `member-removed` where a member list lacks a node that the list before had, and `member-joined` where a
 * removed node is listed again.
 */
export function memberListChanges(observations: ObservationIndex): Observation[] {
  const lines = new Map(observations.find(['members-listed']).map((list) => [placeOf(list), list]));
  const lists = [...lines.values()].filter((list) => membersOf(list).size > 0);
  return [...groupBy(lists, ({ observer }) => observer.cluster).values()].flatMap(changesInCluster);
}

function changesInCluster(lists: readonly Observation[]): Observation[] {
  const changes: Observation[] = [];
  const lastListOf = new Map<Node, ReadonlySet<Node>>();
  const removedBy = new Map<Node, Set<Node>>();
  let lastList: ReadonlySet<Node> | undefined;
  for (const list of lists) {
    const { observer } = list;
    const members = membersOf(list);
    const before = lastListOf.get(observer) ?? lastList ?? members;
    lastListOf.set(observer, members);
    lastList = members;
    if (members.size < before.size * MIN_REMAINING_SHARE) continue;

    const removed = [...before].filter((node) => node !== observer && !members.has(node));
    for (const node of removed) removedBy.set(node, (removedBy.get(node) ?? new Set<Node>()).add(observer));
    if (removed.length > 0) changes.push(changeOf(list, 'member-removed', removed));

    const returned = [...members].filter((node) => removedBy.has(node));
    // A removed node that lists itself has rejoined those that removed it.
    const joined = returned.flatMap((node) => (node === observer ? [...(removedBy.get(node) ?? [])] : node));
    for (const node of returned) removedBy.delete(node);
    if (joined.length > 0) changes.push(changeOf(list, 'member-joined', joined));
  }
  return changes;
}

function membersOf({ named }: Observation): Set<Node> {
  return new Set(named.filter(({ streams }) => streams.length > 0));
}

function changeOf(
  list: Observation,
  signal: 'member-removed' | 'member-joined',
  subjects: Node[],
): Observation {
  const tone = signal === 'member-removed' ? 'bad' : 'good';
  return { ...list, signal, tone, subjects, named: [list.observer, ...subjects] };
}
