import type { Node } from '../../nodes/node-directory.ts';
import { isOnlyWaitedFor, lostMessages } from '../absences/silent-nodes.ts';
import { factsOf, observationsBy, observationsOf, placeOf, placesOf } from '../case.ts';
import type { ClusterModel } from '../hypothesis.ts';
import { isUnheardMember } from '../is-unheard-member.ts';
import { WAITED } from '../signal-groups.ts';
import type { Edge } from './reachability.ts';
import { isSlow, shareOfUsual } from './usual-rate.ts';

const WORKS_ON = 0.5;
const IDLE = 0.25;
const LEAST_MS = 5_000;
const BEFORE_MS = 30_000;

/**
 * Where callers alone give up waiting: nodes that work on at their usual rate, or slowly, are reached and no partition
 * (-0.4); nodes that run without complaint and have nothing to do, or never get what was sent to them, are not reached
 * (+0.3 or more).
 */
export function callersTestimony(model: ClusterModel, edges: readonly Edge[], cut: readonly Node[]): number {
  const fromMs = edges[0]?.timeMs ?? 0;
  const toMs = Math.max(edges.at(-1)?.timeMs ?? 0, fromMs + 1_000);
  const called = cut.filter((node) => edges.some(({ subject }) => subject === node));
  const complain = new Set(edges.map(({ observer }) => observer));
  const byCallers = edges.every(
    ({ observer, subject, seen }) =>
      (observer.cluster !== subject.cluster || !complain.has(subject)) && WAITED.includes(seen.signal),
  );
  if (!byCallers || called.length === 0 || haveLostEachOther(edges)) return 0;
  if (called.every(({ streams }) => streams.length === 0)) {
    const areMembers = called.every((node) => isUnheardMember(model.input, node));
    const isGone = (areMembers || complain.size > 1) && isLasting(edges, fromMs, toMs);
    return isGone || takeNoConnection(model, called, fromMs, toMs) ? 0.2 : 0;
  }
  const rates = called.map((node) => rateDuring(model, node, fromMs, toMs));
  if (rates.every((rate) => rate === 'working')) return -0.4;
  if (!rates.every((rate) => rate === 'idle')) return 0;
  // Requests that time out say little of the network by themselves; here they say as much as connections.
  return edges.every(({ seen }) => seen.signal === 'request-timeout') ? 0.5 : 0.3;
}

/** Whether connections broke at both ends: then it does not matter that both work on. */
function haveLostEachOther(edges: readonly Edge[]): boolean {
  const broken = edges.filter(({ seen }) => seen.signal === 'connection-timeout');
  return broken.some((edge) =>
    broken.some(({ observer, subject }) => observer === edge.subject && subject === edge.observer),
  );
}

/** Whether a node handles requests while callers give up on it; undefined where its log does not tell. */
function rateDuring(
  model: ClusterModel,
  node: Node,
  fromMs: number,
  toMs: number,
): 'working' | 'idle' | undefined {
  const activity = model.input.activity.get(node);
  if (activity === undefined) return undefined;
  const usual = activity.count(fromMs - BEFORE_MS, fromMs) / BEFORE_MS;
  // The last callers give up when the link is whole again, and all that waited for it is worked off.
  const untilMs = toMs - fromMs >= LEAST_MS + BORDER_MS ? toMs - BORDER_MS : toMs;
  const wrote = activity.count(fromMs, untilMs);
  if (isUnheard(model, node, fromMs, toMs)) return 'idle';
  const share = usual === 0 ? 0 : wrote / (untilMs - fromMs) / usual;
  // A handful of records, of a start or an election, are no work.
  const hasRate = shareOfUsual(model, node, fromMs, toMs) !== undefined;
  if (isSlow(model, node, fromMs, toMs) || (hasRate && share >= WORKS_ON)) return 'working';
  const complains = observationsBy(model.input, node).some(
    ({ timeMs, tone }) => tone === 'bad' && timeMs >= fromMs && timeMs <= untilMs,
  );
  return wrote > 0 && share <= IDLE && toMs - fromMs >= LEAST_MS && !complains ? 'idle' : undefined;
}

const MANY = 20;
const LASTING_MS = 8_000;

/** Whether callers give up on a node that has no log, all the time and for long: it is gone, whatever ails it. */
function isLasting(edges: readonly Edge[], fromMs: number, toMs: number): boolean {
  return edges.length >= MANY && toMs - fromMs >= LASTING_MS;
}

const ATTEMPTS = 5;

/**
 * Whether a proxy gets no connection to some of its servers, time and again and for long; it tries a failed one seldom. What
 * any other client calls may be no part of the system.
 */
function takeNoConnection(
  { input }: ClusterModel,
  called: readonly Node[],
  fromMs: number,
  toMs: number,
): boolean {
  const ofProxy = placesOf(observationsOf(input, ['upstream-failed'], { fromMs, toMs }));
  const calls = observationsOf(input, ['connect-unanswered'], { fromMs, toMs }).filter((seen) =>
    ofProxy.has(placeOf(seen)),
  );
  return (
    toMs - fromMs >= LASTING_MS &&
    called.every((node) => calls.filter(({ subjects }) => subjects.includes(node)).length >= ATTEMPTS)
  );
}

const BORDER_MS = 2_000;

/** So surprising a silence is against all habit. */
const SURPRISING = 1.5;

/** Whether a node is silent all the time, and what was sent to it meanwhile never came to it, its machine takes no connection, or others wait on in vain. */
function isUnheard({ input }: ClusterModel, node: Node, fromMs: number, toMs: number): boolean {
  const isUnanswering = observationsOf(input, ['connect-unanswered'], { fromMs, toMs }).some(({ subjects }) =>
    subjects.includes(node),
  );
  return factsOf(input, 'silence').some(
    (fact) =>
      fact.node === node &&
      fact.startMs <= fromMs + BORDER_MS &&
      fact.endMs >= toMs - BORDER_MS &&
      (lostMessages(input, node, { fromMs: fact.startMs, toMs: fact.endMs }) ||
        (fact.surprise >= SURPRISING && (isUnanswering || isOnlyWaitedFor(input, node, fromMs)))),
  );
}
