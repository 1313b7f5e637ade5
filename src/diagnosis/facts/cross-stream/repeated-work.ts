import { groupBy } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { isTopologyName } from '../../../logs/fields/names.ts';
import type { HandedBackFact, RepeatedErrorFact } from '../fact.ts';
import { excerptsOfIds, type IdEntry, IdSet } from '../fields/id-set.ts';
import type { IdSource, ServiceOf } from './id-sources.ts';

/** How often each of two similar streams must log the same item. */
const MIN_HANDOFFS = 6;
/** The same for streams in different roles. It must exceed a few steps that are each retried once. */
const MIN_ROUNDS = 8;
/** In a loop, both sides log the item about equally often. */
const MIN_BALANCE = 0.6;
const MIN_DURATION_MS = 3_000;
/** The maximum number of records for a normal work item. */
const MAX_NORMAL_RECORDS = 3;
const MIN_NEW_IDS = 5;

/** One side of a loop: an instance, or all instances of a service combined. */
interface Side extends IdSource {
  instances: readonly IdSource[];
}

/**
 * Finds work that two streams or services pass back and forth: both log the same id repeatedly in one template,
 * while other templates have it only a few times.
 * @param recurring fields whose ids repeat many times
 * @param oneOff fields whose ids mostly do not
 */
export function handedBack(
  recurring: readonly IdSource[],
  oneOff: readonly IdSource[],
  serviceOf: ServiceOf,
): HandedBackFact[] {
  const service = ({ collector }: IdSource): string => serviceOf(collector.stream);
  const sources = [...recurring, ...oneOff];
  const steps = groupBy(sources, (source) => `${service(source)} ${source.templateId} ${source.field}`);
  const alone = sources.map((source) => ({ ...source, instances: [source] })).filter(hasFrequentId);
  const pooled = [...steps.values()].flatMap(pool).filter(hasFrequentId);
  const brief = new Set([...alone, ...pooled].filter(startsWithFewRecords));
  const isRecurring = ({ instances }: Side): boolean =>
    instances.every((source) => recurring.includes(source));
  // Two services may name the id differently, since a field in plain text is named after the preceding word.
  return [
    ...candidatePairs(alone).filter(([a, b]) => service(a) === service(b) && a.field === b.field),
    ...candidatePairs(pooled).filter(([a, b]) => service(a) !== service(b)),
  ].flatMap(([a, b]) => {
    const areAlike = a.templateId === b.templateId && isRecurring(a) && isRecurring(b);
    if (!areAlike && !brief.has(a) && !brief.has(b)) return [];
    return findHandoffs(a, b, oneOff, areAlike ? MIN_HANDOFFS : MIN_ROUNDS) ?? [];
  });
}

/** Combines the instances of a service, because any free instance may take the next round. */
function pool(instances: readonly IdSource[]): Side[] {
  const [first, ...others] = instances;
  if (first === undefined) return [];
  if (others.length === 0) return [{ ...first, instances }];
  const set = new IdSet();
  for (const source of instances) set.merge(source.set);
  return [{ ...first, set, instances }];
}

function hasFrequentId({ set }: IdSource): boolean {
  for (const { count } of set.ids.values()) if (count >= MIN_HANDOFFS) return true;
  return false;
}

function candidatePairs(sides: readonly Side[]): [Side, Side][] {
  return sides.flatMap((a, i) =>
    sides
      .slice(i + 1)
      .filter((b) => a.collector !== b.collector && !isTopologyName(a.field) && !isTopologyName(b.field))
      .map((b): [Side, Side] => [a, b]),
  );
}

const FIRST_ITEMS = 8;

/**
 * Whether the first items took only a few records each. Two roles, such as an author and a reviewer, may normally
 * exchange an item many times.
 */
function startsWithFewRecords({ set, collector, templateId }: IdSource): boolean {
  const first = [...set.ids.values()].sort((a, b) => a.firstMs - b.firstMs).slice(0, FIRST_ITEMS);
  const level = collector.templates.get(templateId)?.level ?? 'info';
  return (
    level === 'info' &&
    first.length === FIRST_ITEMS &&
    first.every(({ count }) => count <= MAX_NORMAL_RECORDS)
  );
}

function findHandoffs(
  a: Side,
  b: Side,
  oneOff: readonly IdSource[],
  minCount: number,
): HandedBackFact | undefined {
  const hashes: number[] = [];
  const all: IdEntry[] = [];
  for (const [hash, entry] of a.set.ids) {
    const other = b.set.ids.get(hash);
    if (other === undefined || !alternates(entry, other, minCount)) continue;
    if (!oneOff.some((source) => isWorkItem(source, hash, Math.min(entry.firstMs, other.firstMs)))) continue;
    hashes.push(hash);
    all.push(entry, other);
  }
  // The records of a single item show the loop. Choose one whose excerpts were kept.
  const keptBy = (hash: number): number => [a, b].filter(({ set }) => set.ids.get(hash)?.excerpt).length;
  const [quoted = 0] = hashes.toSorted((one, other) => keptBy(other) - keptBy(one));
  const [given, returned] = [quoteInstances(a, hashes, quoted), quoteInstances(b, hashes, quoted)];
  const [first] = given;
  if (first === undefined) return undefined;
  return {
    kind: 'handed-back',
    stream: first.stream,
    sides: [given, returned],
    templateId: a.templateId,
    startMs: Math.min(...all.map((entry) => entry.firstMs)),
    endMs: Math.max(...all.map((entry) => entry.lastMs)),
    excerpts: first.excerpts,
    ids: hashes.length,
    times: sumBy(all, ({ count }) => count),
  };
}

/** The instances of a side that handled any of the ids, each with its first two records of the `quoted` id. */
function quoteInstances(
  { instances }: Side,
  hashes: readonly number[],
  quoted: number,
): HandedBackFact['sides'][number] {
  return instances
    .filter(({ set }) => hashes.some((hash) => set.ids.get(hash) !== undefined))
    .map(({ collector: { stream }, set }) => {
      const excerpt = set.ids.get(quoted)?.excerpt;
      return { stream, excerpts: [excerpt, excerpt?.again].flatMap((one) => one ?? []) };
    });
}

/**
 * Whether an id is rare in a source and new ids kept arriving after it. This excludes shards, which are all
 * assigned at once.
 */
function isWorkItem({ set }: IdSource, hash: number, fromMs: number): boolean {
  if ((set.ids.get(hash)?.count ?? Number.POSITIVE_INFINITY) > MAX_NORMAL_RECORDS) return false;
  let later = 0;
  for (const { firstMs } of set.ids.values()) if (firstMs > fromMs + MIN_DURATION_MS) later++;
  return later >= MIN_NEW_IDS;
}

/** Whether two sides log an item about equally often and over the same period. */
function alternates(a: IdEntry, b: IdEntry, times: number): boolean {
  const minCount = Math.min(a.count, b.count);
  const fromMs = Math.max(a.firstMs, b.firstMs);
  const toMs = Math.min(a.lastMs, b.lastMs);
  const totalMs = Math.max(a.lastMs, b.lastMs) - Math.min(a.firstMs, b.firstMs);
  return (
    minCount >= times &&
    minCount >= MIN_BALANCE * Math.max(a.count, b.count) &&
    toMs - fromMs >= MIN_DURATION_MS &&
    toMs - fromMs >= MIN_BALANCE * totalMs
  );
}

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
