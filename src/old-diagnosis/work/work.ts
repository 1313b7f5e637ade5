/** What the records say about pieces of work and shared state: ids, claims and versions. */

import { overlap } from '../../common/interval.ts';
import type { ClusterEvidence } from '../records/nodes/evidence.ts';
import type { Vocabulary } from '../records/statements/vocabulary.ts';
import { workVocabulary } from '../records/table/row-fields.ts';
import { sourcesOf } from '../records/table/sources.ts';
import { workerPools } from './claims/claims.ts';
import type { WorkerPool } from './claims/pool.ts';
import { Records } from './entries.ts';
import type { Deviation } from './ids/deviations.ts';
import { FollowedIds } from './ids/followed-ids.ts';
import type { HopFact } from './ids/hop-facts.ts';
import { type Regression, regressions } from './versions/progress.ts';
import { type Divergence, divergences } from './versions/replica-states.ts';
import { lostUpdates, type SameBeforeFact } from './versions/updates.ts';
import { type VersionFact, versionFacts } from './versions/versions.ts';

/** What is followed through the logs of all systems together. */
export interface Work {
  readonly vocabulary: Vocabulary;
  readonly ids: FollowedIds;
}

export type WorkFact = VersionFact | HopFact;

/** The work of the nodes of one system. Its streams are node names. */
export interface SystemWork {
  readonly pools: readonly WorkerPool[];
  readonly divergences: readonly Divergence[];
  readonly regressions: readonly Regression[];
  readonly deviations: readonly Deviation[];
  readonly facts: readonly WorkFact[];
  /** Some records about tasks or versions were not followed, although they may show a fault. */
  readonly isPartlyFollowed: boolean;
}

/** Sets up the vocabulary and the following of ids, from the evidence of all nodes together. */
export function workOf({ logs, templateText }: ClusterEvidence): Work {
  return { vocabulary: workVocabulary(), ids: new FollowedIds([...logs.values()], templateText) };
}

/**
 * Reads the records of one system.
 * @param onsetMs see `Records`
 */
export function workOfSystem(
  { vocabulary, ids }: Work,
  { logs }: Pick<ClusterEvidence, 'logs'>,
  onsetMs: number | undefined,
): SystemWork {
  const names = new Set([...logs.keys()].map(({ name }) => name));
  const isOwn = ({ stream }: { stream: string }): boolean => names.has(stream);
  const sources = sourcesOf(logs.values());
  const records = new Records(sources, vocabulary, onsetMs);
  const versions = [...versionFacts(records), ...lostUpdates(sources)];
  const pools = workerPools(records);
  return {
    divergences: divergences(records),
    regressions: regressions(records),
    pools,
    isPartlyFollowed: records.isPartial || pools.some(hasEstimatedFaults),
    facts: [...withoutEchoes(versions), ...ids.hopFacts.filter(isOwn)],
    deviations: ids.deviations.filter(({ cases }) => isOwn(cases[0].step.entry)),
  };
}

/** Whether tasks that did not simply end well are so many that only some were followed. */
function hasEstimatedFaults({ attempts }: WorkerPool): boolean {
  return attempts.some(
    ({ weight, outcome, history, taken }) =>
      weight > 1 && (outcome !== 'done' || history.some((one) => one !== taken && one.slot === taken.slot)),
  );
}

/** Drops the lost updates that overlap an earlier one in another template, because callers log the values they get. */
function withoutEchoes(facts: readonly VersionFact[]): VersionFact[] {
  const lost = facts.filter((fact) => fact.kind === 'same-before');
  const isEcho = (fact: SameBeforeFact): boolean =>
    lost.some(
      (other) => other.templateId !== fact.templateId && other.startMs < fact.startMs && overlap(other, fact),
    );
  return facts.filter((fact) => fact.kind !== 'same-before' || !isEcho(fact));
}
