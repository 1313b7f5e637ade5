import type { CoordinationEntry } from '../../../catalog/patterns/coordination-schema.ts';
import { once } from '../../../common/once.ts';
import type { Watch } from '../../../common/statistics/usual-rate.ts';
import type { FactCollector } from '../../facts/fact-collector.ts';
import type { WorkerPool } from '../../facts/tasks.ts';
import { Vocabulary } from '../../scan/statements/vocabulary.ts';
import { type Deviation, deviationsOf } from '../ids/deviations.ts';
import { cohortsOf } from '../ids/stories.ts';
import { statedPools } from './claims.ts';
import { type Regression, regressions } from './progress.ts';
import { Records } from './records.ts';
import { type Divergence, divergences } from './replica-states.ts';

/** What the records say about shared work and shared state. Its streams are node names. */
export interface Coordination {
  readonly pools: readonly WorkerPool[];
  readonly divergences: readonly Divergence[];
  readonly regressions: readonly Regression[];
  readonly deviations: readonly Deviation[];
  /** The time up to which all ids were followed. */
  readonly idsUntilMs: number;
}

/** Returns a function that reads the records which the scan kept, once. It adds no work to the scan itself. */
export function coordinationOf(
  collectors: readonly FactCollector[],
  words: CoordinationEntry,
  templateText: (id: number) => string,
): () => Coordination {
  const sources = collectors.flatMap(({ stream, templates }) =>
    [...templates].map(([templateId, stats]) => ({ stream, templateId, stats })),
  );
  const periods = new Map(collectors.map(({ stream, activity }) => [stream, activity]));
  const periodOf = (stream: string): Watch => ({
    startMs: periods.get(stream)?.firstMs ?? 0,
    endMs: periods.get(stream)?.lastMs ?? 0,
  });
  return once(() => {
    const records = new Records(sources, new Vocabulary(words));
    const stated = {
      divergences: divergences(records),
      regressions: regressions(records),
      pools: statedPools(records),
    };
    const cohorts = cohortsOf(records, templateText);
    return {
      ...stated,
      deviations: cohorts.flatMap((cohort) => deviationsOf(cohort, periodOf)),
      idsUntilMs: Math.min(...cohorts.map(({ untilMs }) => untilMs)),
    };
  });
}
