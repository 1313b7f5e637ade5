/** What the records say about pieces of work and shared state: ids, claims and versions. */

import { overlap } from '../../common/interval.ts';
import type { ClusterEvidence } from '../records/nodes/evidence.ts';
import { Vocabulary } from '../records/statements/vocabulary.ts';
import { type Source, sourcesOf } from '../records/stores/sources.ts';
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
}

/** Sets up the vocabulary and the following of ids, from the evidence of all nodes together. */
export function workOf({ logs, catalog, templateText }: ClusterEvidence): Work {
  const vocabulary = new Vocabulary(catalog.coordination);
  return { vocabulary, ids: new FollowedIds([...logs.values()], vocabulary, templateText) };
}

/**
 * Reads the kept records of one system.
 * @param inEpisodes for each episode that the first records do not reach, the records around it
 */
export function workOfSystem(
  { vocabulary, ids }: Work,
  { logs }: Pick<ClusterEvidence, 'logs'>,
  inEpisodes: readonly (readonly Source[])[],
): SystemWork {
  const names = new Set([...logs.keys()].map(({ name }) => name));
  const isOwn = ({ stream }: { stream: string }): boolean => names.has(stream);
  const periods = [sourcesOf(logs.values()), ...inEpisodes.map((all) => all.filter(isOwn))].map(
    (sources) => ({
      sources,
      records: new Records(sources, vocabulary),
    }),
  );
  const versions = periods.flatMap(({ sources, records }) => [
    ...versionFacts(records),
    ...lostUpdates(sources),
  ]);
  return {
    divergences: periods.flatMap(({ records }) => divergences(records)),
    regressions: periods.flatMap(({ records }) => regressions(records)),
    pools: periods.flatMap(({ records }) => workerPools(records)),
    facts: [...withoutEchoes(versions), ...ids.hopFacts.filter(isOwn)],
    deviations: ids.deviations.filter(({ cases }) => isOwn(cases[0].step.entry)),
  };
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
