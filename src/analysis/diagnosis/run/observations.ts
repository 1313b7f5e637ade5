/**
 * The types in which each source of a diagnosis (logs, spans, metrics, snapshots) returns its results. A fact
 * is something that was logged or measured, such as a restart.
 */

import type { Period } from '#common/interval';
import type { Difference, Measurement } from '../../requests/difference.ts';
import type { Place } from './run.ts';

/** What every fact has. A fact is data: `problems` judges it, and `answer` words it. */
export interface FactBase {
  /** A line that shows the fact. */
  readonly place: Place | undefined;
  /** From its first to its last sign. Undefined if it has no time. */
  readonly period: Period | undefined;
  /** The nodes, services or objects that it is about. */
  readonly nodes: readonly string[];
}

/** For a fact that is about no line, time or node in particular. */
export const UNPLACED: FactBase = { place: undefined, period: undefined, nodes: [] };

/** What one source found. */
export interface Observations<Fact> extends Coverage {
  /** Those of one type are listed from the most to the least important. */
  readonly facts: readonly Fact[];
}

/** A measure of a component that differs from its normal, in its own words or with the fact that tells it. */
export type Deviation<Fact> = Difference | (Measurement & { readonly fact: Fact });

/** What a source read, and what it could not. */
export interface Coverage {
  /** What the source left unread or untested, as clauses. Any gap makes the result partial. */
  readonly gaps?: readonly string[];
  readonly warnings?: readonly string[];
  /**
   * Why the source could not have found a failure, as a clause. It keeps the answer from calling the run
   * healthy if there are no logs, or if it is about a dump.
   */
  readonly blindSpot?: string;
  /** What the source read besides records, such as `{ spans: 1200 }`. */
  readonly counts?: Partial<Record<'spans' | 'failedSpans' | 'series' | 'objects' | 'dumps', number>>;
}

const PHASES = ['start-up', 'teardown', 'planned restart', 'expected', 'injected'] as const;

/** A stretch of a node's log in which complaints are to be expected, a complaint that a memory expects, or the report of an injected fault. */
export type Phase = (typeof PHASES)[number];

export function isPhase(name: string): name is Phase {
  return PHASES.some((phase) => phase === name);
}
