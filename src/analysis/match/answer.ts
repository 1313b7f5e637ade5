/**
 * Fits the answer of `match_failure_pattern` into its size limit. In the answer's catalog, a slug is a
 * pattern's id and a sign is its most telling symptom.
 */

import { slugOf } from '#catalog/patterns/sign-line';
import { plural } from '#common/plural';
import { jsonBytes } from '#common/safety/safe-output';
import { fitToSize } from '#common/size/fit-to-size';
import type { MatchAnswer, PatternMatch } from './answer-schema.ts';

/** Headroom below the size limit. */
const MARGIN_BYTES = 300;

/** Shrinks the answer to `maxBytes` as JSON and lists what was omitted. Lower-ranked matches lose detail first. */
export function fitMatches(answer: MatchAnswer, maxBytes: number): MatchAnswer {
  const { matches: all = [], catalog = [] } = answer;
  const isClear = answer.verdict === 'match';
  return fitToSize(maxBytes, {
    // `advice` and `tests` are the numbers of leading matches that have them.
    caps: {
      advice: Infinity,
      tests: Infinity,
      quotes: Infinity,
      matches: all.length,
      signs: true,
      slugs: catalog.length,
    },
    reductions: isClear
      ? [
          { advice: 3 },
          { advice: 1 },
          { tests: 1 },
          { advice: 0, quotes: 1 },
          { tests: 0 },
          { shrink: 'matches', to: 1 },
        ]
      : [
          { advice: 0, tests: 0, quotes: 0 },
          { signs: false },
          { shrink: 'slugs', to: 0 },
          { shrink: 'matches', to: 1 },
        ],
    build(caps, omitted) {
      if (caps.advice === Infinity && caps.signs) return answer;
      const count = all.length - caps.matches;
      if (caps.advice !== Infinity && answer.verdict !== 'none')
        omitted.add({
          what: 'details of matches; ask for one "pattern", a smaller "limit" or a larger max_bytes',
        });
      if (!caps.signs && catalog.length > 0)
        omitted.add({ what: 'the signs in the catalog; ask for one "category" or a larger max_bytes' });
      omitted.add({ what: 'slugs of the catalog; raise max_bytes', count: catalog.length - caps.slugs });
      omitted.add({ what: `lower-ranked ${plural(count, 'match')}; raise max_bytes`, count });
      const matches = all
        .slice(0, caps.matches)
        .map((match) => ({ ...match, matched: match.matched.slice(0, caps.quotes) }))
        .map((match, rank) => (rank < caps.advice ? match : withoutAdvice(match)))
        .map((match, rank) => (rank < caps.tests ? match : withoutTests(match)));
      return {
        ...answer,
        matches,
        ...(catalog.length > 0 && {
          catalog: caps.signs ? catalog : catalog.slice(0, caps.slugs).map(slugOf),
        }),
      };
    },
    measure: (fitted) => jsonBytes(fitted) + MARGIN_BYTES,
  });
}

function withoutAdvice({
  mitigations: _mitigations,
  incidents: _incidents,
  ...left
}: PatternMatch): PatternMatch {
  return left;
}

function withoutTests({
  missing: _missing,
  rules_out: _rulesOut,
  fault: _fault,
  ...left
}: PatternMatch): PatternMatch {
  return left;
}
