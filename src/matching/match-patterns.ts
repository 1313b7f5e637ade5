import { plural } from '../logs/plural.ts';
import type { PatternEntry } from '../patterns/pattern-schema.ts';
import type { MatchAnswer, Omission, PatternMatch } from './answer.ts';
import { explain } from './explain.ts';
import { fitMatches } from './fit-matches.ts';
import type { Matcher } from './matcher.ts';
import type { Weighed } from './weigh.ts';
import {
  MAX_LOG_CHARS,
  MAX_MESSAGES,
  MAX_SYMPTOM_CHARS,
  type Testimony,
  weighRequest,
} from './weigh-request.ts';

/** What a caller asks. */
export interface MatchRequest extends Testimony {
  category?: PatternEntry['category'];
  /** Most matches. */
  limit: number;
  /** Size limit of the answer as JSON, bytes. */
  maxBytes: number;
}

/** Scores from which a match is clear, from which it is a match at all, and from which it is worth naming. */
const CLEAR = 0.6;
const WEAK = 0.4;
const FAINT = 0.01;
/** Most faint matches that are named where the verdict is `none`. */
const MAX_FAINT = 3;
const HINT =
  'If there is a problem, describe what fails, who is affected, when it started and what changed before it. Or pass error lines from all nodes as "logs". For log files, call analyze_logs.';

/** Ranks the failure patterns of the catalogue by what symptoms, an excerpt and findings say for them. */
export function matchPatterns(matcher: Matcher, request: MatchRequest): MatchAnswer {
  const { weighed, passages, records } = weighRequest(matcher, request);
  const { patterns } = matcher.catalogue;
  const { category } = request;
  const ranked = weighed.filter(
    ({ pattern, score }) =>
      score >= FAINT && (category === undefined || patterns.get(pattern)?.category === category),
  );
  const verdict = verdictOf(ranked);
  const shown = ranked.slice(0, verdict === 'none' ? Math.min(MAX_FAINT, request.limit) : request.limit);
  const matches = shown.map((each) => explain(matcher, each, shown, passages));
  const omissions = unread(request, records);
  return fitMatches(
    {
      verdict,
      ...(verdict === 'none' && { hint: HINT }),
      ...(matches.length > 0 && { matches: matches.map(withoutAdviceIfFaint) }),
      ...(omissions.length > 0 && { omissions }),
    },
    request.maxBytes,
  );
}

function verdictOf([first]: readonly Weighed[]): MatchAnswer['verdict'] {
  if (first === undefined || first.score < WEAK) return 'none';
  return first.score >= CLEAR ? 'match' : 'weak';
}

/** What is no match needs no advice. */
function withoutAdviceIfFaint(match: PatternMatch): PatternMatch {
  const { pattern, name, category, score, matched } = match;
  if (score >= WEAK) return match;
  return { pattern, name, category, score, matched: matched.slice(0, 1) };
}

/** What of the input was too long to be read. */
function unread({ symptoms = '', logs = '' }: Testimony, records: number): Omission[] {
  const omissions: Omission[] = [];
  if (symptoms.length > MAX_SYMPTOM_CHARS)
    omissions.push({
      what: `${plural(symptoms.length - MAX_SYMPTOM_CHARS, 'character')} of "symptoms" after the first ${MAX_SYMPTOM_CHARS}; pass log lines as "logs"`,
      count: symptoms.length - MAX_SYMPTOM_CHARS,
    });
  if (logs.length > MAX_LOG_CHARS)
    omissions.push({
      what: `${plural(logs.length - MAX_LOG_CHARS, 'character')} of "logs" after the first ${MAX_LOG_CHARS}; save the logs to a file and call analyze_logs`,
      count: logs.length - MAX_LOG_CHARS,
    });
  if (records > MAX_MESSAGES)
    omissions.push({
      what: `${plural(records - MAX_MESSAGES, 'record')} of "logs" after the first ${MAX_MESSAGES}, checked for known signals only; pass the lines around the failure`,
      count: records - MAX_MESSAGES,
    });
  return omissions;
}
