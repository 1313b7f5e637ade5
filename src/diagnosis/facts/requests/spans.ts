import { median } from '../../../common/statistics/quantile.ts';
import type { ServedRequest } from '../../../logs/requests/served-request.ts';
import { hashId } from '../fields/id-set.ts';

/** The time that a request spent in a service, in milliseconds since the epoch. */
export interface Span {
  startMs: number;
  endMs: number;
}

const MAX_IDS = 256;
/** One request may call a service several times. */
const MAX_SPANS_PER_ID = 4;

/** A sample of the requests that one stream served, by id hash. All streams sample the same ids. */
export class RequestSpans {
  readonly byId = new Map<number, Span[]>();
  /** Ids whose hash has none of these bits are kept. */
  #mask = 0;

  /** `timeMs` is the timestamp of the request's record. */
  add({ id, durationMs, isLoggedAtEnd }: ServedRequest, timeMs: number): void {
    if (id === undefined || durationMs === undefined) return;
    const hash = hashId(id);
    if ((hash & this.#mask) !== 0) return;
    const startMs = isLoggedAtEnd ? timeMs - durationMs : timeMs;
    this.#keep(hash, [{ startMs, endMs: startMs + durationMs }]);
    this.#bound();
  }

  /** Merges another chunk of the same stream, in any order. */
  merge(other: RequestSpans): void {
    for (const [hash, spans] of other.byId) this.#keep(hash, spans);
    this.#applyMask(this.#mask | other.#mask);
    this.#bound();
  }

  #keep(hash: number, spans: readonly Span[]): void {
    const all = [...(this.byId.get(hash) ?? []), ...spans];
    this.byId.set(hash, all.sort((a, b) => a.startMs - b.startMs).slice(0, MAX_SPANS_PER_ID));
  }

  #bound(): void {
    while (this.byId.size > MAX_IDS) this.#applyMask(this.#mask * 2 + 1);
  }

  #applyMask(mask: number): void {
    this.#mask = mask;
    for (const hash of this.byId.keys()) if ((hash & mask) !== 0) this.byId.delete(hash);
  }
}

/** The sampled requests of all instances of a service, by id hash. */
type Spans = ReadonlyMap<number, readonly Span[]>;

/** The number of requests, and the share of all common ones, whose callee span must lie within the caller's. */
const MIN_SHARED = 6;
const MIN_NESTED_SHARE = 0.8;
/** A callee is always faster than its caller. Of two parallel calls, the usually faster one is not. */
const MIN_SHORTER_SHARE = 0.97;
/** Timestamps are truncated to milliseconds, and synchronized clocks differ by about one. */
const CLOCK_TOLERANCE_MS = 1;

/**
 * Infers the call graph from requests that have the same id in several services: a callee's span lies within its
 * caller's (Sigelman et al. 2010, without parent ids). Returns each service's direct callees in call order.
 * Limits: if a service's log is missing, its caller appears to call its callees. Nothing is found if clocks differ
 * by more than the requests take. Of two parallel calls, one that is always faster looks like the other's callee.
 */
export function nestedCalls<S>(services: ReadonlyMap<S, Spans>): Map<S, S[]> {
  const below = new Map<S, Map<S, number>>();
  for (const [caller, outer] of services) {
    const callees = [...services].flatMap(([callee, inner]) => {
      const afterMs = callee === caller ? undefined : beginsWithin(inner, outer);
      return afterMs === undefined ? [] : [[callee, afterMs] as const];
    });
    below.set(caller, new Map(callees.sort((a, b) => a[1] - b[1])));
  }
  return new Map(
    [...below].map(([caller, callees]) => {
      const all = [...callees.keys()];
      return [caller, all.filter((callee) => !all.some((between) => below.get(between)?.has(callee)))];
    }),
  );
}

/** The median offset of the inner spans from the start of the outer ones. Undefined unless they are nested. */
function beginsWithin(inner: Spans, outer: Spans): number | undefined {
  const afterMs: number[] = [];
  let [shared, shorter] = [0, 0];
  for (const [id, own] of inner) {
    const others = outer.get(id) ?? [];
    if (others.length > 0) shared++;
    if (others.some((around) => own.some((one) => isShorter(one, around)))) shorter++;
    const within = others.flatMap((around) =>
      own.flatMap((one) => (isWithin(one, around) ? one.startMs - around.startMs : [])),
    );
    if (within.length > 0) afterMs.push(Math.min(...within));
  }
  return shorter >= shared * MIN_SHORTER_SHARE &&
    afterMs.length >= Math.max(MIN_SHARED, shared * MIN_NESTED_SHARE)
    ? median(afterMs)
    : undefined;
}

function isShorter(one: Span, other: Span): boolean {
  return one.endMs - one.startMs < other.endMs - other.startMs;
}

function isWithin(one: Span, around: Span): boolean {
  return (
    isShorter(one, around) &&
    one.startMs >= around.startMs - CLOCK_TOLERANCE_MS &&
    one.endMs <= around.endMs + CLOCK_TOLERANCE_MS
  );
}
