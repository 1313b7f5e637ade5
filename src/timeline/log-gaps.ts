import { factsOf } from '../evidence/evidence.ts';
import type { Observation } from '../evidence/observation.ts';
import { CLOCK_TOLERANCE_MS, LONG_TIMEOUT_MS, REACTION_MS, SAME_MOMENT_MS } from '../evidence/time.ts';
import { FIRST_LINES_AGAIN, NEW_PROCESS } from '../scan/unworded-excerpt.ts';
import { distinct, groupBy } from '../statistics/collections.ts';
import type { Node } from '../topology/node.ts';
import type { Observed } from './observed.ts';

/**
 * A period in which a node logged nothing. Attribution runs before incarnations and downtime are known, and uses these as
 * a rough sign of which node was unavailable.
 */
export interface LogGap {
  readonly node: Node;
  readonly startMs: number;
  readonly endMs: number;
  /** `restart`: a start follows. `silence`: the same process continues. `end`: the log does not continue. */
  readonly kind: 'restart' | 'silence' | 'end';
}

/** The signals that show a process starting. */
export const START_SIGNALS: readonly string[] = ['process-started', FIRST_LINES_AGAIN, NEW_PROCESS];

const MIN_SURPRISE = 1.5;
/** The share of some failures that a node's gaps must contain to explain them. */
const MIN_COVERAGE = 0.8;

/** The gaps in the log of each node. */
export type LogGaps = ReadonlyMap<Node, readonly LogGap[]>;

/** Finds the gaps before restarts, the unusually long silences and the logs that end early. */
export function logGapsOf(observed: Observed): LogGaps {
  const restarts = observed.observations
    .find(START_SIGNALS, { keywords: true })
    .flatMap((start): LogGap[] => {
      const { observer: node, timeMs } = start;
      const startMs = observed.activity.get(node)?.lastBefore(timeMs - SAME_MOMENT_MS);
      return startMs === undefined ? [] : [{ node, startMs, endMs: timeMs, kind: 'restart' }];
    });
  const silences = factsOf(observed, 'silence')
    .filter(({ surprise, after }) => surprise >= MIN_SURPRISE && after !== undefined)
    .map(({ node, startMs, endMs }): LogGap => ({ node, startMs, endMs, kind: 'silence' }));
  const ends = factsOf(observed, 'silence')
    .filter(({ surprise, after }) => surprise >= MIN_SURPRISE && after === undefined)
    .map(({ node, startMs }): LogGap => ({ node, startMs, endMs: observed.endMs, kind: 'end' }));
  return groupBy([...restarts, ...silences, ...ends], ({ node }) => node);
}

/**
 * The nodes that logged nothing while some failures were reported, and that did not report any of them. Nodes that
 * restarted take precedence: a node can be silent only because it waits for the one that failed.
 */
export function silentDuring(gaps: LogGaps, failures: readonly Observation[]): Node[] {
  const observers = new Set(failures.map(({ observer }) => observer));
  const matching = [...gaps].flatMap(([node, own]) => (observers.has(node) ? [] : gapsAround(own, failures)));
  const restarts = matching.filter(({ kind }) => kind === 'restart');
  return distinct((restarts.length > 0 ? restarts : matching).map(({ node }) => node));
}

/** The gaps of one node in which the failures lie, or none if too many lie outside. */
function gapsAround(gaps: readonly LogGap[], failures: readonly Observation[]): LogGap[] {
  const sample = evenSample(failures);
  const around = sample.flatMap(({ timeMs }) => gaps.find((gap) => isWithin(gap, timeMs)) ?? []);
  const [first] = around;
  const firstMs = failures[0]?.timeMs ?? 0;
  if (first === undefined || around.length < sample.length * MIN_COVERAGE) return [];
  // A node that fell silent long before the failures began was merely idle.
  return first.kind === 'restart' || firstMs - first.startMs <= LONG_TIMEOUT_MS ? around : [];
}

function isWithin({ startMs, endMs }: LogGap, timeMs: number): boolean {
  return timeMs >= startMs - CLOCK_TOLERANCE_MS && timeMs <= endMs + REACTION_MS;
}

const SAMPLE_SIZE = 40;

function evenSample(failures: readonly Observation[]): Observation[] {
  const step = Math.ceil(failures.length / SAMPLE_SIZE);
  return Array.from({ length: Math.ceil(failures.length / step) }, (_, i) => failures[i * step] ?? []).flat();
}
