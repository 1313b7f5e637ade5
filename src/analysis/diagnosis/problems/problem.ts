/** A fact that shows that something is wrong, with its harm and its name from the catalog. */

import type { Category, Severity } from '#catalog/patterns/categories';
import type { Period } from '#common/interval';
import type { Rows } from '#common/time-order';
import type { Episode } from '../changes/episodes.ts';
import type { Shift } from '../changes/shifts.ts';
import type { Stop } from '../changes/stops.ts';
import type { Fact, Observed } from '../observed.ts';
import type { FactBase } from '../run/observations.ts';
import type { Place } from '../run/run.ts';

/** `agreed`: two independent sources agree. `stated`: one source. `lead`: the facts only point to it. */
export const CONFIDENCE = { agreed: 0.9, stated: 0.6, lead: 0.3 } as const;

/** What a problem may rest on besides a fact with a row of its own. Its records are among those that the page quotes. */
export type RecordFact = FactBase &
  (
    | { readonly type: 'episode'; readonly episode: Episode }
    | { readonly type: 'error' | 'retries'; readonly rows: Rows }
    /** `title` is the catalog's, with `<node>` for `subjects`, or for a peer of the writers if there are none. */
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
  /** A slug of the catalog, or of a project's own pattern. Only a problem that has one is a finding. */
  readonly pattern: string | undefined;
  /**
   * From 0 to 1. Any makes the run an incident. About 0.9 for an outage of a node, an object or most requests; 0.5 for
   * a part of the work; 0.2 for what users may not have noticed.
   */
  readonly harm: number;
  /** The harm that the input shows at its time, however sure the cause is. */
  readonly severity: Severity;
  readonly confidence: (typeof CONFIDENCE)[keyof typeof CONFIDENCE];
  /** Where the problem is, and all that are affected. */
  readonly culprits: readonly string[];
  readonly nodes: readonly string[];
  /** Undefined if it has no time. */
  readonly period: Period | undefined;
  /** Whether it lasts until the end of the logs. */
  readonly isLasting: boolean;
  /** Whether it was there all the time, so that it has no onset. */
  readonly isSteady?: boolean;
  /** Rows of the table, or lines of files that are not in it. The most telling first. */
  readonly evidence: readonly (number | (Place & { readonly text: string }))[];
  /** How many lines support it in all. */
  readonly evidenceCount: number;
  /** `background`: it is there in normal operation. `risk`: nothing has failed yet. */
  readonly role?: 'background' | 'risk' | undefined;
  /** Another pattern that the facts fit as well. */
  readonly alternative?: string | undefined;
  /** Replaces the catalog's advice. In it, `<node>` stands for the culprits and `<time>` for the start. */
  readonly advice?: readonly string[] | undefined;
  /** Only for a pattern that is not in the catalog. */
  readonly category?: Category | undefined;
  /** Set if a snapshot or the recorder shows which component is at fault. Logs alone must agree to make one a suspect. */
  readonly component?: { readonly name: string; readonly suffering: readonly string[] } | undefined;
  /** The number of independent problems of objects that lie deeper. */
  readonly deeper?: number;
  /** The problems that were joined into it, because they tell the same. */
  readonly parts?: readonly Problem[];
}

/** @param failures the problems with harm that earlier rules found */
export type Rule = (observed: Observed, failures: readonly Problem[]) => Problem[];

/** By default it has no name, and the time and the nodes of its fact. */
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

/** Whether it is a failure that a fact shows, and not just complaints. */
export function isShownByFact({ harm, fact }: Problem): boolean {
  return harm > 0 && fact.type !== 'episode';
}

/** The problems as their rules found them. */
export function partsOf(problems: readonly Problem[]): Problem[] {
  return problems.flatMap((problem) => problem.parts ?? problem);
}
