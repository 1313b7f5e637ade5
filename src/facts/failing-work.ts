import type { IdLink } from './compare-streams.ts';
import type { RepeatedErrorFact } from './fact.ts';
import { excerptsOfIds } from './id-set.ts';
import type { IdEntry } from './id-table.ts';

/** A request is given up after fewer tries than that. */
const TIMES_EACH = 8;
const TIMES = 40;
const MIN_DURATION_MS = 5_000;
/** So many others go through meanwhile for each that fails: where all fail, no piece of work is to blame. */
const OTHERS = 3;

/**
 * Pieces of work that fail again and again, while others of their kind go through (a poison message): ids that come only
 * in errors of one kind, many times each. `restless`: fields whose ids come again and again; `calm`: those whose ids
 * mostly do not.
 */
export function failingWork(restless: readonly IdLink[], calm: readonly IdLink[]): RepeatedErrorFact[] {
  const facts: RepeatedErrorFact[] = [];
  for (const link of restless) {
    if (!isError(link)) continue;
    const others = calm.filter((other) => other.field === link.field && !isError(other));
    const failing: IdEntry[] = [];
    for (const [hash, entry] of link.set.ids) {
      const passed = others.some((other) => (other.set.ids.get(hash)?.lastMs ?? 0) > entry.firstMs);
      if (entry.count >= TIMES_EACH && !passed) failing.push(entry);
    }
    const startMs = Math.min(...failing.map((entry) => entry.firstMs));
    const endMs = Math.max(...failing.map((entry) => entry.lastMs));
    const times = failing.reduce((sum, { count }) => sum + count, 0);
    if (times < TIMES || endMs - startMs < MIN_DURATION_MS) continue;
    if (!others.some((other) => newBetween(other, startMs, endMs) >= OTHERS * failing.length)) continue;
    facts.push({
      kind: 'repeated-error',
      stream: link.stream.stream,
      startMs,
      endMs,
      excerpts: excerptsOfIds(failing, 8),
      what: link.field,
      things: failing.length,
      times,
      many: true,
    });
  }
  return facts;
}

function isError({ stream, templateId }: IdLink): boolean {
  const level = stream.kinds.get(templateId)?.level;
  return level === 'error' || level === 'fatal';
}

/** How many ids came for the first time between two times. */
function newBetween({ set }: IdLink, startMs: number, endMs: number): number {
  let count = 0;
  for (const { firstMs } of set.ids.values()) if (firstMs >= startMs && firstMs <= endMs) count++;
  return count;
}
