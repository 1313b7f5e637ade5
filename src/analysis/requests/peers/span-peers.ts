/**
 * Prepares the spans of a survey for the peer comparison in `peer-rows.ts`. Each operation is compared among the nodes
 * that record it, and among the servers that it calls. The time in transit is compared among all callees.
 * `table/request-table.ts` uses the resulting rows.
 */

import { memoize } from '#common/collections';
import type { Attribute } from '#telemetry/requests/attributes';
import type { Operation, Request } from '#telemetry/requests/request';
import type { Difference } from '../difference.ts';
import type { RequestSurvey } from '../survey.ts';
import { isAnsweredCall } from '../table/blame.ts';
import { hasExamples, isSampled } from '../weights.ts';
import { familyOfName, isGroupLabel } from './names.ts';
import { callersOf, type NodeNamer, replicatedServiceTest } from './nodes.ts';
import type { Comparison, RequestReader, Worker } from './peer-rows.ts';
import { peerRows } from './peer-rows.ts';

/** The smallest median time in transit that gives a row. A healthy link to another region may take 80 ms. */
const MIN_TRANSIT_MS = 100;

/**
 * The rows for nodes that stand apart, except those that do so in the baseline too. Empty for samples and examples,
 * whose medians are not those of all spans.
 */
export function spanPeerRows({ requests, problems, nodeOf }: RequestSurvey): Difference[] {
  if (hasExamples(requests) || isSampled(requests)) return [];
  const waiting = waitingFor(
    problems.flatMap(({ hasHistory, origins }) => (hasHistory ? origins : [])),
    nodeOf,
  );
  const reader: RequestReader<Request> = {
    durationOf: ({ durationMs }) => durationMs,
    hasFailed: ({ outcome }) => outcome === 'failed',
    placeOf: ({ file, line }) => ({ file, line }),
    isExplained: (odd, others) => delegatesToPeers(odd, others, nodeOf),
    isOfProblem: (odd) => 2 * odd.filter((request) => waiting.has(request)).length > odd.length,
  };
  const [current = [], usual = []] = [false, true].map((isBaseline) => {
    const some = requests.filter(({ trace }) => trace.isBaseline === isBaseline);
    return peerRows([...byNode(some, nodeOf), ...byServer(some)], reader);
  });
  const keyOf = ({ measure, component }: Difference): string => `${measure} ${component}`;
  const known = new Set(usual.map(keyOf));
  const calls = requests.filter((request) => request.callee !== undefined && !request.trace.isBaseline);
  return [...current.filter((row) => !known.has(keyOf(row))), ...transitRows(calls, reader)];
}

/** The ancestors of the origins that ran on other nodes, and so waited for the origins. */
function waitingFor(origins: readonly Request[], nodeOf: NodeNamer): Set<Request> {
  const [seen, waiting] = [new Set<Request>(), new Set<Request>()];
  for (const origin of origins)
    for (let above = origin.parent; above && !seen.has(above); above = above.parent) {
      seen.add(above);
      if (nodeOf(above) !== nodeOf(origin)) waiting.add(above);
    }
  return waiting;
}

function byNode(requests: readonly Request[], nodeOf: NodeNamer): Comparison<Request>[] {
  const familyOf = memoize(familyOfName);
  const divides = memoize(isGroupLabel);
  const dividing = (attributes: Request['attributes']): Attribute[] =>
    attributes.filter(({ name }) => divides(name));
  const processOf = memoize((resource: Request['resource']) => ({
    labels: dividing(resource),
    workers: new Map<string, Worker>(),
  }));
  const isReplicated = replicatedServiceTest(requests, nodeOf);
  const workerOf = (request: Request): Worker | undefined => {
    const name = nodeOf(request);
    if (isReplicated(name)) return undefined;
    const [{ labels, workers }, own] = [processOf(request.resource), dividing(request.attributes)];
    const key = own.reduce((text, label) => `${text}\n${label.name}=${label.value}`, name);
    return workers.getOrInsertComputed(key, () => ({
      name,
      service: request.operation.service,
      labels: [...labels, ...own],
    }));
  };
  const workOf = memoize(({ service, name }: Operation) => `${familyOf(service)}\n${name}`);
  const families = Map.groupBy(requests, ({ operation }) => workOf(operation));
  return Array.from(families.values(), (items) => ({
    operation: items[0]?.operation.name ?? '',
    items,
    workerOf,
  }));
}

/** Compares servers that record no spans, such as databases, by the spans of their callers. */
function byServer(requests: readonly Request[]): Comparison<Request>[] {
  const familyOf = memoize(familyOfName);
  const workers = memoize((name: string): Worker => ({ name, service: name, labels: [] }));
  // An operation may be named after the server that it calls.
  const nameOf = ({ operation, callee = '' }: Request): string => operation.name.replace(callee, '').trim();
  const calls = requests.filter(({ isUnanswered, callee }) => isUnanswered && callee !== undefined);
  const families = Map.groupBy(calls, (call) => `${familyOf(call.callee ?? '')}\n${nameOf(call)}`);
  return Array.from(families.values(), (items) => ({
    operation: `${items[0] ? nameOf(items[0]) : ''} calls`.trim(),
    items,
    workerOf: ({ callee = '' }) => workers(callee),
  }));
}

/**
 * The rows for callees that take long to reach. The time in transit does not depend on the work, so all callees are
 * peers. A distant callee looks like a faulty link, so the harm is halved. The baseline is not consulted, since the
 * problem may predate it.
 */
function transitRows(calls: readonly Request[], reader: RequestReader<Request>): Difference[] {
  const workers = memoize((name: string): Worker => ({ name, service: name, labels: [] }));
  const comparison: Comparison<Request> = {
    operation: 'time in transit to a callee',
    items: calls.filter(isAnsweredCall),
    workerOf: ({ callee = '' }) => workers(callee),
  };
  const { placeOf, isOfProblem } = reader;
  return peerRows([comparison], {
    placeOf,
    isOfProblem,
    durationOf: ({ ownMs }) => ownMs,
    hasFailed: () => false,
  })
    .filter(({ scope, times }) => scope !== 'contributing' && times && times.during >= MIN_TRANSIT_MS)
    .map((row) => ({ ...row, measure: 'transit', scope: 'own', harm: row.harm / 2 }));
}

/**
 * Whether the odd node calls its peers and is not called by them. Such a node is slower by design: a leader waits for
 * its followers, and the first stage of a pipeline for the later stages.
 */
function delegatesToPeers(odd: readonly Request[], others: readonly Request[], nodeOf: NodeNamer): boolean {
  const isCalledBy = (callees: readonly Request[], callers: readonly Request[]): boolean => {
    const names = new Set(callers.map(nodeOf));
    return callersOf(callees, nodeOf).some((name) => names.has(name));
  };
  return isCalledBy(others, odd) && !isCalledBy(odd, others);
}
