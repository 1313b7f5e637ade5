/** What the facts and the other sources of a diagnosis hand to its answer. */

import type { Period } from '../../common/interval.ts';
import type { Difference } from '../../requests/difference.ts';
import type { Place } from './run.ts';

/** The sections of the page that hold statements, in their order. */
export const TOPICS = [
  'project',
  'processes',
  'objects',
  'dumps',
  'agents',
  'requests',
  'nodes',
  'leaders',
  'links',
  'work',
  'metrics',
  'differences',
] as const;

export type Topic = (typeof TOPICS)[number];

/** One observation, as one row of the page. A source lists those of a topic from the most to the least important. */
export interface Statement {
  readonly topic: Topic;
  /** Masked, and true as it stands. It has neither the topic nor the place, which the page adds. */
  readonly text: string;
  /** A line that shows it. */
  readonly place: Place | undefined;
  /** From its first to its last sign. Undefined if it has no time. */
  readonly period: Period | undefined;
  /** The nodes, services or objects that it is about. */
  readonly nodes: readonly string[];
  /** Set if it makes the run an incident by itself. */
  readonly failure?: Failure | undefined;
}

interface Failure {
  /** For the verdict, as a person would say it, without a full stop: what fails, where, since when and how much. */
  readonly sentence: string;
  /**
   * From 0 to 1. About 0.9 for an outage of a node, an object or most requests; 0.5 for a part of the work; 0.2 for what
   * users may not have noticed.
   */
  readonly harm: number;
}

/** What one source found. */
export interface Observations {
  readonly statements: readonly Statement[];
  /** What it has against a component, for `rankSuspects`. */
  readonly differences?: readonly Difference[];
  /** What it left unread or untested, as clauses. Any makes the result partial. */
  readonly gaps?: readonly string[];
  readonly warnings?: readonly string[];
  /** Why it could not have found a failure, as a clause. It rules out an all-clear if there are no logs, or if it is about a dump. */
  readonly blindSpot?: string;
  /** What it read besides records, such as `{ spans: 1200 }`. */
  readonly counts?: Partial<Record<'spans' | 'failedSpans' | 'series' | 'objects' | 'dumps', number>>;
}

const PHASES = ['start-up', 'teardown', 'planned restart', 'expected'] as const;

/** A stretch of a node's log in which complaints are to be expected, or a complaint that a memory expects. */
export type Phase = (typeof PHASES)[number];

export function isPhase(name: string): name is Phase {
  return PHASES.some((phase) => phase === name);
}
