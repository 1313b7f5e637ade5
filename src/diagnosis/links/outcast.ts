import type { Node } from '../../nodes/node-directory.ts';
import { observationsOf } from '../case.ts';
import { type ClusterModel, distinct } from '../hypothesis.ts';
import { LINKED, UNREACHABLE } from '../signal-groups.ts';
import { lostMinority, OUTCAST_WORDS } from './lost-minority.ts';
import type { Outage } from './reachability.ts';
import { strandedIn } from './stranded-node.ts';
import { unroutedEnd } from './unrouted-end.ts';
import { unservedCaller } from './unserved-caller.ts';

/** Of two that lost each other, the one that lost the cluster with it, where only one did. */
export function outcastOf(model: ClusterModel, outage: Outage, cover: Node[]): Node[] {
  const stranded = strandedIn(model, outage, cover);
  if (stranded !== undefined) return [stranded];
  const spoke = spokeIn(model, outage, cover);
  if (spoke !== undefined) return [spoke];
  const caller =
    loneCaller(model, outage) ?? unreachedCaller(model, outage, cover) ?? unservedCaller(model, outage);
  if (caller !== undefined) return [caller];
  const span = { fromMs: outage.startMs - 2_000, toMs: outage.endMs + 2_000 };
  const losses = (node: Node): number =>
    observationsOf(model.input, OUTCAST_WORDS, { ...span, observer: node }).length;
  const [node, ...others] = cover;
  if (node !== undefined && others.length === 0) {
    if (isRefusing(outage, node)) return cover;
    const minority = lostMinority(model.input, node, span);
    if (minority.length > 0) return minority;
    const partner = partnerOf(outage, node);
    if (partner === undefined) return cover;
    if (isFellow(node, partner) && unroutedEnd(model.input, [node, partner], span) === partner)
      return [partner];
    // One without a log cannot say that it lost the cluster: the partner's fellows tell whether it is alone in that.
    const rest =
      node.speakers.length > 0 ? [node] : model.input.nodes.filter((each) => isFellow(each, partner));
    return rest.length > 0 && rest.every((each) => losses(partner) > FAR_MORE * losses(each))
      ? [partner]
      : cover;
  }
  if (cover.length !== 2) return cover;
  const lost = cover.filter((one) => losses(one) > 0);
  if (lost.length === 1) return lost;
  const unrouted = unroutedEnd(model.input, cover, span);
  return unrouted ? [unrouted] : cover;
}

/**
 * Of a pair that lost each other, the one whose fellows kept the other: a server or coordinator that its further
 * clients still have was not cut off.
 */
function spokeIn(model: ClusterModel, outage: Outage, cover: readonly Node[]): Node | undefined {
  const ends = distinct(outage.edges.flatMap(({ observer, subject }) => [observer, subject]));
  const [a, b, ...more] = ends;
  if (a === undefined || b === undefined || more.length > 0 || a.family === b.family) return undefined;
  if (!cover.every((node) => ends.includes(node)) || ends.some(({ speakers }) => speakers.length === 0))
    return undefined;
  const links = observationsOf(model.input, LINKED, { toMs: outage.startMs });
  const hasKept = (hub: Node, spoke: Node): boolean =>
    links.some(
      ({ observer, subjects }) =>
        (observer === hub && subjects.some((node) => isFellow(node, spoke))) ||
        (isFellow(observer, spoke) && subjects.includes(hub)),
    );
  const fellowsAtWork = (one: Node): number =>
    model.input.nodes.filter(
      (node) =>
        isFellow(node, one) &&
        (model.input.activity.get(node)?.count(outage.startMs, outage.endMs) ?? 0) >= AT_WORK,
    ).length;
  // The only one of its kind serves the others too, though no line says so.
  const keeps = (hub: Node, spoke: Node): boolean =>
    hasKept(hub, spoke) ||
    (fellowsAtWork(spoke) > 1 && !model.input.nodes.some((node) => isFellow(node, hub)));
  const [keepsA, keepsB] = [keeps(a, b), keeps(b, a)];
  if (keepsA === keepsB) return undefined;
  return keepsA ? b : a;
}

const LASTING_MS = 10_000;
const AT_WORK = 5;
/** The other end may give up so much sooner. */
const SOONER_MS = 30_000;

/**
 * The only client that loses a server for long, where the server says nothing of it, while all its fellows of the same
 * software work on without a word: its own link is cut, not the server's.
 */
function loneCaller({ input }: ClusterModel, { edges, startMs, endMs }: Outage): Node | undefined {
  const [caller, ...otherCallers] = new Set(edges.map(({ observer }) => observer));
  const [server, ...otherServers] = new Set(edges.map(({ subject }) => subject));
  if (caller === undefined || server === undefined || otherCallers.length + otherServers.length > 0)
    return undefined;
  const isUnrouted = server.speakers.length === 0 && edges.some(({ seen }) => seen.signal === 'no-route');
  if (server.kind === undefined && !isUnrouted) return undefined;
  const hinted = { observations: input.unworded?.() ?? [] };
  const since = { observer: server, fromMs: startMs - SOONER_MS, toMs: endMs };
  if (isFellow(server, caller) && observationsOf(hinted, UNREACHABLE, since).length > 0) return undefined;
  const fellows = input.nodes.filter((node) => isFellow(node, caller) && node !== server);
  const isAtWork = (node: Node): boolean => (input.activity.get(node)?.count(startMs, endMs) ?? 0) >= AT_WORK;
  return endMs - startMs >= LASTING_MS && fellows.length > 0 && fellows.every(isAtWork) ? caller : undefined;
}

/**
 * The only one of several numbered instances that finds no route to a server, while its own callers wait for it in vain.
 * Services that merely log alike need not call the same server.
 */
function unreachedCaller(
  { input }: ClusterModel,
  { edges, startMs, endMs }: Outage,
  [server, ...more]: readonly Node[],
): Node | undefined {
  const missed = edges.filter(({ subject }) => subject === server);
  const [caller, ...others] = distinct(missed.map(({ observer }) => observer));
  if (caller === undefined || more.length + others.length > 0 || caller.family === server?.family)
    return undefined;
  const waits = observationsOf(input, ['request-timeout', 'connection-timeout'], {
    fromMs: startMs,
    toMs: endMs,
  });
  const isUnreached =
    missed.some(({ seen }) => seen.signal === 'no-route') &&
    waits.some(({ subjects }) => subjects.includes(caller)) &&
    input.nodes.some(
      (node) => isFellow(node, caller) && node.name.replace(/\d+/g, '') === caller.name.replace(/\d+/g, ''),
    );
  return isUnreached ? caller : undefined;
}

function isFellow(node: Node, other: Node): boolean {
  return node !== other && node.family === other.family && node.speakers.length > 0;
}

/** Whether a node's machine answers that nobody listens there: who is told so is not cut off from it. */
function isRefusing({ edges }: Outage, node: Node): boolean {
  return edges.some(({ subject, seen }) => subject === node && seen.signal === 'connection-refused');
}

const MOSTLY = 0.7;
const FAR_MORE = 2;

/** Whom a node lost and who lost it, where that is nearly always the same one. */
function partnerOf({ edges }: Outage, node: Node): Node | undefined {
  const own = edges.filter(({ observer, subject }) => observer === node || subject === node);
  const ends = own.map(({ observer, subject }) => (observer === node ? subject : observer));
  return distinct(ends).find((other) => ends.filter((end) => end === other).length >= own.length * MOSTLY);
}
