import type { Node } from '../../nodes/node-directory.ts';
import { type Case, observationsOf, placeOf, placesOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames } from '../hypothesis.ts';
import type { Span } from '../span.ts';
import { during } from '../wording.ts';
import type { Edge } from './reachability.ts';

const READS = 5;
const LASTING_MS = 10_000;
/** One caller may be impatient, or ask too much. */
const BY_SEVERAL = 0.62;
const UNLIKELY = 0.3;
const UNCONNECTED = ['connect-unanswered', 'no-route', 'connection-refused'];

/**
 * Where callers time out on reads for long, and never on a connection, nobody was cut off. A client drops a connection whose
 * answer did not come and opens another, and only a machine that is reached takes these (listen(2)). So a silent server stood
 * still, and a caller that waits so for several has its link. Any other partition stays as it is.
 */
export function unlessConnected(
  { input }: ClusterModel,
  partition: Hypothesis,
  edges: readonly Edge[],
): Hypothesis {
  const [node, ...more] = partition.culprits;
  const span = { fromMs: edges[0]?.timeMs ?? 0, toMs: edges.at(-1)?.timeMs ?? 0 };
  if (node === undefined || more.length > 0) return partition;
  if (edges.some(({ observer, subject }) => observer.cluster === subject.cluster)) return partition;
  const reads = readsAmong(input, edges, span);
  if (reads.length < READS) return partition;
  if (partition.undecided && edges.every(({ subject }) => subject === node))
    return ofStillServer(partition, node, edges, span);
  const waitsForSeveral =
    reads.length >= edges.length / 2 &&
    edges.every(({ observer }) => observer === node) &&
    distinct(edges.map(({ subject }) => subject)).length > 1;
  return waitsForSeveral ? ofSlowServers(partition, node, edges, span) : partition;
}

/** The reads that timed out; none where that did not last, or any connection failed to come about. */
function readsAmong(input: Case, edges: readonly Edge[], span: Span): Edge[] {
  if (span.toMs - span.fromMs < LASTING_MS || observationsOf(input, UNCONNECTED, span).length > 0) return [];
  const places = placesOf(observationsOf(input, ['read-unanswered'], span));
  const isRead = ({ seen }: Edge): boolean => places.has(placeOf(seen));
  return edges.filter(isOfConnection).every(isRead) ? edges.filter(isRead) : [];
}

function isOfConnection({ seen }: Edge): boolean {
  return seen.signal === 'connection-timeout';
}

function ofSlowServers(partition: Hypothesis, caller: Node, edges: readonly Edge[], span: Span): Hypothesis {
  const servers = listNames(distinct(edges.map(({ subject }) => subject)));
  return {
    ...partition,
    pattern: 'latency-spike',
    culprits: [],
    title: `${servers} accepted connections from ${caller.name} but did not respond`,
    summary: `${caller.name} timed out waiting for responses ${during(span.fromMs, span.toMs)}, but never while connecting, so its network was up. Several servers at once point to something they share.`,
    firstMove: undefined,
    strength: Math.min(partition.strength, UNLIKELY),
  };
}

function ofStillServer(partition: Hypothesis, server: Node, edges: readonly Edge[], span: Span): Hypothesis {
  const callers = distinct(edges.map(({ observer }) => observer));
  const isBorneOut = callers.length > 1 && edges.filter(isOfConnection).length >= READS;
  return {
    ...partition,
    pattern: 'process-pause',
    title: `${server.name} accepted connections but did not respond`,
    summary: `${listNames(callers)} timed out waiting for ${server.name} to respond ${during(span.fromMs, span.toMs)}, but never while connecting. Its host was reachable, and the process was paused or too slow.`,
    firstMove: undefined,
    strength: Math.max(partition.strength, isBorneOut ? BY_SEVERAL : 0),
  };
}
