/** The rows for what requests call and log. A problem that changes no status and no duration shows only there. */

import { maxBy } from '#common/collections';
import { once } from '#common/once';
import type { Operation, Request } from '#telemetry/requests/request';
import { shareOf } from '#telemetry/requests/split';
import type { Difference } from '../difference.ts';
import { MIN_BAD } from '../series.ts';
import type { RequestSurvey } from '../survey.ts';
import { certaintyOf, describeExcess, type Excess, extentOf, findRise, type IsBad, quote } from './excess.ts';

/** The requests of an operation that have a child or a template, by child or template. */
function holders<Key>(
  requests: readonly Request[],
  keysOf: (request: Request) => Key[],
): [Key, Set<Request>][] {
  const found = new Map<Key, Set<Request>>();
  for (const request of requests)
    for (const key of keysOf(request)) found.getOrInsertComputed(key, () => new Set()).add(request);
  return [...found].filter(([, members]) => members.size >= MIN_BAD);
}

/** Releases and settings also change what is called and logged, so without an error this is the most that it weighs. */
const HARMLESS = 0.45;
/** What this share of an operation's requests do is part of its work. */
const NEARLY_ALL = 0.9;

/**
 * The clearest rise of a share that is otherwise rare. A rise is compared with the requests before and after it, so the
 * test is skipped if no start and end of the series together have so low a share. That holds for most optional steps.
 */
function findRareRise(all: readonly Request[], isBad: IsBad, tried: number): Excess | undefined {
  const allowed = 1 - NEARLY_ALL;
  // Each sum is the number of bad requests that a part could still take.
  let [sum, bestStart, best] = [0, -Infinity, -Infinity];
  for (const request of all) {
    sum += allowed - Number(isBad(request));
    best = Math.max(best, bestStart - sum);
    bestStart = Math.max(bestStart, sum);
  }
  // The margin covers rounding.
  const excess = best + sum > -allowed / 2 ? findRise(all, isBad, tried) : undefined;
  return excess && shareOf(excess.usual) <= allowed ? excess : undefined;
}

/** Calls and messages that belong to the work of an operation, and are missing from requests that succeed. */
export function missingCallRows({ byOperation }: RequestSurvey, wentWrong: WentWrong): Difference[] {
  const childrenOf = ({ children }: Request): Operation[] => children.map((child) => child.operation);
  const series = [...byOperation.values()].flatMap((all) => {
    const done = all.filter(({ outcome }) => outcome === 'ok');
    const called = holders(done, childrenOf);
    return called.flatMap(([child, members]) =>
      wentWrong([...members]) ? [] : { done, called, child, members },
    );
  });
  return series.flatMap(({ done, called, child, members }): Difference | [] => {
    const { service, name } = child;
    const isConsumer = byOperation.get(child)?.[0]?.queueMs !== undefined;
    const predicate = isConsumer
      ? `send a message for which ${quote(service)} records no "${quote(name)}" span`
      : `skip their usual step "${quote(name)}" on ${quote(service)}`;
    const excess = findRareRise(done, (request) => !members.has(request), series.length);
    if (excess) {
      const lacking = new Set(excess.origins);
      const isReplaced = called.some(([, other]) => {
        const shared = other.intersection(lacking).size;
        return shared >= NEARLY_ALL * other.size && 2 * shared >= lacking.size;
      });
      if (isReplaced) return [];
      return rowOf(service, HARMLESS * certaintyOf(excess), describeExcess(excess, done, predicate), excess);
    }
    // Every message should be consumed, so a loss needs no beginning.
    const current = done.filter(({ trace }) => !trace.isBaseline);
    const origins = current.filter((request) => !members.has(request));
    const lost = origins.length;
    if (!isConsumer || lost < MIN_BAD || 2 * lost > current.length) return [];
    const sender = quote(`${current[0]?.operation.service} ${current[0]?.operation.name}`);
    const harm = Math.min(HARMLESS / 2, (HARMLESS * lost) / current.length / (1 - NEARLY_ALL));
    const why = `${lost} of ${current.length} ${sender} requests ${predicate}: messages may be lost`;
    return rowOf(service, harm, why, { origins });
  });
}

function rowOf(
  service: string,
  harm: number,
  why: string,
  { origins, period }: Pick<Excess, 'origins' | 'period'>,
): Difference {
  const { file = '', line = 0 } = origins[0] ?? {};
  return { measure: 'steps', component: service, service, harm, scope: 'own', period, why, file, line };
}

/** Whether most of some requests are in traces with an error. What only those do is not missed when it ends. */
export type WentWrong = (requests: readonly Request[]) => boolean;

/** A log record with the ids of its trace. */
export interface LoggedLine {
  /** Normalized, as the span id is. */
  readonly traceId: string;
  readonly spanId: string | undefined;
  readonly service: string;
  readonly isError: boolean;
  readonly isBaseline?: boolean;
  /** The id and the text of its template. */
  readonly template: number;
  readonly text: string;
  readonly file: string;
  readonly line: number;
}

/** A line whose span is unknown counts for the first request of its service in the trace. */
function byRequest(requests: readonly Request[], lines: readonly LoggedLine[]): Map<Request, LoggedLine[]> {
  const traces = Map.groupBy(lines, ({ traceId }): string | undefined => traceId);
  const logged = new Map<Request, LoggedLine[]>();
  for (const trace of new Set(requests.map((request) => request.trace))) {
    const traceRequests = (traces.get(trace.id) ?? []).filter(
      ({ isBaseline = false }) => isBaseline === trace.isBaseline,
    );
    const bySpan = new Map(
      traceRequests.length > 0 ? trace.requests.map((request) => [request.spanId, request]) : [],
    );
    const byService = once(() => Map.groupBy(trace.requests, ({ operation }) => operation.service));
    for (const line of traceRequests) {
      const request = bySpan.get(line.spanId ?? '') ?? byService().get(line.service)?.[0];
      if (request) logged.getOrInsert(request, []).push(line);
    }
  }
  return logged;
}

/** A request that logs an error and succeeds weighs less than one that fails. */
const LOGGED_ERROR = 0.75;
/** Stands for any template. */
const ANY = -1;

/** Templates that an operation began or ceased to log. Shares are per operation, so the mix of requests has no effect. */
export function statementRows(
  { byOperation, requests }: RequestSurvey,
  lines: readonly LoggedLine[],
  wentWrong: WentWrong,
): Difference[] {
  const logged = byRequest(requests, lines);
  const isCovered = coverage([...logged.keys()]);
  const withLogs = new Set([...logged.keys()].map(({ trace }) => trace));
  const idOf = ({ template }: LoggedLine): number => template;
  const errors = new Set(lines.filter(({ isError }) => isError).map(idOf));
  const victims = new Set<Request>();
  for (const [request, records] of logged)
    if (records.some(({ isError }) => isError))
      for (let above = request.parent; above && !victims.has(above); above = above.parent) victims.add(above);
  // A request that failed is weighed by its span, and one above a logged error reacts to it.
  const isOwnNews = (request: Request): boolean => request.outcome === 'ok' && !victims.has(request);
  const series = [...byOperation.values()].flatMap((all) => {
    const counted = all.filter(isCovered);
    const used = holders(counted, (request) => logged.get(request)?.map(idOf).concat(ANY) ?? []);
    // Logs may be sampled by trace, so a line is missing only from a trace that has others.
    const sampled = counted.filter(({ trace, outcome }) => withLogs.has(trace) && outcome === 'ok');
    return used.map(([id, members]) => ({ counted, sampled, id, members }));
  });
  const changes = series.flatMap(({ counted, sampled, id, members }) => {
    const example = [...members]
      .slice(0, 1)
      .flatMap((request) => logged.get(request) ?? [])
      .find(({ template }) => template === id);
    const text = example ? `"${quote(example.text)}"` : 'anything';
    const change = (excess: Excess | undefined, predicate: string, severity: number): Difference | [] => {
      if (!excess) return [];
      const harm =
        severity * certaintyOf(excess) * Math.sqrt(shareOf(excess.during)) * extentOf(excess, { requests });
      const row = rowOf(
        counted[0]?.operation.service ?? '',
        harm,
        describeExcess(excess, counted, predicate),
        excess,
      );
      return example ? { ...row, file: example.file, line: example.line } : row;
    };
    const tried = 2 * series.length;
    const began =
      id === ANY
        ? undefined
        : findRareRise(counted, (request) => members.has(request) && isOwnNews(request), tried);
    const ceased =
      errors.has(id) || wentWrong([...members])
        ? undefined
        : findRareRise(sampled, (request) => !members.has(request), tried);
    return [
      change(began, `log ${text}`, errors.has(id) ? LOGGED_ERROR : HARMLESS),
      change(ceased, `do not log ${text}`, HARMLESS),
    ].flat();
  });
  // One change of a code path changes many templates.
  return [...Map.groupBy(changes, ({ service }) => service).values()].flatMap(
    (group) => maxBy(group, ({ harm }) => harm) ?? [],
  );
}

/** Whether a request is from a time that the logs cover, in the input or in the baseline. */
function coverage(logging: readonly Request[]): (request: Request) => boolean {
  const times = new Map(
    [...Map.groupBy(logging, ({ trace }) => trace.isBaseline)].map(([isBaseline, sideRequests]) => [
      isBaseline,
      sideRequests.map(({ timeMs }) => timeMs).sort((a, b) => a - b),
    ]),
  );
  return ({ trace, timeMs }) => {
    const sideTimes = times.get(trace.isBaseline) ?? [];
    return timeMs >= (sideTimes[0] ?? Infinity) && timeMs <= (sideTimes.at(-1) ?? -Infinity);
  };
}
