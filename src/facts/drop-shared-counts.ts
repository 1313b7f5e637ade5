import type { Column } from './column.ts';
import type { FactCollector } from './fact-collector.ts';
import type { IdSet } from './id-set.ts';

interface Ids {
  stream: FactCollector;
  column: Column;
  set: IdSet;
  /** Whether the same records bear another id, which never comes again. */
  isBesideOwn: boolean;
}

/** So many ids tell of how a column uses them. */
const MIN_IDS = 10;
const NEARLY_ALL = 0.8;
const MAX_COLUMNS = 64;
const PROBES = 48;

/**
 * Forgets ids that are none: where another stream names nearly each of them several times, and the records bear an id of
 * their own besides, several clients count for themselves, and one number stands for a thing of each. That two nodes
 * worked on it, or one twice, says nothing.
 */
export function dropSharedCounts(collectors: readonly FactCollector[]): void {
  const all = collectors.flatMap(idsOf).sort((a, b) => b.set.total - a.set.total);
  const shared = all.filter(({ set }) => isNamedSeveralTimes(set)).slice(0, MAX_COLUMNS);
  if (shared.length === 0) return;
  for (const { stream, column, set, isBesideOwn } of all) {
    if (isBesideOwn && shared.some((other) => other.stream !== stream && isAmong(set, other.set)))
      column.ids = undefined;
  }
}

function idsOf(stream: FactCollector): Ids[] {
  return [...stream.kinds.values()].flatMap(({ columns }) => {
    columns?.settle();
    const all = (columns?.columns ?? []).flatMap((column) => {
      const set = column.ids;
      return set !== undefined && set.ids.size >= MIN_IDS ? [{ stream, column, set }] : [];
    });
    const own = all.filter(({ set }) => isOwnId(set));
    return all.map((one) => ({ ...one, isBesideOwn: own.some(({ column }) => column !== one.column) }));
  });
}

function isOwnId({ ids }: IdSet): boolean {
  for (const { count } of ids.values()) if (count > 1) return false;
  return true;
}

function isNamedSeveralTimes({ ids }: IdSet): boolean {
  let several = 0;
  for (const { count } of ids.values()) if (count > 1) several++;
  return several >= ids.size * NEARLY_ALL;
}

/** Whether nearly all of some ids, judged by a few, are among others. */
function isAmong(set: IdSet, other: IdSet): boolean {
  const mask = set.mask | other.mask;
  const step = Math.max(1, Math.floor(set.ids.size / PROBES));
  let probes = 0;
  let hits = 0;
  let i = 0;
  for (const hash of set.ids.keys()) {
    if (i++ % step !== 0 || (hash & mask) !== 0) continue;
    probes++;
    if (other.ids.has(hash)) hits++;
  }
  return probes >= MIN_IDS && hits >= probes * NEARLY_ALL;
}
