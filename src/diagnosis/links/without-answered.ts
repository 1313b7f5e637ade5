import type { ClusterModel } from '../hypothesis.ts';
import type { Edge, Outage } from './reachability.ts';
import { DEAD_MS } from './without-refused.ts';

const AT_WORK_MS = 1_000;

/** Without pairs of which one end refused the other and was at work: where an answer comes back, the link stands. */
export function withoutAnswered(model: ClusterModel, outage: Outage): Outage {
  const refused = outage.edges.filter(({ seen, subject, timeMs }) => {
    const wrote = (fromMs: number, toMs: number): boolean =>
      (model.input.activity.get(subject)?.count(fromMs, toMs) ?? 0) > 0;
    if (seen.signal !== 'connection-refused' || !wrote(timeMs - AT_WORK_MS, timeMs + AT_WORK_MS))
      return false;
    // The last refusals of one that has long been dead come with its first records.
    const untilMs = timeMs - 2 * AT_WORK_MS;
    return untilMs - outage.startMs < DEAD_MS || wrote(outage.startMs + AT_WORK_MS, untilMs);
  });
  const edges = outage.edges.filter(
    (edge) => !refused.some((other) => other.observer === edge.observer && other.subject === edge.subject),
  );
  // A firewall that rejects answers for all members; a client that leaves meanwhile is not what is left of the trouble.
  const isOfClient = ({ subject, seen }: Edge): boolean =>
    subject.streams.length === 0 && seen.signal === 'connection-reset';
  return !edges.every(isOfClient) ? { ...outage, edges } : outage;
}
