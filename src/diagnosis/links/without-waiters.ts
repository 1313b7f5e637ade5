import { WAITED } from '../signal-groups.ts';
import type { Edge, Outage } from './reachability.ts';

/**
 * Without clients who wait in vain for several members that have lost each other: which of them a client waits for is
 * chance, since each member needs its fellows to answer.
 */
export function withoutWaiters(outage: Outage): Outage {
  const broken = outage.edges.filter((edge) => isOfFellow(edge) && edge.seen.signal !== 'request-timeout');
  const families = new Set(broken.map(({ subject }) => subject.cluster));
  const waits = outage.edges.filter(
    (edge) => !isOfFellow(edge) && families.has(edge.subject.cluster) && WAITED.includes(edge.seen.signal),
  );
  const idle = waits.filter(({ observer, subject }) =>
    waits.some((other) => other.observer === observer && other.subject !== subject),
  );
  return idle.length > 0 ? { ...outage, edges: outage.edges.filter((edge) => !idle.includes(edge)) } : outage;
}

function isOfFellow({ observer, subject }: Edge): boolean {
  return observer.cluster === subject.cluster;
}
