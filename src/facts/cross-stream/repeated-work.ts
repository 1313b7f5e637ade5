import { isProblem } from '../../logs/event.ts';
import { groupBy } from '../../statistics/collections.ts';
import { median } from '../../statistics/quantile.ts';
import type { HandedBackFact, RepeatedErrorFact, SharedIdFact } from '../fact.ts';
import { excerptsOfIds, type IdEntry, IdSet } from '../fields/id-set.ts';
import { isIdName, isRequestName, isTopologyName } from '../fields/names.ts';
import { contrastsBetween, type IdSource, pairIds, type ServiceOf } from './id-sources.ts';

/** So many ids were handled by one alone before. */
const MIN_EXCLUSIVE_BEFORE = 10;
/** And by each in so many different seconds: who has not begun yet shares nothing, and what a start sets up comes in a burst or two. */
const MIN_SECONDS_EACH = 4;
/** Where fewer of the ids of that time are shared, they belong to things that both speak of now and then. */
const MIN_SHARE = 0.5;
/** The same where the name does not tell of tasks: customers come again, to whichever instance. */
const MIN_SHARE_UNNAMED = 0.8;

/** Ids that usually one of two alike streams handles, for a time handled by both. */
export function sharedIds(sources: readonly IdSource[]): SharedIdFact[] {
  const facts: SharedIdFact[] = [];
  for (let i = 0; i < sources.length; i++) {
    for (let j = i + 1; j < sources.length; j++) {
      const a = sources[i];
      const b = sources[j];
      if (a === undefined || b === undefined || a.collector === b.collector) continue;
      if (a.templateId !== b.templateId || a.field !== b.field) continue;
      // The id of a request is handed on to all that it passes, and to another instance with each retry.
      if (isRequestName(a.field)) continue;
      // What fails at one is tried at the other.
      if (isProblem(a.collector.templates.get(a.templateId)?.level)) continue;
      const fact = findSharedIds(a, b);
      if (fact !== undefined) facts.push(fact);
    }
  }
  return facts;
}

function findSharedIds(a: IdSource, b: IdSource): SharedIdFact | undefined {
  const pairs = pairIds(a, b);
  if (pairs === undefined) return undefined;
  let startMs = Number.POSITIVE_INFINITY;
  let endMs = Number.NEGATIVE_INFINITY;
  for (const pair of pairs.matched) {
    const laterMs = Math.max(pair.a.firstMs, pair.b.firstMs);
    startMs = Math.min(startMs, laterMs);
    endMs = Math.max(endMs, laterMs);
  }
  const apart = [pairs.alone(), pairIds(b, a)?.alone() ?? []].map((alone) =>
    alone.filter(({ firstMs }) => firstMs < startMs),
  );
  const seconds = apart.map((alone) => new Set(alone.map(({ firstMs }) => Math.floor(firstMs / 1000))).size);
  if (apart.flat().length < MIN_EXCLUSIVE_BEFORE || Math.min(...seconds) < MIN_SECONDS_EACH) return undefined;
  const during = pairs.alone().filter(({ firstMs }) => firstMs >= startMs && firstMs <= endMs).length;
  const isDense =
    pairs.matched.length >=
    (pairs.matched.length + during) * (isIdName(a.field) ? MIN_SHARE : MIN_SHARE_UNNAMED);
  if (!isDense && !isIdName(a.field)) return undefined;
  let firstMs = startMs;
  let lastMs = endMs;
  for (const entry of pairs.alone()) {
    firstMs = Math.min(firstMs, entry.firstMs);
    lastMs = Math.max(lastMs, entry.firstMs);
  }
  // Ids that are shared now and then all the time belong to things that both speak of.
  if (!isDense && endMs - startMs > (lastMs - firstMs) / 2) return undefined;
  const scale = (a.set.mask | b.set.mask) + 1;
  return {
    kind: 'shared-id',
    stream: a.collector.stream,
    other: b.collector.stream,
    templateId: a.templateId,
    field: a.field,
    startMs,
    endMs,
    excerpts: pairs.matched
      .flatMap(({ a, b }) => (a.excerpt && b.excerpt ? [a.excerpt, b.excerpt] : []))
      .slice(0, 8),
    contrasts: contrastsBetween(a, b, pairs.matched),
    apartMs: median(pairs.matched.map(({ a, b }) => Math.abs(a.firstMs - b.firstMs))),
    ids: pairs.matched.length * scale,
  };
}

/** So often each of the two has the same thing in hand. */
const MIN_HANDOFFS = 6;
/** The same of two in different roles: more than a few steps that are tried twice. */
const MIN_ROUNDS = 8;
/** One that hands on gets the thing back as often as it gave it away. */
const MIN_BALANCE = 0.6;
const MIN_DURATION_MS = 3_000;
/** Elsewhere a piece of work comes so often at most. */
const MAX_NORMAL_RECORDS = 3;
const MIN_NEW_IDS = 5;

/** One side of a handing back: an instance, or all instances of a service as if they were one. */
interface Side extends IdSource {
  instances: readonly IdSource[];
}

/**
 * Work that two streams, or two services, hand to each other again and again: ids that each of them records by turns in one
 * kind of record, while elsewhere each id comes once or twice. `restless`: fields whose ids come again and again; `calm`: those
 * whose ids mostly do not.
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
  // Two services need not call the id alike: in plain text a field is named after the word before it.
  return [
    ...candidatePairs(alone).filter(([a, b]) => service(a) === service(b) && a.field === b.field),
    ...candidatePairs(pooled).filter(([a, b]) => service(a) !== service(b)),
  ].flatMap(([a, b]) => {
    const areAlike = a.templateId === b.templateId && isRecurring(a) && isRecurring(b);
    if (!areAlike && !brief.has(a) && !brief.has(b)) return [];
    return findHandoffs(a, b, oneOff, areAlike ? MIN_HANDOFFS : MIN_ROUNDS) ?? [];
  });
}

/** Whichever instance is free gets the next round. */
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
 * Whether the first pieces of work took few records each. Two in different roles, an author and a reviewer, may always
 * speak of one piece many times.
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
  // That work goes round shows in the records of one piece. They are kept of some ids only.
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
    times: all.reduce((sum, { count }) => sum + count, 0),
  };
}

/** The instances of a side that had some of these ids in hand, each with its first two records of the one that is `quoted`. */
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

/** Whether an id comes hardly ever in a kind of record, and new ones went on coming: shards are dealt out at once. */
function isWorkItem({ set }: IdSource, hash: number, fromMs: number): boolean {
  if ((set.ids.get(hash)?.count ?? Number.POSITIVE_INFINITY) > MAX_NORMAL_RECORDS) return false;
  let later = 0;
  for (const { firstMs } of set.ids.values()) if (firstMs > fromMs + MIN_DURATION_MS) later++;
  return later >= MIN_NEW_IDS;
}

/** Whether two have one thing in hand equally often and at the same time. */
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

/** A request is given up after fewer tries than that. */
const MIN_FAILURES_EACH = 8;
const MIN_FAILURES = 40;
const MIN_FAILING_MS = 5_000;
/** So many others go through meanwhile for each that fails: where all fail, no piece of work is to blame. */
const MIN_SUCCESSES_PER_FAILURE = 3;

/**
 * Pieces of work that fail again and again, while others of their kind go through (a poison message): ids that come only
 * in errors of one kind, many times each. `restless`: fields whose ids come again and again; `calm`: those whose ids
 * mostly do not.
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
    const times = failing.reduce((sum, { count }) => sum + count, 0);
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

/** How many ids came for the first time between two times. */
function countNewIds({ set }: IdSource, startMs: number, endMs: number): number {
  let count = 0;
  for (const { firstMs } of set.ids.values()) if (firstMs >= startMs && firstMs <= endMs) count++;
  return count;
}
