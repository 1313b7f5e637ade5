import { familyOf } from '../../nodes/family-of.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, observationsOf, placeOf, placesOf } from '../case.ts';
import { type ClusterModel, distinct } from '../hypothesis.ts';
import type { Edge, Outage } from './reachability.ts';

/** Of its usual records, a service that still gets requests writes this share at least; and so many in all. */
const AS_BUSY = 0.5;
const BUSY_RECORDS = 20;
/** What was in hand when a link broke keeps a service busy for a while: shorter times do not tell. */
const LEAST_HALF_MS = 5_000;

/**
 * Without what clients of a proxy, or of a service in the middle, wait for in vain once it has taken their request: what
 * stands behind it owes the answer.
 */
export function withoutForwarded({ input }: ClusterModel, outage: Outage): Outage {
  const forwarders = distinct(outage.edges.map(({ subject }) => subject)).filter(
    (node) => node.kind === 'proxy' || isInTheMiddle(input, outage, node),
  );
  const span = { fromMs: outage.startMs, toMs: outage.endMs };
  const waits = placesOf(observationsOf(input, ['request-timeout', 'read-unanswered'], span));
  const isForwarded = ({ subject, seen }: Edge): boolean =>
    forwarders.includes(subject) && waits.has(placeOf(seen));
  const edges = outage.edges.filter((edge) => !isForwarded(edge));
  return edges.length < outage.edges.length ? { ...outage, edges } : outage;
}

/**
 * Whether a node misses one other service, which does not miss it, and is as busy as before (cut off, it would get no
 * requests), or a further service misses that one too.
 */
function isInTheMiddle({ activity }: Case, { edges, startMs, endMs }: Outage, node: Node): boolean {
  const [callee, ...more] = distinct(
    edges.filter(({ observer }) => observer === node).map(({ subject }) => subject),
  );
  const callers = edges.filter(({ subject }) => subject === node).map(({ observer }) => observer);
  if (callee === undefined || more.length > 0 || callers.includes(callee)) return false;
  // By their names: services on one framework write alike.
  if ([callee, ...callers].some(({ name }) => familyOf(name) === familyOf(node.name))) return false;
  const isOfFurther = ({ observer, subject }: Edge): boolean =>
    subject === callee &&
    ![node, callee, ...callers].some(({ name }) => familyOf(name) === familyOf(observer.name));
  // Whom a database misses is its client.
  if (node.kind === undefined && edges.some(isOfFurther)) return true;
  const halfMs = (endMs - startMs) / 2;
  const wroteFrom = (fromMs: number): number => activity.get(node)?.count(fromMs, fromMs + halfMs) ?? 0;
  const usual = wroteFrom(startMs - halfMs);
  return (
    halfMs >= LEAST_HALF_MS && usual >= BUSY_RECORDS && wroteFrom(startMs + halfMs / 2) >= usual * AS_BUSY
  );
}
