/** The faults of the survey of request lines, divided among the nodes that logged them. */

import { distinct, groupBy, maxBy } from '../../../common/collections.ts';
import { contains, overlap, type Period } from '../../../common/interval.ts';
import { MIN_FACTOR } from '../../../common/statistics/change-test.ts';
import type { Failure } from '../../../logs/requests/served-request.ts';
import type { BadRequests } from '../../../requests/bad-requests.ts';
import { inOrder, type Request } from '../../../requests/request.ts';
import { MIN_BAD } from '../../../requests/series.ts';
import type { RequestSurvey } from '../../../requests/survey.ts';
import { countOf, medianOf } from '../../../requests/weights.ts';
import type { Node } from '../../../system/node.ts';
import { type Excerpt, excerptOf } from '../../read/excerpt.ts';
import { TIMEOUT_MS } from '../../read/time-scales.ts';
import { isRequestLine, type RequestLine } from './request-line.ts';

export type Lines = readonly RequestLine[];

/** The part of a fault that one node logged. If only some of its upstream servers have it, the part of those. */
export interface WrittenFault extends Period {
  readonly node: Node;
  /** Undefined for requests that got no response from the first line on, which no test for a change finds. */
  readonly fault: BadRequests | undefined;
  /** Why most of them got no response, or else `error` (5xx), `rejected` (4xx) or `slow`. */
  readonly problem: Failure | 'error' | 'rejected' | 'slow';
  /** The bad requests, all to their servers, and all that the node logged for their service. Each is in order. */
  readonly bad: Lines;
  readonly all: Lines;
  readonly logged: Lines;
  /** The median of the usual durations of the bad requests' routes, or NaN. */
  readonly usualMs: number;
  /** The writer's names for the service that it called, the servers that have the fault, and the others in use. */
  readonly service: string | undefined;
  readonly servers: readonly string[];
  readonly healthyServers: readonly string[];
}

/** This count and share of requests without a response is an outage, even if the logs show no better time. */
const OUTAGE = { count: 10, share: 0.5 };

/** @param written the request lines of each node */
export function writtenFaults(survey: RequestSurvey, written: ReadonlyMap<Node, Lines>): WrittenFault[] {
  const writers = new Map([...written].flatMap(([node, own]) => own.map((line) => [line, node])));
  const divide = (origins: readonly Request[], fault?: BadRequests): WrittenFault[] =>
    [...groupBy(origins.filter(isRequestLine), (line) => writers.get(line))].flatMap(([node, lines]) => {
      const { operation, callee: service } = lines[0] ?? {};
      if (node === undefined || lines.length < MIN_BAD) return [];
      const logged = (written.get(node) ?? []).filter((one) => one.operation.service === operation?.service);
      const names = blamedServers(lines, logged.sort(inOrder));
      const isBlamed = ({ upstream = '' }: RequestLine): boolean => !names.healthyServers.includes(upstream);
      const [bad, all] = [lines.filter(isBlamed), logged.filter(isBlamed)];
      const least = fault ? 1 : Math.max(OUTAGE.count, countOf(within(periodOf(bad), all)) * OUTAGE.share);
      if (countOf(bad) < least) return [];
      const problem = maxBy(groupBy(bad, problemOf), ([, own]) => countOf(own))?.[0] ?? 'slow';
      const usualMs = medianOf(bad, (one) => survey.usual(one.operation).durationMs);
      return { ...periodOf(bad), ...names, node, fault, problem, bad, all, logged, usualMs, service };
    });
  return [
    ...survey.faults.flatMap((fault) => (fault.amount ? [] : divide(fault.origins, fault))),
    ...survey.otherErrors.flatMap((own) => divide(own.filter(({ isUnanswered }) => isUnanswered))),
  ];
}

function problemOf({ failure, outcome }: RequestLine): WrittenFault['problem'] {
  return failure ?? (outcome === 'failed' ? 'error' : outcome === 'ok' ? 'slow' : outcome);
}

/** From the first to the last of some lines, which must be in order. */
export function periodOf(lines: Lines): Period {
  return { startMs: lines[0]?.timeMs ?? 0, endMs: lines.at(-1)?.timeMs ?? 0 };
}

/** The first few of some lines and the last, for quoting. */
export function examplesOf(lines: Lines): Excerpt[] {
  return distinct(lines.slice(0, 3), lines.slice(-1)).map((line) => excerptOf(line.file, line.parse()));
}

export function within(period: Period, lines: Lines): Lines {
  return lines.filter(({ timeMs }) => contains(period, timeMs));
}

/** The servers whose share of bad requests is comparable to that of the one with the most, and the others in use. */
function blamedServers(bad: Lines, all: Lines): Pick<WrittenFault, 'servers' | 'healthyServers'> {
  const period = periodOf(bad);
  const failed = groupBy(bad, ({ upstream }) => upstream);
  const used = [...groupBy(all, ({ upstream }) => upstream)].flatMap(([server, own]) => {
    const count = countOf(failed.get(server) ?? []);
    const share = count / Math.max(1, countOf(within(period, own)));
    return server !== undefined && overlap(periodOf(own), period, TIMEOUT_MS) ? { server, count, share } : [];
  });
  const namesOf = (some: typeof used): string[] => some.map(({ server }) => server).sort();
  // Requests that were sent to no server count against all servers of their service.
  if (2 * countOf(failed.get(undefined) ?? []) > countOf(bad))
    return { servers: bad[0]?.callee === undefined ? [] : namesOf(used), healthyServers: [] };
  const worst = maxBy(used, ({ count }) => count)?.share ?? 0;
  const servers = namesOf(used.filter(({ share }) => share * MIN_FACTOR >= worst));
  const healthyServers = namesOf(used.filter(({ share }) => share * MIN_FACTOR < worst));
  return { servers, healthyServers };
}
