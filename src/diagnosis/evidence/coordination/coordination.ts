import type { CoordinationEntry } from '../../../catalog/patterns/coordination-schema.ts';
import { once } from '../../../common/once.ts';
import type { Fact, SameBeforeFact } from '../../facts/fact.ts';
import type { FactCollector } from '../../facts/fact-collector.ts';
import { Vocabulary } from '../../scan/statements/vocabulary.ts';
import type { Node } from '../../topology/node.ts';
import type { Deviation } from '../ids/deviations.ts';
import { FollowedIds } from '../ids/followed-ids.ts';
import { overlap } from '../time.ts';
import { workerPools } from './claims.ts';
import type { WorkerPool } from './pool.ts';
import { type Regression, regressions } from './progress.ts';
import { Records, type Source, sourcesOf } from './records.ts';
import { type Divergence, divergences } from './replica-states.ts';
import { lostUpdates } from './updates.ts';
import { versionFacts } from './versions.ts';

/** What the records say about shared work and shared state. Its streams are node names. */
export interface Coordination {
  readonly pools: readonly WorkerPool[];
  readonly divergences: readonly Divergence[];
  readonly regressions: readonly Regression[];
  readonly deviations: readonly Deviation[];
  /** Stale reads, lost updates and reordered versions. */
  readonly facts: readonly (Fact & { readonly node: Node })[];
}

/** What is followed through the logs of all systems together. Later readings add to it. */
export interface Followed {
  readonly vocabulary: Vocabulary;
  /** The first records of each template and node. */
  readonly sources: readonly Source[];
  readonly ids: FollowedIds;
  /** For each episode that those do not reach, the records around it. */
  readonly episodes: Source[][];
}

export function followedIn(
  collectors: ReadonlyMap<Node, FactCollector>,
  words: CoordinationEntry,
  templateText: (id: number) => string,
): Followed {
  const vocabulary = new Vocabulary(words);
  const ids = new FollowedIds([...collectors.values()], vocabulary, templateText);
  return { vocabulary, sources: sourcesOf(collectors.values()), ids, episodes: [] };
}

/** Returns a function that reads the kept records of some nodes, once. It adds no work to the scan itself. */
export function coordinationOf(
  collectors: ReadonlyMap<Node, FactCollector>,
  { vocabulary, ids, episodes }: Followed,
): () => Coordination {
  const first = sourcesOf(collectors.values());
  return once(() => {
    const nodes = new Map([...collectors.keys()].map((node) => [node.name, node]));
    const periods = [first, ...episodes.map((all) => all.filter(({ stream }) => nodes.has(stream)))].map(
      (sources) => ({ sources, records: new Records(sources, vocabulary) }),
    );
    const facts = periods.flatMap(({ sources, records }) => [
      ...versionFacts(records),
      ...lostUpdates(sources),
    ]);
    return {
      divergences: periods.flatMap(({ records }) => divergences(records)),
      regressions: periods.flatMap(({ records }) => regressions(records)),
      pools: periods.flatMap(({ records }) => workerPools(records)),
      facts: withoutEchoes(facts).flatMap((fact) => {
        const node = nodes.get(fact.stream);
        return node ? [{ ...fact, node }] : [];
      }),
      deviations: ids.deviations.filter(({ cases }) => nodes.has(cases[0].step.entry.stream)),
    };
  });
}

/** Callers log the values that they get back, so only the records that show a lost update first are the writer's. */
function withoutEchoes(facts: readonly Fact[]): Fact[] {
  const lost = facts.filter((fact) => fact.kind === 'same-before');
  const isEcho = (fact: SameBeforeFact): boolean =>
    lost.some(
      (other) => other.templateId !== fact.templateId && other.startMs < fact.startMs && overlap(other, fact),
    );
  return facts.filter((fact) => fact.kind !== 'same-before' || !isEcho(fact));
}
