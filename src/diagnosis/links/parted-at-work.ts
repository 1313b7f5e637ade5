import type { Node } from '../../nodes/node-directory.ts';
import { observationsOf } from '../case.ts';
import { type ClusterModel, distinct } from '../hypothesis.ts';
import type { BrokenLink } from './link-testimony.ts';
import type { Edge } from './reachability.ts';
import { unroutedEnd } from './unrouted-end.ts';
import { isSlow, shareOfUsual, shareOfUsualWork } from './usual-rate.ts';

const NO_CONNECTION = ['connection-timeout', 'no-route', 'peer-unreachable'];
/** What a server says of its own callers. */
const SERVED = ['request-failed', 'connection-probe'];
const AT_LEAST = 3;
const LEAST_MS = 3_000;
/** What each of two does for the other is missing. */
const ENDS_WORK_ON = 0.3;
const WORKS_ON = 0.5;
/** That all work on speaks against a node that is cut off, and for a broken link. */
const SURE = 0.72;
/** What one says that has lost more than a fellow. */
const ALONE = ['leader-lost', 'quorum-lost', 'leader-stepped-down', 'partition-detected'];

/**
 * Finds two nodes that lose only each other while all who have a usual rate keep it, both among them: one that is cut
 * off wholly has nothing to do, and others miss it. Members of one software both tell of it; where only one does, it
 * gets no connection at all, and others like it fare better. One that answers late is reached.
 */
export function partedAtWork(model: ClusterModel, edges: readonly Edge[]): BrokenLink | undefined {
  const [caller, ...otherCallers] = distinct(edges.map(({ observer }) => observer));
  const ends = distinct(edges.flatMap(({ observer, subject }) => [observer, subject]));
  const fromMs = edges[0]?.timeMs ?? 0;
  const toMs = edges.at(-1)?.timeMs ?? 0;
  if (caller === undefined || ends.length !== 2 || edges.length < AT_LEAST || toMs - fromMs < LEAST_MS)
    return undefined;
  const arePeers = ends.every(({ cluster: family }) => family === caller.cluster);
  const isMutual = otherCallers.length > 0;
  if (isMutual ? !arePeers : !edges.every(({ seen }) => NO_CONNECTION.includes(seen.signal)))
    return undefined;
  const shares = new Map<Node, number>();
  // A server without a log of its own may be any node that stops working.
  const isAnybody = isMutual || ends.some(({ streams }) => streams.length === 0);
  const concerned = model.input.nodes.filter(
    (node) => isAnybody || ends.includes(node) || node.cluster === caller.cluster,
  );
  for (const node of concerned) {
    const isCalled = node === caller && !isMutual && isHeardOf(model, caller, edges);
    const share = (isCalled ? shareOfUsual : shareOfUsualWork)(model, node, fromMs, toMs);
    if (share !== undefined) shares.set(node, share);
  }
  const areHeard = ends.every(
    (end) => shares.has(end) || (!arePeers && (end === caller || end.streams.length === 0)),
  );
  const workOn = [...shares].every(
    ([node, share]) => share >= (ends.includes(node) ? ENDS_WORK_ON : WORKS_ON),
  );
  const isOtherwise = ends.some(
    (end) =>
      isSlow(model, end, fromMs, toMs) ||
      observationsOf(model.input, ALONE, { observer: end, fromMs, toMs }).length > 0,
  );
  if (!areHeard || !workOn || isOtherwise) return undefined;
  if (isMutual && unroutedEnd(model.input, ends, { fromMs, toMs })) return undefined;
  const rest = [...shares.keys()].filter((node) => !ends.includes(node));
  const seers = isMutual ? rest : rest.filter(({ cluster: family }) => family === caller.cluster);
  return seers.length > 0 ? { ends, seers, kept: 'had no errors', shown: [], strength: SURE } : undefined;
}

/** Whether others than the lost server still have to do with the caller, though it fails what they ask: it is not cut off. */
function isHeardOf({ input }: ClusterModel, caller: Node, edges: readonly Edge[]): boolean {
  const lost = new Set(edges.map(({ subject }) => subject));
  const calls = observationsOf(input, SERVED, {
    observer: caller,
    fromMs: edges[0]?.timeMs ?? 0,
    toMs: edges.at(-1)?.timeMs ?? 0,
  });
  return (
    calls.filter(({ caller: asked, subjects }) =>
      [...subjects, ...(asked ? [asked] : [])].some((node) => !lost.has(node)),
    ).length >= AT_LEAST
  );
}
