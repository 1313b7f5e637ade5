/** Suspects from what requests call and log. A fault that changes no status and no duration shows only there. */

import { groupBy, maxBy } from '../../common/collections.ts';
import type { Operation, Request } from '../../requests/request.ts';
import { MIN_BAD } from '../../requests/series.ts';
import { shareOf } from '../../requests/split.ts';
import type { TraceRecord } from '../readers/log-records.ts';
import { describeExcess, type Excess, findRise, quote, type Reason, weightOf } from './excess.ts';
import type { Observations } from './observations.ts';

/** The requests of an operation that have a child or a template, by child or template. */
function holders<Key>(
  requests: readonly Request[],
  keysOf: (request: Request) => Key[],
): [Key, Set<Request>][] {
  const found = new Map<Key, Set<Request>>();
  for (const request of requests)
    for (const key of keysOf(request)) found.set(key, (found.get(key) ?? new Set<Request>()).add(request));
  return [...found].filter(([, own]) => own.size >= MIN_BAD);
}

/** Releases and settings also change what is called and logged, so without an error this is the most that it weighs. */
const HARMLESS = 0.45;
/** What this share of an operation's requests do is part of its work. */
const NEARLY_ALL = 0.9;

/** Calls and messages that belong to the work of an operation, and are missing from requests that succeed. */
export function missingCalls({ byOperation, children, consumers }: Observations): Reason[] {
  const childrenOf = (request: Request): Operation[] =>
    (children.get(request) ?? []).map((one) => one.operation);
  const series = [...byOperation.values()].flatMap((all) => {
    const done = all.filter(({ outcome }) => outcome === 'ok');
    const called = holders(done, childrenOf);
    return called.map(([child, own]) => ({ done, called, child, own }));
  });
  return series.flatMap(({ done, called, child, own }): Reason | [] => {
    const { service, name } = child;
    const predicate = `lack their ${consumers.has(child) ? 'consumer' : 'call of'} ${quote(`${service} ${name}`)}`;
    const excess = findRise(done, (one) => !own.has(one), series.length);
    if (excess && shareOf(excess.usual) <= 1 - NEARLY_ALL) {
      const lacking = new Set(excess.origins);
      const isReplaced = called.some(([, other]) => {
        const shared = [...other].filter((one) => lacking.has(one)).length;
        return shared >= NEARLY_ALL * other.size && 2 * shared >= lacking.size;
      });
      if (isReplaced) return [];
      return { service, weight: HARMLESS * weightOf(excess), why: describeExcess(excess, done, predicate) };
    }
    // Every message should be consumed, so a loss needs no beginning.
    const current = done.filter(({ trace }) => !trace.isBaseline);
    const lost = current.filter((one) => !own.has(one)).length;
    if (!consumers.has(child) || lost < MIN_BAD || 2 * lost > current.length) return [];
    const sender = quote(`${current[0]?.operation.service} ${current[0]?.operation.name}`);
    return {
      service,
      weight: Math.min(HARMLESS / 2, (HARMLESS * lost) / current.length / (1 - NEARLY_ALL)),
      why: `${lost} of ${current.length} ${sender} requests ${predicate}: messages may be lost`,
    };
  });
}

export interface Templates {
  resolve(template: number): number;
  text(id: number): string;
}

/** A request that logs an error and succeeds weighs less than one that fails. */
const LOGGED_ERROR = 0.75;
/** Stands for any template. */
const ANY = -1;

/** Templates that an operation began or ceased to log. Shares are per operation, so the mix of requests has no effect. */
export function logChanges({ byOperation, logged }: Observations, templates: Templates): Reason[] {
  const isCovered = coverage([...logged.keys()]);
  const withLogs = new Set([...logged.keys()].map(({ trace }) => trace));
  const idOf = ({ template }: TraceRecord): number => templates.resolve(template);
  const errors = new Set(
    [...logged.values()].flatMap((records) => records.filter(({ error }) => error).map(idOf)),
  );
  const victims = new Set<Request>();
  for (const [request, records] of logged)
    if (records.some(({ error }) => error))
      for (let above = request.parent; above && !victims.has(above); above = above.parent) victims.add(above);
  // A request that failed is weighed by its span, and one above a logged error reacts to it.
  const isOwnNews = (one: Request): boolean => one.outcome === 'ok' && !victims.has(one);
  const series = [...byOperation.values()].flatMap((all) => {
    const counted = all.filter(isCovered);
    const used = holders(counted, (one) => logged.get(one)?.map(idOf).concat(ANY) ?? []);
    // Logs may be sampled by trace, so a line is missing only from a trace that has others.
    const sampled = counted.filter(({ trace, outcome }) => withLogs.has(trace) && outcome === 'ok');
    return used.map(([id, own]) => ({ counted, sampled, id, own }));
  });
  const changes = series.flatMap(({ counted, sampled, id, own }) => {
    const text = id === ANY ? 'anything' : `"${quote(templates.text(id))}"`;
    const change = (excess: Excess | undefined, predicate: string, severity: number): Reason | [] =>
      excess && shareOf(excess.usual) <= 1 - NEARLY_ALL
        ? {
            service: counted[0]?.operation.service ?? '',
            weight: severity * weightOf(excess) * Math.sqrt(shareOf(excess.during)),
            why: describeExcess(excess, counted, predicate),
          }
        : [];
    const tried = 2 * series.length;
    const began = id === ANY ? undefined : findRise(counted, (one) => own.has(one) && isOwnNews(one), tried);
    const ceased = errors.has(id) ? undefined : findRise(sampled, (one) => !own.has(one), tried);
    return [
      change(began, `log ${text}`, errors.has(id) ? LOGGED_ERROR : HARMLESS),
      change(ceased, `do not log ${text}`, HARMLESS),
    ].flat();
  });
  // One change of a code path changes many templates.
  return [...groupBy(changes, ({ service }) => service).values()].flatMap(
    (own) => maxBy(own, ({ weight }) => weight) ?? [],
  );
}

/** Whether a request is from a time that the logs cover, in the input or in the baseline. */
function coverage(logging: readonly Request[]): (request: Request) => boolean {
  const times = new Map(
    [...groupBy(logging, ({ trace }) => trace.isBaseline)].map(([isBaseline, own]) => [
      isBaseline,
      own.map(({ timeMs }) => timeMs).sort((a, b) => a - b),
    ]),
  );
  return ({ trace, timeMs }) => {
    const own = times.get(trace.isBaseline) ?? [];
    return timeMs >= (own[0] ?? Infinity) && timeMs <= (own.at(-1) ?? -Infinity);
  };
}
