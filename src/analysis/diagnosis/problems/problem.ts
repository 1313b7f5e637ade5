/**
 * Defines `Problem` and `Rule`. A fact is a plain observation, such as "node-2 logged nothing for 40 s". A
 * problem is a fact that a rule has judged to be wrong, with its harm, its confidence and, if known, its
 * pattern (a named failure from the catalog, such as `process-pause`). The rules are in `rules/` and
 * `cluster/`, and `judge.ts` ranks their problems.
 */

import type { Category, Severity } from '#catalog/patterns/categories';
import type { Period } from '#common/interval';
import type { Rows } from '#common/time-order';
import type { Episode } from '../changes/episodes.ts';
import type { Shift } from '../changes/shifts.ts';
import type { Stop } from '../changes/stops.ts';
import type { Fact, Observed } from '../observed.ts';
import type { FactBase } from '../run/observations.ts';
import type { Place } from '../run/run.ts';

/**
 * - `agreed`: two independent sources agree, such as a node's own log and the log of a peer
 * - `stated`: one source shows the problem
 * - `lead`: the facts only hint at the problem
 */
export const CONFIDENCE = { agreed: 0.9, stated: 0.6, lead: 0.3 } as const;

/**
 * A fact that a rule builds itself, mostly from log records. Unlike a `Fact`, it has no row among the facts
 * of the answer, which quotes its records anyway.
 */
export type RecordFact = FactBase &
  (
    | { readonly type: 'episode'; readonly episode: Episode }
    | { readonly type: 'error' | 'retries'; readonly rows: Rows }
    /**
     * `title` comes from the catalog. Its `<node>` stands for `subjects` or, without subjects, for a peer of
     * the writers.
     */
    | {
        readonly type: 'stated';
        readonly rows: Rows;
        readonly title: string;
        readonly subjects: readonly string[] | undefined;
      }
    | { readonly type: 'shift'; readonly shift: Shift }
    | { readonly type: 'dropout'; readonly stop: Stop }
    | { readonly type: 'no-majority'; readonly away: readonly string[] }
  );

export interface Problem {
  readonly fact: Fact | RecordFact;
  /**
   * The id of a pattern in the catalog or in the project. Only a problem with a pattern becomes a finding.
   */
  readonly pattern: string | undefined;
  /**
   * From 0 to 1. Any harm above 0 makes the run an incident. About 0.9 for an outage of a node, an object or
   * most requests; 0.5 if part of the work fails; 0.2 for what users may not have noticed.
   */
  readonly harm: number;
  /** How bad the input looks at the time of the problem, however certain the cause is. */
  readonly severity: Severity;
  readonly confidence: (typeof CONFIDENCE)[keyof typeof CONFIDENCE];
  /** The nodes at fault. */
  readonly culprits: readonly string[];
  /** All nodes that are affected. */
  readonly nodes: readonly string[];
  /** Undefined if the problem has no time. */
  readonly period: Period | undefined;
  /** Whether the problem lasts until the end of the logs. */
  readonly isLasting: boolean;
  /** Whether the problem was there throughout the logs, and so has no onset. */
  readonly isSteady?: boolean;
  /** Rows of the table, or lines of files that are not in the table. The best evidence comes first. */
  readonly evidence: readonly (number | (Place & { readonly text: string }))[];
  /** How many lines support the problem in all. */
  readonly evidenceCount: number;
  /** `background`: the problem is there in normal operation. `risk`: nothing has failed yet. */
  readonly role?: 'background' | 'risk' | undefined;
  /** Another pattern that the facts fit as well. */
  readonly alternative?: string | undefined;
  /** Replaces the catalog's advice. `<node>` stands for the culprits, and `<time>` for the start. */
  readonly advice?: readonly string[] | undefined;
  /** Only for a pattern that is not in the catalog. */
  readonly category?: Category | undefined;
  /**
   * Set if a snapshot or the recorder shows which component is at fault. Without a component, a problem needs
   * the confidence `agreed` to yield a suspect.
   */
  readonly component?: { readonly name: string; readonly suffering: readonly string[] } | undefined;
  /**
   * For a problem of an object: how many independent problems of objects lie deeper, and so rank before it.
   */
  readonly deeper?: number;
  /** The duplicates that `merge.ts` joined into this problem. */
  readonly parts?: readonly Problem[];
}

/**
 * Finds the problems of one type.
 * @param failures the problems with harm that earlier rules found
 */
export type Rule = (observed: Observed, failures: readonly Problem[]) => Problem[];

/**
 * Builds a problem. By default the problem has no pattern and no harm, and the period and nodes of its fact.
 */
export function problemOf(fact: Problem['fact'], details: Partial<Problem>): Problem {
  const { harm = 0, evidence = [] } = details;
  return {
    fact,
    pattern: undefined,
    harm,
    severity: severityOfHarm(harm),
    confidence: CONFIDENCE.stated,
    culprits: [],
    nodes: fact.nodes,
    period: fact.period,
    isLasting: false,
    evidence,
    evidenceCount: evidence.length,
    ...details,
  };
}

function severityOfHarm(harm: number): Severity {
  if (harm >= 0.8) return 'critical';
  if (harm >= 0.4) return 'high';
  return harm > 0 ? 'medium' : 'low';
}

/** Whether a problem does harm and rests on more than an episode of logged complaints. */
export function isShownByFact({ harm, fact }: Problem): boolean {
  return harm > 0 && fact.type !== 'episode';
}

/** Undoes the merge: the problems as their rules found them. */
export function partsOf(problems: readonly Problem[]): Problem[] {
  return problems.flatMap((problem) => problem.parts ?? problem);
}
