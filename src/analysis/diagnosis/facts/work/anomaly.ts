/**
 * The results of the checks in this folder, which follow each id (an order, a task) through the logs. A step
 * is one type of line that an id passes through, such as `claimed`. A family is all ids of one type. A row is
 * the index of a log record.
 */

import type { WorkField } from './fields.ts';
import type { Family, WorkItem } from './items.ts';
import type { WorkStep } from './lines.ts';

/** An id that deviates, and the row that shows it. */
export interface Case {
  readonly item: WorkItem;
  readonly row: number;
}

/** A case that two rows show together. */
export interface CasePair extends Case {
  readonly earlier: number;
}

export interface DoubleClaim extends CasePair {
  /** The names of the two workers, not masked. */
  readonly owners: readonly [string, string];
  /** False if the first claim may have lapsed without a line that says so. */
  readonly isConcurrent: boolean;
}

/** Two values of a counter, such as a version or a percentage. */
export interface Move extends CasePair {
  readonly field: WorkField;
  readonly from: number;
  readonly to: number;
}

interface OfIds<Example extends Case> {
  readonly family: Family;
  readonly step: WorkStep;
  /** One for each id, in time order. Never empty. */
  readonly cases: readonly Example[];
  /** The number of ids that the cases were compared with, the cases included. */
  readonly among: number;
  /** Whether the work went wrong, and is not merely unusual. */
  readonly isFailure: boolean;
}

interface OfCounter extends OfIds<Move> {
  /** `former` is the value before an update. */
  readonly counter: 'progress' | 'version' | 'former';
  readonly rows: readonly number[];
}

export type IdAnomaly =
  /**
   * These ids never reach `step`. `others` counts ids that lack it too, but have another ending or may be cut
   * off by the logs.
   */
  | (OfIds<Case> & { readonly type: 'stopped'; readonly others: number })
  /** These ids take `step` more than once, and the other ids take it once. */
  | (OfIds<CasePair> & { readonly type: 'repeated' })
  /**
   * These ids take `step` again and again: the first of them `times` times, and finished ids at most `usual`
   * times.
   */
  | (OfIds<Case> & { readonly type: 'looping'; readonly times: number; readonly usual: number })
  /**
   * For these ids, the usual writers logged `step` but `actor` did not. `lastSeen` is the row of `actor` for
   * the id before them.
   */
  | (OfIds<Case> & { readonly type: 'absent'; readonly actor: string; readonly lastSeen: Case })
  | (OfIds<CasePair> & { readonly type: 'late'; readonly limitMs: number; readonly usualMs: number })
  /** These ids take `step` before the row `earlier`. The other ids take the two in the opposite order. */
  | (OfIds<CasePair> & { readonly type: 'reordered' })
  | (OfIds<DoubleClaim> & { readonly type: 'two-owners' })
  /** `rows` has every fall that no new start or retry explains. */
  | (OfCounter & { readonly type: 'went-back' })
  /** Two different writes produce the same version, or start from the same value. `rows` has each second one. */
  | (OfCounter & { readonly type: 'same-version' });

/** Replicas that report different states. */
export interface Divergence {
  readonly type: 'diverged';
  readonly step: WorkStep;
  /** The hash or the count that differs. */
  readonly field: WorkField;
  /** One report of each replica, which together show it. */
  readonly reports: readonly number[];
  /** The reports that differ. */
  readonly rows: readonly number[];
  /** The report of the one replica that differs from all others, if these are several. */
  readonly odd: number | undefined;
  /** If the reports state a version: at how many they differ, and how many several replicas reported. */
  readonly versions: { readonly differing: number; readonly compared: number } | undefined;
}

export type Anomaly = IdAnomaly | Divergence;
