import type { CoordinationEntry } from '../../../catalog/patterns/coordination-schema.ts';
import { once } from '../../../common/once.ts';
import type { Watch } from '../../../common/statistics/usual-rate.ts';
import type { Fact, SameBeforeFact } from '../../facts/fact.ts';
import type { FactCollector } from '../../facts/fact-collector.ts';
import { Vocabulary } from '../../scan/statements/vocabulary.ts';
import type { Node } from '../../topology/node.ts';
import { type Deviation, deviationsOf } from '../ids/deviations.ts';
import { cohortsOf } from '../ids/stories.ts';
import { overlap } from '../time.ts';
import { workerPools } from './claims.ts';
import type { WorkerPool } from './pool.ts';
import { type Regression, regressions } from './progress.ts';
import { Records } from './records.ts';
import { type Divergence, divergences } from './replica-states.ts';
import { lostUpdates } from './updates.ts';
import { versionFacts } from './versions.ts';

/** What the records say about shared work and shared state. Its streams are node names. */
export interface Coordination {
  readonly pools: readonly WorkerPool[];
  readonly divergences: readonly Divergence[];
  readonly regressions: readonly Regression[];
  readonly deviations: readonly Deviation[];
  /** The time up to which all ids were followed. */
  readonly idsUntilMs: number;
  /** Stale reads, lost updates and reordered versions. */
  readonly facts: readonly (Fact & { readonly node: Node })[];
}

/**
 * Returns a function that reads the records which the scan kept, once. It adds no work to the scan itself.
 * @param whole that of all nodes, if these are one system among several. Ids are followed once, through all logs.
 */
export function coordinationOf(
  collectors: ReadonlyMap<Node, FactCollector>,
  words: CoordinationEntry,
  templateText: (id: number) => string,
  whole?: () => Coordination,
): () => Coordination {
  const sources = [...collectors.values()].flatMap(({ stream, templates }) =>
    [...templates].map(([templateId, stats]) => ({ stream, templateId, stats })),
  );
  const periods = new Map([...collectors.values()].map(({ stream, activity }) => [stream, activity]));
  const periodOf = (stream: string): Watch => ({
    startMs: periods.get(stream)?.firstMs ?? 0,
    endMs: periods.get(stream)?.lastMs ?? 0,
  });
  return once(() => {
    const records = new Records(sources, new Vocabulary(words));
    const nodes = new Map([...collectors.keys()].map((node) => [node.name, node]));
    const stated = {
      divergences: divergences(records),
      regressions: regressions(records),
      pools: workerPools(records),
      facts: withoutEchoes([...versionFacts(records), ...lostUpdates(sources)]).flatMap((fact) => {
        const node = nodes.get(fact.stream);
        return node ? [{ ...fact, node }] : [];
      }),
    };
    if (whole) {
      const { deviations, idsUntilMs } = whole();
      const own = deviations.filter(({ cases }) => nodes.has(cases[0].step.entry.stream));
      return { ...stated, deviations: own, idsUntilMs };
    }
    const cohorts = cohortsOf(records, templateText);
    return {
      ...stated,
      deviations: cohorts.flatMap((cohort) => deviationsOf(cohort, periodOf)),
      idsUntilMs: Math.min(...cohorts.map(({ untilMs }) => untilMs)),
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
