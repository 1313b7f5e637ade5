/** What the records say about pieces of work and shared state: ids, claims and versions. */

import { distinct, groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { overlap } from '../../common/interval.ts';
import { LIMITS } from '../read/limits.ts';
import type { ClusterEvidence } from '../records/nodes/evidence.ts';
import type { StreamStats } from '../records/pass/stream-stats.ts';
import { type Statement, statementOf } from '../records/statements/statement.ts';
import type { Meaning, Vocabulary } from '../records/statements/vocabulary.ts';
import { workVocabulary } from '../records/table/row-fields.ts';
import { completeUntilMs, type Source, sourcesOf } from '../records/table/sources.ts';
import { workerPools } from './claims/claims.ts';
import type { WorkerPool } from './claims/pool.ts';
import { Records } from './entries.ts';
import type { Deviation } from './ids/deviations.ts';
import { FollowedIds } from './ids/followed-ids.ts';
import type { HopFact } from './ids/hop-facts.ts';
import { type Regression, regressions } from './versions/progress.ts';
import { type Divergence, divergences } from './versions/replica-states.ts';
import { setbackTimes } from './versions/setbacks.ts';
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
export function workOf({ logs, templateText }: ClusterEvidence): Work {
  return { vocabulary: workVocabulary(), ids: new FollowedIds([...logs.values()], templateText) };
}

/** Besides the onsets, this many times of ids with rare steps are followed, and as many of numbers that fall. */
const UNUSUAL_WINDOWS = 2;

/**
 * Reads the records of one system.
 * @param onsetsMs the times that are followed even if there are too many records to follow all
 */
export function workOfSystem(
  { vocabulary, ids }: Work,
  { logs }: Pick<ClusterEvidence, 'logs'>,
  onsetsMs: readonly number[],
): SystemWork {
  const names = new Set([...logs.keys()].map(({ name }) => name));
  const isOwn = ({ stream }: { stream: string }): boolean => names.has(stream);
  const sources = sourcesOf(logs.values());
  const windows = Records.windowsOf(sources, vocabulary, () => [
    ...onsetsMs,
    ...ids.unusual
      .filter(isOwn)
      .slice(0, UNUSUAL_WINDOWS)
      .map(({ timeMs }) => timeMs),
    ...distinct(setbackTimes(sources, vocabulary))
      .sort((a, b) => a - b)
      .slice(0, UNUSUAL_WINDOWS),
  ]);
  const versions = [...windows.flatMap((records) => versionFacts(records)), ...lostUpdates(sources)];
  return {
    divergences: windows.flatMap((records) => divergences(records)),
    regressions: windows.flatMap((records) => regressions(records)),
    pools: windows.flatMap((records) => workerPools(records)),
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

/** Whether some records about tasks, progress or versions have no row, or are too many to follow all. */
export function hasUnfollowedWork(streamStats: Iterable<StreamStats>, vocabulary: Vocabulary): boolean {
  const sources = sourcesOf(streamStats);
  const isTooMuch = (some: readonly Source[]): boolean =>
    completeUntilMs(some) < Infinity || sumBy(some, ({ stats }) => stats.count) > LIMITS.followed;
  const isOfWork = ([source]: readonly Source[]): boolean => {
    const row = source?.stats.rows[0];
    return (
      source !== undefined &&
      row !== undefined &&
      speaksOfWork(statementOf(source.stats.table.record(row), vocabulary), vocabulary)
    );
  };
  return (
    isTooMuch(sources) &&
    isTooMuch([...groupBy(sources, ({ templateId }) => templateId).values()].filter(isOfWork).flat())
  );
}

function speaksOfWork({ values, vectors, events }: Statement, vocabulary: Vocabulary): boolean {
  const has = (...meanings: Meaning[]): boolean =>
    [...values.keys()].some((name) => vocabulary.means(name, ...meanings));
  const isVersioned = vectors.size > 0 || has('version', 'position');
  // Formats name their own version `v` or `@version`.
  const [version = 'v'] = vocabulary.versionIn(values) ?? [];
  return (
    !/^(?:v$|@)/.test(version) ||
    has('task', 'progress', 'percent') ||
    events.has('claim') ||
    (events.has('advance') && [...values.values()].some((value) => value.endsWith('%'))) ||
    (isVersioned && (has('hash', 'value') || events.has('write')))
  );
}
