import type { Node } from '../../nodes/node-directory.ts';
import { observationsOf } from '../case.ts';
import { type ClusterModel, distinct } from '../hypothesis.ts';
import type { Outage } from './reachability.ts';
import { shareOfUsualWork } from './usual-rate.ts';

const LASTING_MS = 10_000;
const WORKS_ON = 0.4;
/** No machine answers: a server that is only slow takes connections all the same. */
const UNANSWERED = ['no-route', 'connect-unanswered'];

/**
 * The only one that cannot connect to a server for long, while that server works on and others write that it can be
 * working for: a server that is cut off has nothing to do.
 */
export function unservedCaller(model: ClusterModel, outage: Pick<Outage, 'edges'>): Node | undefined {
  const { input } = model;
  const [caller, server, ...more] = distinct(
    outage.edges.flatMap(({ observer, subject }) => [observer, subject]),
  );
  if (caller === undefined || server === undefined || more.length > 0) return undefined;
  if (caller.family === server.family || outage.edges.some(({ observer }) => observer !== caller))
    return undefined;
  const fromMs = outage.edges[0]?.timeMs ?? 0;
  const toMs = outage.edges.at(-1)?.timeMs ?? 0;
  const isUnanswered = observationsOf(input, UNANSWERED, { observer: caller, fromMs, toMs }).some(
    ({ subjects }) => subjects.includes(server),
  );
  const others = input.nodes.filter(
    (node) => node !== caller && node !== server && (input.activity.get(node)?.count(fromMs, toMs) ?? 0) > 0,
  );
  const worksOn = (shareOfUsualWork(model, server, fromMs, toMs) ?? 0) >= WORKS_ON;
  return isUnanswered && toMs - fromMs >= LASTING_MS && worksOn && others.length > 0 ? caller : undefined;
}
