import { memoize, memoizeWeakly } from '../../../common/collections.ts';
import { type Contrast, toContrasts } from '../excerpt.ts';
import type { FactCollector } from '../fact-collector.ts';
import type { IdEntry, IdSet } from '../fields/id-set.ts';

/** One id field of one template of one stream. */
export interface IdSource {
  collector: FactCollector;
  templateId: number;
  field: string;
  set: IdSet;
}

/** Maps a stream to the service that it is an instance of. */
export type ServiceOf = (stream: string) => string;

/** The result of joining two sources by id. */
export interface IdPairs {
  matched: { a: IdEntry; b: IdEntry }[];
  /** The ids of `a` that `b` lacks. */
  alone: () => IdEntry[];
}

const PROBES = 48;
/** With fewer common ids, the two fields are unrelated. */
const MIN_COMMON = 8;

const pairsOf = memoizeWeakly((a: IdSource) => memoize((b: IdSource) => lookUp(a, b)));

/** Joins two sources by id. Undefined if they share hardly any. The result is cached. */
export function pairIds(a: IdSource, b: IdSource): IdPairs | undefined {
  return pairsOf(a)(b);
}

function lookUp(a: IdSource, b: IdSource): IdPairs | undefined {
  const mask = a.set.mask | b.set.mask;
  let probes = 0;
  let hits = 0;
  const step = Math.max(1, Math.floor(a.set.ids.size / PROBES));
  let i = 0;
  for (const hash of a.set.ids.keys()) {
    if (i++ % step !== 0 || (hash & mask) !== 0) continue;
    probes++;
    if (b.set.ids.has(hash)) hits++;
  }
  if (hits === 0 || hits < probes * 0.02) return undefined;
  const [own, theirs] = [a.set.ids, b.set.ids];
  const matched: IdPairs['matched'] = [];
  for (const entry of own.values()) {
    const other = theirs.get(entry.hash);
    if (other !== undefined) matched.push({ a: entry, b: other });
  }
  const alone = () => [...own.values()].filter(({ hash }) => (hash & mask) === 0 && !theirs.has(hash));
  return matched.length >= MIN_COMMON ? { matched, alone } : undefined;
}

/** Contrasts the two sources' records for the same ids. */
export function contrastsBetween(a: IdSource, b: IdSource, matched: IdPairs['matched']): Contrast[] {
  return toContrasts(
    matched.map((pair) => [
      { excerpt: pair.a.excerpt, stream: a.collector.stream },
      { excerpt: pair.b.excerpt, stream: b.collector.stream },
    ]),
  );
}
