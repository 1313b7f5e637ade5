/** A fact or a change with its name from the catalog. */

import type { Category, Severity } from '../../catalog/patterns/categories.ts';
import type { Period } from '../../common/interval.ts';
import type { Observed } from '../observed.ts';
import type { Place } from '../run/run.ts';

/** `agreed`: two independent sources agree. `stated`: one source. `lead`: the facts only point to it. */
export const CONFIDENCE = { agreed: 0.9, stated: 0.6, lead: 0.3 } as const;

export interface Finding {
  /** A slug of the catalog, or of a project's own pattern. */
  readonly pattern: string;
  /** One line, masked, without a full stop: `db-3 was cut off from 14:02:10 to 14:02:41, and kept logging`. */
  readonly title: string;
  /** What it rests on, in a sentence or two. */
  readonly summary: string;
  /** The harm that the input shows, however sure the cause is. */
  readonly severity: Severity;
  readonly confidence: (typeof CONFIDENCE)[keyof typeof CONFIDENCE];
  /** Where the fault is, and all that are affected. */
  readonly culprits: readonly string[];
  readonly nodes: readonly string[];
  /** Undefined if it has no time. */
  readonly period: Period | undefined;
  /** Whether it lasts until the end of the logs. */
  readonly isLasting: boolean;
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
}

/** Rules are independent of each other, and have no weights. */
export type Rule = (observed: Observed) => Finding[] | Promise<Finding[]>;
