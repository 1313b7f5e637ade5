/** The rows for what requests call and log. A problem that changes no status and no duration shows only there. */

import { maxBy } from '#common/collections';
import { once } from '#common/once';
import type { Operation, Request } from '#telemetry/requests/request';
import { shareOf } from '#telemetry/requests/split';
import type { Difference } from '../difference.ts';
import { itemsAt, MIN_BAD, positionsWhere } from '../series.ts';
import type { RequestSurvey } from '../survey.ts';
import {
  certaintyOf,
  describeExcess,
  type Excess,
  extentOf,
  findRise,
  type Marked,
  quote,
} from './excess.ts';

/** The positions of the requests that have a child or a template, by child or template. */
function holders<Key>(requests: readonly Request[], keysOf: (request: Request) => Key[]): Map<Key, number[]> {
  const found = new Map<Key, number[]>();
  requests.forEach((request, i) => {
    for (const key of keysOf(request)) {
      const positions = found.getOrInsert(key, []);
      if (positions.at(-1) !== i) positions.push(i);
    }
  });
  return found;
}

/** Fewer holders cannot pass a test. */
function frequent<Key>(positions: ReadonlyMap<Key, number[]>): [Key, number[]][] {
  return [...positions].filter(([, { length }]) => length >= MIN_BAD);
}

/** Releases and settings also change what is called and logged, so without an error this is the most that it weighs. */
const HARMLESS = 0.45;
/** What this share of an operation's requests do is part of its work. */
const NEARLY_ALL = 0.9;

/** The clearest rise of a share that is otherwise rare. */
function findRareRise(series: Marked, tried: number): Excess | undefined {
  const excess = findRise(series, tried);
  return excess && shareOf(excess.usual) <= 1 - NEARLY_ALL ? excess : undefined;
}

/** The requests that are not among the holders of a step. */
function lacking(all: readonly Request[], heldAt: readonly number[]): Marked {
  const holds = new Uint8Array(all.length);
  for (const i of heldAt) holds[i] = 1;
  return { all, badAt: positionsWhere(all, (_, i) => holds[i] === 0) };
}

/**
 * The clearest loss of a step that nearly all requests have otherwise. A loss is compared with the requests before and
 * after it, so there is none unless some start and end of the series together have the step that often. Most steps are
 * optional, and are ruled out in a time that depends only on the number of their holders.
 */
function findLoss(all: readonly Request[], heldAt: readonly number[], tried: number): Excess | undefined {
  // How many more holders than needed the best start and the best end have. Only the end may be empty.
  let [start, end] = [-NEARLY_ALL, 0];
  heldAt.forEach((at, i) => {
    start = Math.max(start, i + 1 - NEARLY_ALL * (at + 1));
    end = Math.max(end, heldAt.length - i - NEARLY_ALL * (all.length - at));
  });
  // The margin covers rounding.
  const isUsual = start + end > (NEARLY_ALL - 1) / 2;
  return isUsual && heldAt.length < all.length ? findRareRise(lacking(all, heldAt), tried) : undefined;
}

/** Calls and messages that belong to the work of an operation, and are missing from requests that succeed. */
export function missingCallRows({ byOperation }: RequestSurvey, wentWrong: WentWrong): Difference[] {
  const childrenOf = ({ children }: Request): Operation[] => children.map((child) => child.operation);
  const series = [...byOperation.values()].flatMap((all) => {
    const done = all.filter(({ outcome }) => outcome === 'ok');
    const called = frequent(holders(done, childrenOf));
    return called.flatMap(([child, heldAt]) =>
      wentWrong(itemsAt(done, heldAt)) ? [] : { done, called, child, heldAt },
    );
  });
  return series.flatMap(({ done, called, child, heldAt }): Difference | [] => {
    const { service, name } = child;
    const isConsumer = byOperation.get(child)?.[0]?.queueMs !== undefined;
    const predicate = isConsumer
      ? `send a message for which ${quote(service)} records no "${quote(name)}" span`
      : `skip their usual step "${quote(name)}" on ${quote(service)}`;
    const excess = findLoss(done, heldAt, series.length);
    if (excess) {
      const skipping = new Set(excess.origins);
      const isReplaced = called.some(([, otherAt]) => {
        const shared = itemsAt(done, otherAt).filter((request) => skipping.has(request)).length;
        return shared >= NEARLY_ALL * otherAt.length && 2 * shared >= skipping.size;
      });
      if (isReplaced) return [];
      return rowOf(service, HARMLESS * certaintyOf(excess), describeExcess(excess, done, predicate), excess);
    }
    // Every message should be consumed, so a loss needs no beginning.
    if (!isConsumer) return [];
    const isCurrent = ({ trace }: Request): boolean => !trace.isBaseline;
    const current = done.filter(isCurrent);
    const origins = itemsAt(done, lacking(done, heldAt).badAt).filter(isCurrent);
    const lost = origins.length;
    if (lost < MIN_BAD || 2 * lost > current.length) return [];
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
  survey: RequestSurvey,
  lines: readonly LoggedLine[],
  wentWrong: WentWrong,
): Difference[] {
  if (lines.length === 0) return [];
  const { byOperation, requests } = survey;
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
  const templatesOf = (request: Request): number[] => logged.get(request)?.map(idOf).concat(ANY) ?? [];
  const series = [...byOperation.values()].flatMap((all) => {
    const counted = all.filter(isCovered);
    // Logs may be sampled by trace, so a line is missing only from a trace that has others.
    const sampled = counted.filter(({ trace, outcome }) => withLogs.has(trace) && outcome === 'ok');
    const inSample = holders(sampled, templatesOf);
    return frequent(holders(counted, templatesOf)).map(([id, heldAt]) => ({
      counted,
      sampled,
      id,
      heldAt,
      sampledAt: inSample.get(id) ?? [],
    }));
  });
  const changes = series.flatMap(({ counted, sampled, id, heldAt, sampledAt }) => {
    const members = itemsAt(counted, heldAt);
    const example = members
      .slice(0, 1)
      .flatMap((request) => logged.get(request) ?? [])
      .find(({ template }) => template === id);
    const change = (excess: Excess | undefined, verb: string, severity: number): Difference | [] => {
      if (!excess) return [];
      const predicate = `${verb} ${example ? `"${quote(example.text)}"` : 'anything'}`;
      const harm =
        severity * certaintyOf(excess) * Math.sqrt(shareOf(excess.during)) * extentOf(excess, survey);
      const row = rowOf(
        counted[0]?.operation.service ?? '',
        harm,
        describeExcess(excess, counted, predicate),
        excess,
      );
      return example ? { ...row, file: example.file, line: example.line } : row;
    };
    const tried = 2 * series.length;
    const badAt = id === ANY ? [] : itemsAt(heldAt, positionsWhere(members, isOwnNews));
    const began = findRareRise({ all: counted, badAt }, tried);
    const ceased = errors.has(id) || wentWrong(members) ? undefined : findLoss(sampled, sampledAt, tried);
    return [
      change(began, 'log', errors.has(id) ? LOGGED_ERROR : HARMLESS),
      change(ceased, 'do not log', HARMLESS),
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
