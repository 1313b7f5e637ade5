import type { Node } from '../../nodes/node-directory.ts';
import { observationsOf } from '../case.ts';
import { type ClusterModel, distinct } from '../hypothesis.ts';
import { LINKED, UNREACHABLE, WAITED } from '../signal-groups.ts';
import type { Outage } from './reachability.ts';
import { shareOfUsualWork } from './usual-rate.ts';

const AROUND_MS = 2_000;
const LASTING_MS = 10_000;
/** So many records show that a node works, or that it waits. */
const AT_WORK = 5;
/** A server that does this share of its usual work has callers. */
const WORKS_ON = 0.4;
/** A node may miss other things some time before it misses this one. */
const MISSES_SOONER_MS = 15_000;
/** The other end may give up so much sooner. */
const GIVES_UP_SOONER_MS = 30_000;
/** No machine answers: a server that is only slow takes connections all the same. */
const UNANSWERED = ['no-route', 'connect-unanswered'];

/** One reading of a lost link: that the fault is with `caller`. */
interface Reading {
  model: ClusterModel;
  outage: Outage;
  caller: Node;
  server: Node;
}

/**
 * Of a link that is lost, the end that was cut off though the other is the one that is missed. Two things tell it: others
 * still have the server, or the caller has lost others too. Undefined where neither holds, or one holds of each end.
 * `cover`: the nodes that the outage is laid to so far.
 */
export function cutOffCaller(model: ClusterModel, lost: Outage, cover: readonly Node[]): Node | undefined {
  const edges = lost.edges.filter(
    ({ observer, subject }) => cover.includes(observer) || cover.includes(subject),
  );
  const outage = { ...lost, edges };
  const [a, b, ...more] = distinct(edges.flatMap(({ observer, subject }) => [observer, subject]));
  if (a === undefined || b === undefined || more.length > 0) return undefined;
  if (!cover.every((node) => node === a || node === b)) return undefined;
  const [held, ...both] = [
    { model, outage, caller: a, server: b },
    { model, outage, caller: b, server: a },
  ].filter((reading) => othersHaveServer(reading) || hasLostOthers(reading));
  return both.length === 0 ? held?.caller : undefined;
}

/** Whether another node with a log runs the same software in the same cluster. */
export function isFellow(node: Node, other: Node): boolean {
  return node !== other && node.cluster === other.cluster && node.streams.length > 0;
}

function othersHaveServer(reading: Reading): boolean {
  const { outage, caller } = reading;
  const isAlone = outage.edges.every(({ observer }) => observer === caller);
  return isHubOfFellows(reading) || (isAlone && (fellowsWorkOn(reading) || serverWorksOn(reading)));
}

/** The caller's fellows were linked with the server, or it is the only one of its kind and serves them though no line says so. */
function isHubOfFellows(reading: Reading): boolean {
  const { model, outage, caller, server } = reading;
  if (caller.cluster === server.cluster || caller.streams.length === 0 || server.streams.length === 0)
    return false;
  const wereLinked = observationsOf(model.input, LINKED, { toMs: outage.startMs }).some(
    ({ observer, subjects }) =>
      (observer === server && subjects.some((node) => isFellow(node, caller))) ||
      (isFellow(observer, caller) && subjects.includes(server)),
  );
  const isOnlyOne = !model.input.nodes.some((node) => isFellow(node, server));
  return wereLinked || (isOnlyOne && fellowsOf(reading).filter((node) => isAtWork(reading, node)).length > 1);
}

/** For long all the caller's fellows work on without a word, and the server says nothing of a loss. */
function fellowsWorkOn(reading: Reading): boolean {
  const { model, outage, caller, server } = reading;
  if (server.kind === undefined && !(server.streams.length === 0 && findsNoRoute(outage))) return false;
  const hinted = { observations: model.input.unworded?.() ?? [] };
  const since = { observer: server, fromMs: outage.startMs - GIVES_UP_SOONER_MS, toMs: outage.endMs };
  if (isFellow(server, caller) && observationsOf(hinted, UNREACHABLE, since).length > 0) return false;
  const fellows = fellowsOf(reading);
  const isLasting = outage.endMs - outage.startMs >= LASTING_MS;
  return isLasting && fellows.length > 0 && fellows.every((node) => isAtWork(reading, node));
}

/** For long the server takes no connection of the caller and yet works, for others that write: one that is cut off has nothing to do. */
function serverWorksOn({ model, outage, caller, server }: Reading): boolean {
  const { input } = model;
  const fromMs = outage.edges[0]?.timeMs ?? 0;
  const toMs = outage.edges.at(-1)?.timeMs ?? 0;
  if (caller.cluster === server.cluster || toMs - fromMs < LASTING_MS) return false;
  const isUnanswered = observationsOf(input, UNANSWERED, { observer: caller, fromMs, toMs }).some(
    ({ subjects }) => subjects.includes(server),
  );
  const othersWrite = input.nodes.some(
    (node) => node !== caller && node !== server && (input.activity.get(node)?.count(fromMs, toMs) ?? 0) > 0,
  );
  return isUnanswered && othersWrite && (shareOfUsualWork(model, server, fromMs, toMs) ?? 0) >= WORKS_ON;
}

/** Only the caller complains, and finds no route; and it misses others than a fellow member, or its own callers wait for it. */
function hasLostOthers(reading: Reading): boolean {
  const { outage, caller, server } = reading;
  if (outage.edges.some(({ observer }) => observer !== caller) || !findsNoRoute(outage)) return false;
  return caller.cluster === server.cluster ? missesOthers(reading) : isWaitedFor(reading);
}

/** A third member, which could miss the same one, goes on without a complaint. */
function missesOthers(reading: Reading): boolean {
  const { model, outage, caller, server } = reading;
  const toMs = outage.endMs + AROUND_MS;
  const spoke = (node: Node): boolean =>
    (model.input.activity.get(node)?.count(outage.startMs - AROUND_MS, toMs) ?? 0) > 0;
  const losses = observationsOf(model.input, ['no-route', 'connection-timeout'], {
    fromMs: outage.startMs - MISSES_SOONER_MS,
    toMs,
    observer: caller,
  });
  return (
    losses.some(({ subjects }) => !subjects.includes(server)) &&
    fellowsOf(reading).some(spoke) &&
    spoke(server)
  );
}

/** It counts for one of several numbered instances: services that merely log alike need not call the same server. */
function isWaitedFor(reading: Reading): boolean {
  const { model, outage, caller } = reading;
  const span = { fromMs: outage.startMs, toMs: outage.endMs };
  const stem = ({ name }: Node): string => name.replace(/\d+/g, '');
  return (
    observationsOf(model.input, ['request-timeout', 'connection-timeout'], span).some(({ subjects }) =>
      subjects.includes(caller),
    ) && fellowsOf(reading).some((node) => stem(node) === stem(caller))
  );
}

function fellowsOf({ model, caller, server }: Reading): Node[] {
  return model.input.nodes.filter((node) => isFellow(node, caller) && node !== server);
}

/** One that times out itself, on whomever, does not show that the server answers. */
function isAtWork({ model: { input }, outage: { startMs, endMs } }: Reading, observer: Node): boolean {
  return (
    (input.activity.get(observer)?.count(startMs, endMs) ?? 0) >= AT_WORK &&
    observationsOf(input, WAITED, { observer, fromMs: startMs, toMs: endMs }).length < AT_WORK
  );
}

function findsNoRoute({ edges }: Outage): boolean {
  return edges.some(({ seen }) => seen.signal === 'no-route');
}
