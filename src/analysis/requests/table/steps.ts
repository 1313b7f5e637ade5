/**
 * Makes the rows (`difference.ts`) for changes in the *steps* of an operation: the calls that its requests make and the
 * templates that they log. A problem that changes no status and no duration, such as a skipped write, shows only in the
 * steps. The input is a survey and the log records with trace ids, and `request-table.ts` collects the rows. The
 * *holders* of a step are the requests that have it.
 */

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

/** For each step, the positions of its holders. */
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

/** The steps with at least `MIN_BAD` (3) holders. Fewer are never significant. */
function frequent<Key>(positions: ReadonlyMap<Key, number[]>): [Key, number[]][] {
  return [...positions].filter(([, { length }]) => length >= MIN_BAD);
}

/** The most harm that a changed step can have without an error, since releases and settings also change steps. */
const MAX_STEP_HARM = 0.45;
/**
 * A step is part of an operation's work if this share of the requests have it, such as 90 of 100. A step is rare if at
 * most the remaining 10 have it.
 */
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
 * The clearest period in which a step is missing that nearly all requests have otherwise. The period is compared with
 * the requests before and after it, so some prefix and suffix of the series together must have the step that often.
 * Checking this first rules out optional steps, which most are, in time linear in their holders.
 */
function findLoss(all: readonly Request[], heldAt: readonly number[], tried: number): Excess | undefined {
  // How many more holders than needed the best prefix and the best suffix have. Only the suffix may be empty.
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
export function missingCallRows({ byOperation }: RequestSurvey, mostlyHaveErrors: ErrorCheck): Difference[] {
  const childrenOf = ({ children }: Request): Operation[] => children.map((child) => child.operation);
  const series = [...byOperation.values()].flatMap((all) => {
    const done = all.filter(({ outcome }) => outcome === 'ok');
    const called = frequent(holders(done, childrenOf));
    return called.flatMap(([child, heldAt]) =>
      mostlyHaveErrors(itemsAt(done, heldAt)) ? [] : { done, called, child, heldAt },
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
      return rowOf(
        service,
        MAX_STEP_HARM * certaintyOf(excess),
        describeExcess(excess, done, predicate),
        excess,
      );
    }
    // Every message should be consumed, so lost messages count even without a period. A loss of 2% has the harm 0.09,
    // and 5% to 50% have 0.225. If more than half lack the consumer's span, there is no row.
    if (!isConsumer) return [];
    const isCurrent = ({ trace }: Request): boolean => !trace.isBaseline;
    const current = done.filter(isCurrent);
    const origins = itemsAt(done, lacking(done, heldAt).badAt).filter(isCurrent);
    const lost = origins.length;
    if (lost < MIN_BAD || 2 * lost > current.length) return [];
    const sender = quote(`${current[0]?.operation.service} ${current[0]?.operation.name}`);
    const harm = Math.min(MAX_STEP_HARM / 2, (MAX_STEP_HARM * lost) / current.length / (1 - NEARLY_ALL));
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

/**
 * Whether most of the requests are in traces with an error. A step of such requests, such as a fallback, is not
 * reported as missing when it stops.
 */
export type ErrorCheck = (requests: readonly Request[]) => boolean;

/** A log record with the ids of its trace. */
export interface LoggedLine {
  /** The trace id and the span id are both normalized. */
  readonly traceId: string;
  readonly spanId: string | undefined;
  readonly service: string;
  readonly isError: boolean;
  readonly isBaseline?: boolean;
  /** The id of the record's template. `text` is the template's text. */
  readonly template: number;
  readonly text: string;
  readonly file: string;
  readonly line: number;
}

/**
 * Assigns log records to requests. A record whose span is unknown goes to the first request of its service in the
 * trace.
 */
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

/** The most harm of requests that log an error and still succeed. Requests that fail can reach 1. */
const MAX_LOGGED_ERROR_HARM = 0.75;
/** A template id that stands for any template, to find requests that stop logging altogether. */
const ANY = -1;

/**
 * The rows for templates that an operation began or ceased to log. Shares are per operation, so the mix of requests has
 * no effect.
 */
export function statementRows(
  survey: RequestSurvey,
  lines: readonly LoggedLine[],
  mostlyHaveErrors: ErrorCheck,
): Difference[] {
  if (lines.length === 0) return [];
  const { byOperation, requests } = survey;
  const logged = byRequest(requests, lines);
  const isCovered = coverage([...logged.keys()]);
  const withLogs = new Set([...logged.keys()].map(({ trace }) => trace));
  const idOf = ({ template }: LoggedLine): number => template;
  const errors = new Set(lines.filter(({ isError }) => isError).map(idOf));
  const aboveErrors = new Set<Request>();
  for (const [request, records] of logged)
    if (records.some(({ isError }) => isError))
      for (let above = request.parent; above && !aboveErrors.has(above); above = above.parent)
        aboveErrors.add(above);
  // A failed request already counts through its span, and the ancestors of a logged error only react to that error.
  const isUnexplained = (request: Request): boolean => request.outcome === 'ok' && !aboveErrors.has(request);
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
    const badAt = id === ANY ? [] : itemsAt(heldAt, positionsWhere(members, isUnexplained));
    const began = findRareRise({ all: counted, badAt }, tried);
    const ceased =
      errors.has(id) || mostlyHaveErrors(members) ? undefined : findLoss(sampled, sampledAt, tried);
    return [
      change(began, 'log', errors.has(id) ? MAX_LOGGED_ERROR_HARM : MAX_STEP_HARM),
      change(ceased, 'do not log', MAX_STEP_HARM),
    ].flat();
  });
  // One change of a code path changes many templates, so each service keeps only its row with the most harm.
  return [...Map.groupBy(changes, ({ service }) => service).values()].flatMap(
    (group) => maxBy(group, ({ harm }) => harm) ?? [],
  );
}

/** Returns a test of whether a request is from a time that the logs cover, in the input or in the baseline. */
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
