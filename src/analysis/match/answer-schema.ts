/** The answer of `match_failure_pattern`. */

import { z } from 'zod';
import {
  number,
  omissions,
  optionalString,
  type RowOf,
  recalledMemories,
  rows,
  secondary,
  string,
  strings,
  table,
  text,
} from '#common/answer-fields';

export const matchFailurePatternOutput = z.object({
  /** `match` from a score of 0.6 on, `none` below 0.4. */
  verdict: z.enum(['match', 'weak', 'none']),
  matches: rows({
    pattern: string,
    name: string,
    category: string,
    /** 0..1. Below 0.6 without a sign of its own in a quoted error, a log line or a finding, for an effect, and while errors are `unexplained`. */
    score: number,
    /** Verbatim quotes and their source: `symptoms`, `logs:12`, or the id of a finding. */
    matched: table({ signal: string, quote: text, where: string }),
    /** With the verdict `weak`, in place of the fields below: why it is in doubt, or what tells it from the next candidate. */
    check: optionalString,
    /** What to collect to confirm or refute it. */
    missing: strings,
    /** Observations that would contradict the pattern. */
    rules_out: strings,
    /** The experiment that provokes it, if an injected fault can. */
    fault: optionalString,
    mitigations: strings,
    incidents: rows({ title: string, url: string, system: string }),
    memories: recalledMemories,
    /** Set if the pattern is probably an effect; says of what. */
    effect: optionalString,
    /** The first errors of the excerpt that the pattern does not explain, if they limit its score. */
    unexplained: rows({ quote: string, where: string }),
    /** Only for the argument `pattern`. */
    ...secondary({
      summary: optionalString,
      expects: strings,
      false_positives: strings,
      verify: strings,
      /** The lines of a demonstration. */
      provoke: strings,
      metrics: strings,
      alerts: strings,
    }),
  }),
  /** Unless the verdict is `match`: `slug: telling sign` for each pattern. A connection gets it once. */
  catalog: strings,
  /** The first guesses and excluded causes in `symptoms`, which were not counted. */
  not_evidence: strings,
  /** What to do without a clear match. */
  hint: optionalString,
  warnings: strings,
  omissions,
});

export type MatchAnswer = z.output<typeof matchFailurePatternOutput>;
/** A matching pattern, with its evidence and the checks that would confirm or refute it. */
export type PatternMatch = RowOf<MatchAnswer['matches']>;
