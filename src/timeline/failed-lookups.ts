import { placeOf, placesOf } from '../evidence/evidence.ts';
import type { Observation } from '../evidence/observation.ts';
import { UNREACHABLE } from '../evidence/signal-groups.ts';
import { groupBy, soleItem } from '../statistics/collections.ts';
import type { Node } from '../topology/node.ts';
import { episodesOf } from './episodes.ts';
import { gapsAround, type LogGaps } from './log-gaps.ts';
import type { Observed } from './observed.ts';

/**
 * Decides what each failed lookup shows. A container's name disappears with it, so a lookup that fails while its node is
 * down is a refused connection. Any other lookup says nothing about reachability, because no connection was attempted.
 */
export function classifyLookups({ observations }: Observed, gaps: LogGaps): Observation[] {
  const lookups = observations.find(['dns-failure'], { baseline: true });
  const vanished = new Map<Observation, Node>();
  for (const [node, own] of groupBy(lookups, nameSought))
    for (const episode of episodesOf(own))
      if (node && gapsAround(gaps.get(node) ?? [], episode).length > 0)
        for (const lookup of episode) vanished.set(lookup, node);
  const unresolved = placesOf(lookups.filter((lookup) => !vanished.has(lookup)));
  return observations.all.flatMap((observation) => {
    const node = vanished.get(observation);
    if (node) return { ...observation, signal: 'connection-refused', subjects: [node] };
    return UNREACHABLE.includes(observation.signal) && unresolved.has(placeOf(observation))
      ? []
      : observation;
  });
}

function nameSought({ subjects }: Observation): Node | undefined {
  return soleItem(subjects.filter(({ kind }) => kind !== 'nameserver'));
}
