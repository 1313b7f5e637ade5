import type { ClusterModel } from '../hypothesis.ts';
import type { Edge, Outage } from './reachability.ts';

const AT_WORK_MS = 1_000;

/** Without pairs of which one end refused the other and was at work: where an answer comes back, the link stands. */
export function withoutAnswered(model: ClusterModel, outage: Outage): Outage {
  const refused = outage.edges.filter(
    ({ seen, subject, timeMs }) =>
      seen.signal === 'connection-refused' &&
      (model.input.activity.get(subject)?.count(timeMs - AT_WORK_MS, timeMs + AT_WORK_MS) ?? 0) > 0,
  );
  const edges = outage.edges.filter(
    (edge) => !refused.some((other) => other.observer === edge.observer && other.subject === edge.subject),
  );
  // A firewall that rejects answers for all members; a client that leaves meanwhile is not what is left of the trouble.
  const isOfClient = ({ subject, seen }: Edge): boolean =>
    subject.speakers.length === 0 && seen.signal === 'connection-reset';
  return !edges.every(isOfClient) ? { ...outage, edges } : outage;
}
