import { observationsOf, placeOf, placesOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames } from '../hypothesis.ts';
import { during } from '../wording.ts';
import type { Edge } from './reachability.ts';

const READS = 5;
const LASTING_MS = 10_000;
/** One caller may be impatient, or ask too much. */
const BY_SEVERAL = 0.62;
const UNCONNECTED = ['connect-unanswered', 'no-route', 'connection-refused'];

/**
 * A silent server whose callers time out on reads for long, and never on a connection, was not cut off. A client drops a
 * connection whose answer did not come and opens another, and only a machine that is reached takes these (listen(2)).
 * Any other partition stays as it is.
 */
export function unlessConnected(
  { input }: ClusterModel,
  partition: Hypothesis,
  edges: readonly Edge[],
): Hypothesis {
  const [server, ...more] = partition.culprits;
  const span = { fromMs: edges[0]?.timeMs ?? 0, toMs: edges.at(-1)?.timeMs ?? 0 };
  if (server === undefined || more.length > 0 || !partition.undecided) return partition;
  if (edges.some(({ observer, subject }) => subject !== server || observer.family === server.family))
    return partition;
  const reads = placesOf(observationsOf(input, ['read-unanswered'], span));
  const isRead = ({ seen }: Edge): boolean => reads.has(placeOf(seen));
  const timeouts = edges.filter(({ seen }) => seen.signal === 'connection-timeout');
  const areReads = edges.filter(isRead).length >= READS && timeouts.every(isRead);
  if (
    !areReads ||
    span.toMs - span.fromMs < LASTING_MS ||
    observationsOf(input, UNCONNECTED, span).length > 0
  )
    return partition;
  const callers = distinct(edges.map(({ observer }) => observer));
  return {
    ...partition,
    pattern: 'process-pause',
    title: `${server.name} took connections and did not answer`,
    summary: `${listNames(callers)} gave up waiting for an answer of ${server.name} ${during(span.fromMs, span.toMs)}, and never for a connection to it: its machine was reached, and its process stood still or was too slow for them.`,
    firstMove: undefined,
    strength: Math.max(partition.strength, callers.length > 1 ? BY_SEVERAL : 0),
  };
}
