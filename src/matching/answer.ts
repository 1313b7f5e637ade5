/** A pattern that fits, with what speaks for it and what would decide. */
export interface PatternMatch {
  pattern: string;
  name: string;
  category: string;
  /** 0..1. Of the first matches from 0.4 to 0.7 two in three were right on labelled reports, up to 0.9 three in four, above it nineteen in twenty. */
  score: number;
  /** What was recognised, verbatim, and where: `symptoms`, `logs:12`, or the id of a finding. */
  matched: { signal: string; quote: string; where: string }[];
  /** What to collect to confirm or refute it. */
  missing?: string[];
  /** What would speak against it. */
  rules_out?: string[];
  mitigations?: string[];
  incidents?: { title: string; url: string; system: string }[];
  /** Past sessions that fit; whoever has the memory adds them. */
  memories?: { id: string; title: string; score: number }[];
}

export interface Omission {
  what: string;
  count?: number;
}

/** The answer of `match_failure_pattern`. */
export interface MatchAnswer {
  /** `match` from a score of 0.6 on, `none` below 0.4. */
  verdict: 'match' | 'weak' | 'none';
  matches?: PatternMatch[];
  /** What to try where nothing matched. */
  hint?: string;
  omissions?: Omission[];
}
