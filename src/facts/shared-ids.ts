import { isProblem } from '../logs/event.ts';
import { median } from '../statistics/quantile.ts';
import type { IdLink } from './compare-streams.ts';
import type { SharedIdFact } from './fact.ts';
import { isIdName, isRequestName } from './field-role.ts';
import { contrastsBetween, pairIds } from './id-pairs.ts';

/** So many ids were handled by one alone before. */
const MIN_APART_BEFORE = 10;
/** And by each in so many different seconds: who has not begun yet shares nothing, and what a start sets up comes in a burst or two. */
const MIN_SECONDS_EACH = 4;
/** Where fewer of the ids of that time are shared, they belong to things that both speak of now and then. */
const MIN_SHARE = 0.5;
/** The same where the name does not tell of tasks: customers come again, to whichever instance. */
const MIN_SHARE_UNNAMED = 0.8;

/** Ids that usually one of two alike streams handles, for a time handled by both. */
export function sharedIds(links: readonly IdLink[]): SharedIdFact[] {
  const facts: SharedIdFact[] = [];
  for (let i = 0; i < links.length; i++) {
    for (let j = i + 1; j < links.length; j++) {
      const a = links[i];
      const b = links[j];
      if (a === undefined || b === undefined || a.stream === b.stream) continue;
      if (a.templateId !== b.templateId || a.field !== b.field) continue;
      // The id of a request is handed on to all that it passes, and to another instance with each retry.
      if (isRequestName(a.field)) continue;
      // What fails at one is tried at the other.
      if (isProblem(a.stream.kinds.get(a.templateId)?.level)) continue;
      const fact = compare(a, b);
      if (fact !== undefined) facts.push(fact);
    }
  }
  return facts;
}

function compare(a: IdLink, b: IdLink): SharedIdFact | undefined {
  const pairs = pairIds(a, b);
  if (pairs === undefined) return undefined;
  const smaller = Math.min(a.set.ids.size, b.set.ids.size);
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
  if (apart.flat().length < MIN_APART_BEFORE || Math.min(...seconds) < MIN_SECONDS_EACH) return undefined;
  const meanwhile = pairs.alone().filter(({ firstMs }) => firstMs >= startMs && firstMs <= endMs).length;
  const isDense =
    pairs.matched.length >=
    (pairs.matched.length + meanwhile) * (isIdName(a.field) ? MIN_SHARE : MIN_SHARE_UNNAMED);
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
    stream: a.stream.stream,
    other: b.stream.stream,
    templateId: a.templateId,
    field: a.field,
    startMs,
    endMs,
    excerpts: pairs.matched.flatMap(({ a, b }) => (a.seen && b.seen ? [a.seen, b.seen] : [])).slice(0, 8),
    contrasts: contrastsBetween(a, b, pairs.matched),
    apartMs: median(pairs.matched.map(({ a, b }) => Math.abs(a.firstMs - b.firstMs))),
    ids: pairs.matched.length * scale,
    total: smaller * scale,
  };
}
