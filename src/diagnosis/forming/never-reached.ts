import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, observationsBy, observationsOf, recordOf } from '../case.ts';
import { onePerRecord } from '../complaints.ts';
import { coverOf } from '../links/cover.ts';
import type { Edge } from '../links/reachability.ts';
import type { Life } from '../lives/lives.ts';
import { quotesServerError } from '../server-error.ts';
import { ANSWERED, MET } from '../signal-groups.ts';
import { FIRST_TRY_MS, FORMED_MS, isLeftOut, toldUntilEnd } from './meetings.ts';

/** A node that has been out of reach ever since it, or those who try it, started. */
export interface NeverReached {
  node: Node;
  /** Since when both ends ran. */
  sinceMs: number;
  /** The tries in vain, by it and of it, in order of time. */
  edges: Edge[];
}

type Lives = ReadonlyMap<Node, readonly Life[]>;

const IN_VAIN = ['connection-timeout', 'no-route', 'request-timeout', 'peer-unreachable', 'member-suspected'];
const SETTLED_MS = 5_000;
const TRIES = 4;

/**
 * The one node that accounts for tries which go unanswered from the first start to the end of the logs. While a cluster
 * forms all miss each other, and are forgiven; this is for where that never ends.
 */
export function neverReached(input: Case, lives: Lives): NeverReached | undefined {
  const links = [...groupBy(triesIn(input, lives), linkOf).values()].filter((link) =>
    isDeaf(input, lives, link),
  );
  const edges = withoutQueued(links.flat()).sort((a, b) => a.timeMs - b.timeMs);
  const [blamed, ...more] = coverOf({ startMs: 0, endMs: 0, edges });
  if (blamed === undefined || more.length > 0) return undefined;
  const node = isMetByThird(input, blamed, edges) ? (edges[0]?.observer ?? blamed) : blamed;
  const own = edges.filter(({ observer, subject }) => observer === node || subject === node);
  const first = own.find((edge) => edge.timeMs <= upMs(lives, edge) + FIRST_TRY_MS);
  if (first === undefined || own.length < TRIES) return undefined;
  const sinceMs = upMs(lives, first);
  if (wasMetBefore(input, node, lives.get(node)?.[0]?.startMs ?? 0)) return undefined;
  const tries = own.map(({ seen }) => seen);
  // Some software says only once that it gets no answer.
  const lastMs = isLeftOut(input, node) ? input.endMs : toldUntilEnd(input, tries);
  return lastMs !== undefined && lastMs - sinceMs >= FORMED_MS ? { node, sinceMs, edges: own } : undefined;
}

/** Whether others knew it before the start with which its log begins: that was a restart. */
function wasMetBefore(input: Case, node: Node, startMs: number): boolean {
  return observationsOf(input, MET, { toMs: startMs - SETTLED_MS }).some(({ subjects }) =>
    subjects.includes(node),
  );
}

/** Complaints between two that run, once each, of one that was seen to start. */
function triesIn(input: Case, lives: Lives): Edge[] {
  const runs = (node: Node): boolean =>
    lives.get(node)?.length === 1 && lives.get(node)?.[0]?.ending === 'running';
  const hasStarted = (node: Node): boolean => lives.get(node)?.[0]?.startBy !== undefined;
  if (!input.nodes.some(hasStarted)) return [];
  const otherwise = new Set(observationsOf(input, ANSWERED).map(recordOf));
  const said = observationsOf(input, IN_VAIN).filter(
    (seen) => !seen.untimed && !otherwise.has(recordOf(seen)) && !quotesServerError(seen),
  );
  return onePerRecord(said)
    .flatMap((seen) =>
      seen.subjects.map((subject) => ({ observer: seen.observer, subject, timeMs: seen.timeMs, seen })),
    )
    .filter(
      ({ observer, subject }) =>
        observer !== subject && runs(observer) && runs(subject) && hasStarted(subject),
    )
    .filter((edge) => edge.timeMs >= upMs(lives, edge));
}

function linkOf({ observer, subject }: Edge): string {
  return `${observer.name} ${subject.name}`;
}

/** Since when both ends have run. */
function upMs(lives: Lives, { observer, subject }: Edge): number {
  return Math.max(...[observer, subject].map((node) => lives.get(node)?.[0]?.startMs ?? 0));
}

/** Whether the tries of one node at another never got an answer: no refusal, no success, and no work done for it. */
function isDeaf(input: Case, lives: Lives, link: readonly Edge[]): boolean {
  const [first] = link;
  if (first === undefined) return false;
  const { observer, subject } = first;
  const fromMs = upMs(lives, first) + SETTLED_MS;
  const isAnswered = observationsBy(input, observer).some(
    ({ signal, subjects, timeMs }) =>
      subjects.includes(subject) &&
      ((ANSWERED.includes(signal) && timeMs >= fromMs) || (MET.includes(signal) && timeMs >= first.timeMs)),
  );
  if (isAnswered) return false;
  return (
    observer.cluster === subject.cluster ||
    complains(input, subject) ||
    (input.activity.get(subject)?.count(fromMs, input.endMs) ?? 0) < link.length
  );
}

function complains(input: Case, node: Node): boolean {
  return observationsOf(input, IN_VAIN, { observer: node }).length >= TRIES;
}

/** Without callers of one that itself waits for a third: they wait behind it. */
function withoutQueued(edges: readonly Edge[]): Edge[] {
  const waiters = new Set(edges.map(({ observer }) => observer));
  const links = new Set(edges.map(linkOf));
  return edges.filter(
    (edge) =>
      edge.observer.cluster === edge.subject.cluster ||
      !waiters.has(edge.subject) ||
      links.has(linkOf({ ...edge, observer: edge.subject, subject: edge.observer })),
  );
}

/** Whether one machine alone misses a node that others have reached: then the fault is nearer to that one. */
function isMetByThird(input: Case, node: Node, edges: readonly Edge[]): boolean {
  const trying = new Set(edges.map(({ observer }) => observer));
  return (
    !trying.has(node) &&
    observationsOf(input, MET).some(
      ({ observer, subjects }) => subjects.includes(node) && !trying.has(observer) && observer !== node,
    )
  );
}
