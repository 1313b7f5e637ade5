import { crossStreamFacts } from '../facts/compare-streams.ts';
import { dropSharedCounts } from '../facts/drop-shared-counts.ts';
import type { FactCollector } from '../facts/fact-collector.ts';
import { isSharedCounter } from '../facts/is-shared-counter.ts';
import { familyOf } from '../topology/family-of.ts';
import type { Node } from '../topology/node.ts';
import type { NodeFact } from './evidence.ts';

/** What the records of each node show between two times, and those of several together. */
export function stateFacts(
  collectors: ReadonlyMap<Node, FactCollector>,
  startMs: number,
  endMs: number,
): NodeFact[] {
  const all = [...collectors.values()];
  dropSharedCounts(all);
  const byName = new Map([...collectors.keys()].map((node) => [node.name, node]));
  const single = [...collectors].flatMap(([node, collector]) =>
    collector
      .facts({ startMs, endMs })
      .filter((fact) => fact.kind !== 'sequence-hole' || !isSharedCounter(all, collector, fact))
      .map((fact) => ({ ...fact, node })),
  );
  const crossed = crossStreamFacts(all, familyOf).flatMap((fact) => {
    const node = byName.get(fact.stream);
    return node ? [{ ...fact, node }] : [];
  });
  return [...single, ...crossed];
}
