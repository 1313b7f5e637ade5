/** The answer to "is it fixed?", whether exit statuses or logs decide it. */

/** `gone` means that the fix is proved. `not seen again` means that the problem was absent, but perhaps by luck. */
export const OUTCOMES = ['gone', 'not seen again', 'reduced', 'still there', 'not exercised'] as const;
export type Outcome = (typeof OUTCOMES)[number];

/** One row of the comparison between the earlier and the later run, in words. Secrets are masked. */
export interface BeforeAndAfter {
  readonly what: string;
  readonly before: string;
  readonly after: string;
}

export interface Verification {
  readonly outcome: Outcome;
  /** The verdict, which begins with the outcome and has no full stop. */
  readonly sentence: string;
  /** The compared figures. The deciding row comes first. */
  readonly rows: readonly BeforeAndAfter[];
  readonly worse: readonly BeforeAndAfter[];
}

export const MAX_ROWS = 5;

/** Whether the later run did the work without the problem, whether or not that proves the fix. */
export function isAbsent(outcome: Outcome | undefined): boolean {
  return outcome === 'gone' || outcome === 'not seen again';
}

export function sentenceOf(outcome: Outcome, reason: string): string {
  return `${outcome.charAt(0).toUpperCase()}${outcome.slice(1)}: ${reason}`;
}
