import type { Severity } from '../../../catalog/patterns/categories.ts';
import type { ConfidenceFeatures } from './confidence.ts';
import type { Group } from './group.ts';
import type { Impact } from './impact.ts';
import type { Selected } from './select.ts';

/** A finding before it is put into words. */
export interface Ranked {
  /** The candidate that its title and summary describe: the first of its group. */
  readonly lead: Selected;
  readonly group: Group<Selected>;
  readonly cause: Ranked | undefined;
  readonly confidence: number;
  readonly severity: Severity;
  /** Set if it is part of the system's normal: present throughout the logs, or in a healthy run too. */
  readonly background: 'chronic' | 'baseline' | undefined;
  /** The impact of its root cause; undefined for an unexplained error. */
  readonly impact: Impact | undefined;
  readonly features: ConfidenceFeatures | undefined;
  /** Whether its root cause passes `passesBar`. Undefined if it was not checked against episodes. */
  readonly isConfirmed?: boolean | undefined;
  /** It is the best explanation of the first episode. */
  readonly isLead?: boolean;
  /** Errors that it explains last to the end of the logs. */
  readonly isOngoing?: boolean;
}

/** A finding and its causes, up to the root cause. */
export function chainOf(one: Ranked): Ranked[] {
  return one.cause ? [one, ...chainOf(one.cause)] : [one];
}
