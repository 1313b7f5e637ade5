import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import type { ClusterModel } from '../hypothesis.ts';
import { loneRestart } from '../lives/lone-restart.ts';
import { reloadBefore } from '../lives/reload-before.ts';
import { quotesStatus } from '../server-error.ts';

// Which end of refused logins and handshakes is at fault.

/** Whether others of its kind, alive before and after the first refusal for all that is known, take no part in them: then the other end lets such in. */
function hasSiblingLetIn({ input }: ClusterModel, node: Node, episode: readonly Observation[]): boolean {
  const fromMs = episode[0]?.timeMs ?? 0;
  const involved = new Set(episode.flatMap((seen) => [seen.observer, ...seen.subjects]));
  return input.nodes.some((other) => {
    const activity = input.activity.get(other);
    return (
      other.cluster === node.cluster &&
      !involved.has(other) &&
      (activity === undefined
        ? other.streams.length > 0
        : activity.firstMs < fromMs && activity.lastMs > fromMs)
    );
  });
}

/** Whether a node's refusals are what keeps it from following its source: it is the one that calls. */
function isReplica({ input }: ClusterModel, node: Node, episode: readonly Observation[]): boolean {
  const broken = placesOf(observationsOf(input, ['replication-broken'], { observer: node }));
  return episode.some((seen) => seen.signal === 'auth-failure' && broken.has(placeOf(seen)));
}

/** Whose certificate a node speaks of: 1 where it is told that its own is not accepted, -1 where it finds fault with that of the other end. */
function ownCertificateInQuestion(
  { input }: ClusterModel,
  node: Node,
  episode: readonly Observation[],
): number {
  const span = { observer: node, fromMs: episode[0]?.timeMs ?? 0, toMs: episode.at(-1)?.timeMs ?? 0 };
  if (observationsOf(input, ['certificate-rejected'], span).length > 0) return -1;
  return observationsOf(input, ['own-certificate-refused'], span).length > 0 ? 1 : 0;
}

/**
 * Refusals told by those who are at neither end left out: callers that quote a callee which tells of it itself. Who finds
 * fault with the certificate of one that finds fault with none quotes nobody, though its call failed.
 */
export function withoutRelayed(model: ClusterModel, refusals: readonly Observation[]): Observation[] {
  const tellers = new Set(refusals.map(({ observer }) => observer));
  const rejections = observationsOf(model.input, ['certificate-rejected']);
  const rejecters = new Set(rejections.map(({ observer }) => observer));
  const rejecting = placesOf(rejections);
  const answers = placesOf(observationsOf(model.input, ['upstream-failed']));
  return refusals.filter((seen) => {
    const { subjects } = seen;
    const place = placeOf(seen);
    if (isFromFurtherDown(refusals, seen)) return false;
    if (!answers.has(place) || !subjects.some((subject) => tellers.has(subject))) return true;
    return rejecting.has(place) && !subjects.some((subject) => rejecters.has(subject));
  });
}

/** An error climbs a chain of calls so fast. */
const CLIMBS_MS = 1_000;

/** Whether a record quotes, as the status that it was answered with, what a third has just told of the same server. */
function isFromFurtherDown(refusals: readonly Observation[], seen: Observation): boolean {
  if (!quotesStatus(seen)) return false;
  const before = { fromMs: seen.timeMs - CLIMBS_MS, toMs: seen.timeMs };
  return observationsOf({ observations: refusals }, [seen.signal], before).some(
    (source) =>
      source.observer.cluster !== seen.observer.cluster &&
      !quotesStatus(source) &&
      source.subjects.some((server) => seen.subjects.includes(server)),
  );
}

/**
 * Who is behind an address that no log claims: the one client without a known address that tells of the same refusals by
 * the same server.
 */
function whoCame(server: Node, caller: Node, episode: readonly Observation[]): Node {
  if (caller.streams.length > 0) return caller;
  const tellers = episode.filter(
    ({ observer, subjects }) => observer !== server && subjects.includes(server),
  );
  const [client, ...others] = new Set(tellers.map(({ observer }) => observer));
  return client !== undefined && others.length === 0 && client.hosts.size === 0 ? client : caller;
}

const STARTING_MS = 10_000;
/** After a restart the next try to connect may be so long in coming. */
const NEXT_TRY_MS = 60_000;

/** Whether a node starts about a time, or was restarted not long before it. */
function startedAbout({ lives }: ClusterModel, node: Node, timeMs: number): boolean {
  return (lives.get(node) ?? []).some(
    ({ startBy, startMs }, i) =>
      startBy && startMs < timeMs + STARTING_MS && startMs > timeMs - (i > 0 ? NEXT_TRY_MS : STARTING_MS),
  );
}

/**
 * The one node that had a planned restart just before the first refusal, where it is an end of them or may be the end that
 * they do not name: a server says whom it turns away by an address, or not at all.
 */
export function restartedEnd(
  { input, lives }: ClusterModel,
  episode: readonly Observation[],
): Node | undefined {
  const node = loneRestart(lives, episode[0]?.timeMs ?? 0)?.node;
  if (node === undefined) return undefined;
  const mayBeIt = (other: Node): boolean => other.streams.length === 0 && node.hosts.size === 0;
  const isOfIt = ({ observer, subjects }: Observation): boolean =>
    observer === node || subjects.includes(node) || subjects.every(mayBeIt);
  const quoted = placesOf(observationsOf(input, ['server-answer', 'server-quoted']));
  // A fellow of it that is refused by a server is the other end itself.
  const isOfFellow = (seen: Observation): boolean =>
    seen.observer !== node && seen.observer.cluster === node.cluster && quoted.has(placeOf(seen));
  return episode.every(isOfIt) && !episode.some(isOfFellow) ? node : undefined;
}

/**
 * Whose certificate is rejected by callers that do not name it: that of the only other node that was restarted just before.
 * A server reads its certificate when it starts.
 */
export function restartedHolder(model: ClusterModel, episode: readonly Observation[]): Node | undefined {
  const tellers = new Set(episode.map(({ observer }) => observer));
  if (episode.some(({ subjects }) => subjects.length > 0)) return undefined;
  if ([...tellers].some((node) => ownCertificateInQuestion(model, node, episode) >= 0)) return undefined;
  const firstMs = episode[0]?.timeMs ?? 0;
  const [holder, ...others] = [...model.lives].flatMap(([node, lives]) =>
    lives.slice(1).some(({ startMs }) => startMs <= firstMs && startMs > firstMs - STARTING_MS) ? node : [],
  );
  return others.length === 0 && holder !== undefined && !tellers.has(holder) ? holder : undefined;
}

/** A database logs in at no application. */
function isClientOf(server: Node, other: Node): boolean {
  return server.kind === 'database' && other.kind === undefined && other.streams.length > 0;
}

const MANY = 50;

/** Nodes that one record among many names beside another: two writers may have run into one line. */
function straysIn(episode: readonly Observation[]): Set<Node> {
  if (episode.length < MANY) return new Set();
  const beside = new Set(episode.flatMap(({ subjects }) => subjects.slice(1)));
  return new Set(
    [...beside].filter(
      (node) => placesOf(episode.filter(({ subjects }) => subjects.includes(node))).size === 1,
    ),
  );
}

/**
 * The node in most refusals; between two, the one that was changed shortly before or whose login it is, the one whose
 * siblings are let in, else the one that was let in nowhere. Several where all say the same, name nobody, and nothing tells them apart.
 */
export function endsAtFault(model: ClusterModel, episode: readonly Observation[]): Node[] {
  const partners = new Map<Node, Set<Node>>();
  const note = (node: Node, partner: Node): void => {
    partners.set(node, (partners.get(node) ?? new Set<Node>()).add(partner));
  };
  const strays = straysIn(episode);
  for (const seen of episode) {
    if (!partners.has(seen.observer)) partners.set(seen.observer, new Set());
    for (const told of seen.subjects.slice(0, 2).filter((node) => !strays.has(node))) {
      const subject = whoCame(seen.observer, told, episode);
      note(seen.observer, subject);
      note(subject, seen.observer);
    }
  }
  const startMs = episode[0]?.timeMs ?? 0;
  const score = (node: Node): number => {
    const named = episode.filter((seen) => seen.subjects.includes(node)).length / episode.length;
    const initiates = episode.some(
      (seen) =>
        seen.observer === node &&
        seen.signal === 'auth-failure' &&
        seen.subjects.some((other) => !isClientOf(node, other)),
    );
    return (
      (partners.get(node)?.size ?? 0) +
      (startedAbout(model, node, startMs) || reloadBefore(model, node, startMs) ? 0.6 : 0) +
      named * 0.3 +
      (initiates ? 0.6 : 0) +
      (hasSiblingLetIn(model, node, episode) ? 0.4 : 0) +
      (isReplica(model, node, episode) ? 0.4 : 0) +
      ownCertificateInQuestion(model, node, episode) * 0.6
    );
  };
  const scored = [...partners.keys()].map((node) => ({ node, score: score(node) }));
  const most = Math.max(...scored.map((one) => one.score));
  const best = scored.filter((one) => one.score === most).map(({ node }) => node);
  const areAlike = episode.every(
    ({ subjects, templateId }) => subjects.length === 0 && templateId === episode[0]?.templateId,
  );
  return areAlike ? best : best.slice(0, 1);
}
