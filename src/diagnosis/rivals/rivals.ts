import { givenNames } from '../../nodes/given-names.ts';
import { type Observation, placeOf, placesOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, listNames } from '../hypothesis.ts';
import type { Ranked } from '../ranking/rank.ts';
import { statedMeanwhile } from '../ranking/stated-meanwhile.ts';
import { leftOpen, refutationsOf } from './refutations.ts';

/** An explanation that was weighed and found lighter, with what would decide. */
export interface Rival {
  pattern: string;
  culprits: string[];
  /** `open`: nothing in the logs contradicts it. */
  status: 'ruled out' | 'open';
  why: string;
  wouldTell: string;
}

const MOST_CAUSES = 3;
const MOST_EACH = 2;
const MOST_SOUGHT = 3;
/** A cause less sure than this is doubted already. */
const WORTH_A_DOUBT = 0.3;
/** Signals of less weight are stated in many failures. */
const TELLING = 2;
const UNNAMED = 'not ruled out: the logs do not show which node is at fault';

/**
 * What else the first root causes could have been: the patterns that the catalogue calls confusable, each with what
 * the logs say against it and the observation that would decide.
 */
export function rivalsOf(model: ClusterModel, ranked: readonly Ranked[]): Rival[] {
  const found = new Set(
    ranked
      .flatMap(({ hypothesis }) => [hypothesis, ...(hypothesis.absorbs ?? [])])
      .map(({ pattern }) => pattern),
  );
  return ranked
    .filter(
      ({ causedBy, hypothesis: { isOld, background, overshadowed }, confidence }, i) =>
        !causedBy && !isOld && (i === 0 || (confidence >= WORTH_A_DOUBT && !background && !overshadowed)),
    )
    .slice(0, MOST_CAUSES)
    .map(({ hypothesis }) => hypothesis)
    .filter((cause, i, causes) => causes.findIndex(({ pattern }) => pattern === cause.pattern) === i)
    .flatMap((cause) => rivalsOfCause(model, cause, found));
}

function rivalsOfCause(model: ClusterModel, cause: Hypothesis, found: ReadonlySet<string>): Rival[] {
  const { confusable = [], causes = [] } = model.input.catalogue.patterns.get(cause.pattern) ?? {};
  const culprits = givenNames(cause.culprits);
  if (culprits.length === 0)
    return confusable
      .slice(0, MOST_EACH)
      .map(({ pattern, tell }) => ({ pattern, culprits, status: 'open', why: UNNAMED, wouldTell: tell }));
  return (
    confusable
      .filter(({ pattern }) => !found.has(pattern))
      .map(({ pattern, tell }) => {
        const refuted = refutationsOf(model, cause, pattern);
        const signals = signalsFor(model, pattern, cause.pattern);
        const lines = statedMeanwhile(model, cause, signals);
        const why =
          refuted.length > 0
            ? refuted
            : [...leftOpen(model, cause, pattern), tellLines(cause, signals, lines)];
        const isInDoubt = refuted.length === 0 && lines.length > 0 && !causes.includes(pattern);
        const rival: Rival =
          refuted.length > 0
            ? { pattern, culprits, status: 'ruled out', why: why.join('; '), wouldTell: tell }
            : { pattern, culprits, status: 'open', why: `not ruled out: ${why.join('; ')}`, wouldTell: tell };
        return { rival, isInDoubt };
      })
      // What some line speaks for that the cause does not explain comes first; the catalogue orders the rest.
      .sort((a, b) => Number(b.isInDoubt) - Number(a.isInDoubt))
      .slice(0, MOST_EACH)
      .map(({ rival }) => rival)
  );
}

/** Signals that speak for a rival and not for the pattern that was found, the weightiest first. */
function signalsFor({ input }: ClusterModel, rival: string, found: string): string[] {
  const { patterns } = input.catalogue;
  const own = new Set(patterns.get(found)?.signals.map(({ signal }) => signal));
  const telling = (patterns.get(rival)?.signals ?? [])
    .filter(({ signal, weight }) => weight >= TELLING && !own.has(signal))
    .sort((a, b) => b.weight - a.weight);
  return [...new Set(telling.map(({ signal }) => signal))];
}

/** Where the lines are that speak for a rival, or what was looked for in vain. */
function tellLines(
  { culprits, pattern }: Hypothesis,
  signals: readonly string[],
  lines: readonly Observation[],
): string {
  const whose = `from or about ${listNames(culprits)} at that time`;
  const [first] = lines;
  if (first !== undefined) {
    const { size } = placesOf(lines);
    const some = size === 1 ? `one line ${whose} (` : `${size} lines ${whose} (first `;
    return `${some}${placeOf(first)}) would also fit it`;
  }
  const sought = signals.slice(0, MOST_SOUGHT).map((signal) => signal.replaceAll('-', ' '));
  return sought.length === 0
    ? `no line ${whose} favors it over ${pattern}`
    : `no line ${whose} indicates it (looked for: ${sought.join(', ')})`;
}
