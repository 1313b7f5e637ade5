import { groupBy, memoizeWeakly } from '../../common/collections.ts';
import type { Period } from '../../common/interval.ts';
import type { Node } from '../../system/node.ts';
import type { Contrast, Excerpt } from './excerpt.ts';

/** The fields common to all facts. A fact is found from timing, numbers or ids, without the catalog's phrases. */
export interface FactBase extends Period {
  /** The name of the node whose log shows it. */
  stream: string;
  /** At most 8 lines, in time order. */
  excerpts: Excerpt[];
  /** A few pairs of records, for facts that only show in a comparison of two. */
  contrasts?: Contrast[];
}

/** A fact with the node whose log shows it. */
export type OfNode<Fact> = Fact & { node: Node };

const byKind = memoizeWeakly((facts: readonly { kind: string }[]) => groupBy(facts, ({ kind }) => kind));

/** The facts of one kind. They are indexed, because detectors ask once for each of thousands of candidates. */
export function factsOf<Fact extends { kind: string }, Kind extends Fact['kind']>(
  { facts }: { readonly facts: readonly Fact[] },
  kind: Kind,
): Extract<Fact, { kind: Kind }>[] {
  return (byKind(facts).get(kind) ?? []).filter(
    (fact): fact is Extract<Fact, { kind: Kind }> => fact.kind === kind,
  );
}

/** The facts in the logs of some nodes, each with its node. */
export function ofNodes<Fact extends FactBase>(
  facts: readonly Fact[],
  nodes: readonly Node[],
): OfNode<Fact>[] {
  const byName = new Map(nodes.map((node) => [node.name, node]));
  return facts.flatMap((fact) => {
    const node = byName.get(fact.stream);
    return node ? [{ ...fact, node }] : [];
  });
}
