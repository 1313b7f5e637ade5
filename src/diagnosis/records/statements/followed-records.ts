import { loadCatalog } from '../../../catalog/patterns/load-catalog.ts';
import type { StreamStats } from '../pass/stream-stats.ts';
import type { RecordData } from '../stores/kept-record.ts';
import { readStatement } from './statement.ts';
import { type Meaning, Vocabulary } from './vocabulary.ts';

/** Recognizes the records that speak of tasks, progress or versions. */
export class CoordinationFollower {
  #vocabulary: Vocabulary | undefined;

  follows(record: RecordData): boolean {
    this.#vocabulary ??= new Vocabulary(loadCatalog().coordination);
    const vocabulary = this.#vocabulary;
    const { values, vectors, events } = readStatement(record, vocabulary);
    const names = [...values.keys()];
    const has = (...meanings: Meaning[]): boolean =>
      names.some((name) => vocabulary.means(name, ...meanings));
    const isVersioned = vectors.size > 0 || has('version', 'position');
    // Formats name their own version `v` or `@version`.
    const [version = 'v'] = vocabulary.versionIn(values) ?? [];
    return (
      !/^(?:v$|@)/.test(version) ||
      [...values].some(([name, value]) => vocabulary.means(name, 'former') && /^\d+$/.test(value)) ||
      has('task', 'progress', 'percent') ||
      events.has('claim') ||
      (events.has('advance') && [...values.values()].some((value) => value.endsWith('%'))) ||
      (isVersioned && (has('hash', 'value') || events.has('write')))
    );
  }
}

/** The time of the first record about tasks, progress or versions that was not kept. Undefined if all were. */
export function unfollowedFromMs(streamStats: readonly StreamStats[]): number | undefined {
  const follower = new CoordinationFollower();
  const cut = streamStats
    .flatMap(({ templates }) => [...templates])
    .filter(([, { missingFromMs, kept }]) => Number.isFinite(missingFromMs) && kept.length > 0)
    .sort(([, a], [, b]) => a.missingFromMs - b.missingFromMs);
  const examined = new Set<number>();
  for (const [id, { kept, missingFromMs }] of cut) {
    if (examined.has(id)) continue;
    examined.add(id);
    if (kept[0] !== undefined && follower.follows(kept[0].event)) return missingFromMs;
  }
  return undefined;
}
