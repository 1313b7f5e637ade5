/** The answer to "is it fixed?", whether exit statuses or logs decide it. */

export type Outcome = 'gone' | 'reduced' | 'still there' | 'not exercised';

/** Something in both runs, in words. Its texts are masked. */
export interface BeforeAndAfter {
  readonly what: string;
  readonly before: string;
  readonly after: string;
}

export interface Verification {
  readonly outcome: Outcome;
  /** It begins with the outcome, and has no full stop. */
  readonly sentence: string;
  /** The one that decides comes first. */
  readonly rows: readonly BeforeAndAfter[];
  readonly worse: readonly BeforeAndAfter[];
  /** Whether it is known what triggered the fault, so that `gone` says that this came again. */
  readonly isTriggerSeen: boolean;
}

export const MAX_ROWS = 5;

export function sentenceOf(outcome: Outcome, reason: string): string {
  return `${outcome.charAt(0).toUpperCase()}${outcome.slice(1)}: ${reason}`;
}
