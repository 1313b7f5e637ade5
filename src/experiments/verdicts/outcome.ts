/** The answer to "is it fixed?", whether exit statuses or logs decide it. */

/** `gone` is a proof, and `not seen again` is the same absence without one. */
export const OUTCOMES = ['gone', 'not seen again', 'reduced', 'still there', 'not exercised'] as const;
export type Outcome = (typeof OUTCOMES)[number];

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
}

export const MAX_ROWS = 5;

/** Whether the later run did the work without the problem, be that a proof or not. */
export function isAbsent(outcome: Outcome | undefined): boolean {
  return outcome === 'gone' || outcome === 'not seen again';
}

export function sentenceOf(outcome: Outcome, reason: string): string {
  return `${outcome.charAt(0).toUpperCase()}${outcome.slice(1)}: ${reason}`;
}
