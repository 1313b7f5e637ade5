import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsOf } from '../case.ts';
import { type ClusterModel, distinct } from '../hypothesis.ts';
import type { Edge } from './reachability.ts';

/** Only some of a node's links are broken: between whom, who keeps the others, and what shows it. */
export interface BrokenLink {
  ends: Node[];
  /** Who keeps the connection that the others lost. */
  seers: Node[];
  /** What the logs show of them: `still reached both`. */
  kept: string;
  shown: Observation[];
  /** How sure it is at the least. */
  strength?: number;
}

/** What a member says when it hears a candidate. */
export const HEARD = ['vote-refused', 'vote-granted', 'higher-term-seen'];
/** What a member says once it knows whom to follow. */
export const LEARNS = ['leader-elected', 'role-replica', 'role-primary'];
/** So long a member that hears a candidate, or a candidate that hears a leader, is not silent about it. */
export const UNHEARD_MS = 5_000;

/** The testimonies about members; what clients wait for in vain, or who of them hangs up, says nothing of these links. */
export function amongMembers(edges: readonly Edge[]): Edge[] {
  return edges.filter(
    ({ observer, subject, seen }) => seen.signal !== 'request-timeout' && isMember(subject, observer),
  );
}

/** Whether one whom a node names has a log here, or is of its kind. */
export function isMember(subject: Node, observer: Node): boolean {
  return subject.streams.length > 0 || subject.cluster === observer.cluster;
}

/** Who lost somebody or was lost. */
export function endsOf(links: readonly Edge[]): Node[] {
  return distinct(links.flatMap(({ observer, subject }) => [observer, subject]));
}

/** Whether a record says something of two nodes, by one of them. */
export function isBetween({ observer, subjects }: Observation, one: Node, other: Node): boolean {
  return (observer === one && subjects.includes(other)) || (observer === other && subjects.includes(one));
}

const BACK = ['member-joined', 'peer-reachable'];

/** When a member is first seen to be back after a time, or to have others back. */
export function backAt({ input }: ClusterModel, node: Node, fromMs: number): number | undefined {
  return observationsOf(input, BACK, { fromMs }).find(
    ({ observer, subjects }) => observer === node || subjects.includes(node),
  )?.timeMs;
}
