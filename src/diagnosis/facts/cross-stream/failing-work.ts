import { sumBy } from '../../../common/counting.ts';
import type { RepeatedErrorFact } from '../fact.ts';
import { excerptsOfIds, type IdEntry } from '../fields/id-set.ts';
import type { IdSource } from './id-sources.ts';

/** Ordinary retries give up after fewer attempts. */
const MIN_FAILURES_EACH = 8;
const MIN_FAILURES = 40;
const MIN_FAILING_MS = 5_000;
/** If everything fails, no single item is to blame, so this many others must succeed for each failing one. */
const MIN_SUCCESSES_PER_FAILURE = 3;

/**
 * Finds poison messages: ids that recur many times in one error template and never succeed, while other items do.
 * @param recurring fields whose ids repeat many times
 * @param oneOff fields whose ids mostly do not
 */
export function failingWork(
  recurring: readonly IdSource[],
  oneOff: readonly IdSource[],
): RepeatedErrorFact[] {
  const facts: RepeatedErrorFact[] = [];
  for (const source of recurring) {
    if (!isError(source)) continue;
    const others = oneOff.filter((other) => other.field === source.field && !isError(other));
    const failing: IdEntry[] = [];
    for (const [hash, entry] of source.set.ids) {
      const passed = others.some((other) => (other.set.ids.get(hash)?.lastMs ?? 0) > entry.firstMs);
      if (entry.count >= MIN_FAILURES_EACH && !passed) failing.push(entry);
    }
    const startMs = Math.min(...failing.map((entry) => entry.firstMs));
    const endMs = Math.max(...failing.map((entry) => entry.lastMs));
    const times = sumBy(failing, ({ count }) => count);
    if (times < MIN_FAILURES || endMs - startMs < MIN_FAILING_MS) continue;
    if (
      !others.some(
        (other) => countNewIds(other, startMs, endMs) >= MIN_SUCCESSES_PER_FAILURE * failing.length,
      )
    )
      continue;
    facts.push({
      kind: 'repeated-error',
      stream: source.collector.stream,
      startMs,
      endMs,
      excerpts: excerptsOfIds(failing, 8),
      times,
    });
  }
  return facts;
}

function isError({ collector, templateId }: IdSource): boolean {
  const level = collector.templates.get(templateId)?.level;
  return level === 'error' || level === 'fatal';
}

/** The number of ids that first appeared between two times. */
function countNewIds({ set }: IdSource, startMs: number, endMs: number): number {
  let count = 0;
  for (const { firstMs } of set.ids.values()) if (firstMs >= startMs && firstMs <= endMs) count++;
  return count;
}
