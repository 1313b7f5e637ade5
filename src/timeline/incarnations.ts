import type { Observation } from '../evidence/observation.ts';
import type { Excerpt } from '../facts/excerpt.ts';
import type { Node } from '../topology/node.ts';
import type { Observed } from './observed.ts';

/** One run of a node's process. */
export interface Incarnation {
  readonly node: Node;
  readonly startMs: number;
  /** The line that shows the start; undefined if the process was running when its log began. */
  readonly startLine: Observation | undefined;
  /** When it reported being ready to serve. */
  readonly readyMs: number | undefined;
  /** The time of its last record. */
  readonly endMs: number;
  /** `fatal`: it logged an error and exited. `abrupt`: it ended without a word. */
  readonly ending: 'running' | 'graceful' | 'fatal' | 'failed-start' | 'abrupt';
  /** The line that shows how it ended. */
  readonly endLine: Observation | undefined;
  /** Its last line, if another incarnation follows. */
  readonly lastLine: Excerpt | undefined;
  /** The next incarnation: of this node, or of a pod that replaced it. */
  readonly next: Incarnation | undefined;
  /** Set if it runs another version than the incarnation before it. */
  readonly newVersion?: { readonly from: string; readonly to: string } | undefined;
}

/** The incarnations of each node that has a log, in time order. */
export type Incarnations = ReadonlyMap<Node, readonly Incarnation[]>;

/** Finds when each process started and how it ended. */
export function incarnationsOf({ nodes }: Observed): Incarnations {
  return new Map(nodes.map((node) => [node, []]));
}
