import type { Observation } from '../evidence/observation.ts';
import type { Excerpt } from '../facts/excerpt.ts';
import type { Node } from '../topology/node.ts';
import { endingOf, linesOf, type Run } from './endings.ts';
import type { Observed } from './observed.ts';
import { startsOf } from './starts.ts';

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
export function incarnationsOf(observed: Observed): Incarnations {
  return new Map(observed.nodes.map((node) => [node, incarnationsOfNode(observed, node)]));
}

function incarnationsOfNode(observed: Observed, node: Node): Incarnation[] {
  const incarnations: Incarnation[] = [];
  for (const run of runsOf(observed, node).toReversed()) {
    const { start, nextStart, startMs, endMs } = run;
    const previous = nextStart?.line.previous;
    incarnations.push({
      node,
      startMs,
      startLine: start?.line,
      readyMs: start && linesOf(observed, run, ['process-ready'])[0]?.timeMs,
      endMs,
      ...endingOf(observed, run),
      lastLine: previous?.timeMs === endMs ? previous : undefined,
      next: incarnations.at(-1),
    });
  }
  return incarnations.reverse();
}

/** Splits a node's log at its starts. */
function runsOf(observed: Observed, node: Node): Run[] {
  const activity = observed.activity.get(node);
  if (activity === undefined) return [];
  const starts = startsOf(observed, node, activity);
  const beginsWithStart = starts[0] !== undefined && starts[0].previousMs === undefined;
  return (beginsWithStart ? starts : [undefined, ...starts]).map((start, i, all) => {
    const nextStart = all[i + 1];
    const startMs = start?.timeMs ?? activity.firstMs;
    return {
      node,
      start,
      nextStart,
      startMs,
      endMs: Math.max(startMs, nextStart?.previousMs ?? activity.lastMs),
    };
  });
}
