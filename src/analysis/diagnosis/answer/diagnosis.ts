/** Defines `Diagnosis`, the result of an analysis from which every form of the answer is written. */

import type { RecalledMemory } from '#common/answer-fields';
import type { Verification } from '#experiments/verdicts/outcome';
import type { Judged } from '../problems/judge.ts';
import type { Findings } from './findings.ts';

/**
 * What was observed and judged, with the findings. The page (plain text), the fields and the report are three
 * views of it.
 */
export interface Diagnosis extends Judged, Findings {
  /** Set if the run was compared with one that had a problem. */
  readonly verification?: Verification;
  /** Past investigations of this very failure. */
  readonly memories?: readonly RecalledMemory[];
}
