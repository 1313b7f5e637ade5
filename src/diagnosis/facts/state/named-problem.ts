import type { Period } from '../../../common/interval.ts';
import type { Problem } from '../../../system/objects/problem.ts';

/** What is wrong with an object or a dumped process, with its pattern. Its text has the subject too. */
export interface NamedProblem
  extends Pick<Problem, 'pattern' | 'text' | 'culprits' | 'evidence' | 'certainty'> {
  readonly period: Period | undefined;
  /** Whether a complaint at the end of the logs names it. */
  readonly isCited: boolean;
  readonly isOver: boolean;
}
