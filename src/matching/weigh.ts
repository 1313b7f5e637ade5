import type { Catalogue } from '../patterns/catalogue.ts';
import type { Evidence } from './evidence.ts';

/** A pattern with what speaks for it. */
export interface Weighed {
  pattern: string;
  /** 0..1, never more than that of the one before. */
  score: number;
  /** Strongest first. */
  evidence: Evidence[];
}

/** How much each pattern gains from an explicit consequence of its own. */
const CAUSE_SHARE = 0.15;
/** Units of information by which a pattern must lead to be as likely as not. */
const EVEN_LEAD = 6;
/** A pattern leads by what it has more than the one of this rank: nearly always one that does not hold. */
const TYPICAL_RANK = 10;
/** Units of information less than the first one has that halve the score. */
const HALVING_GAP = 5;
/**
 * What says that something failed at all, in nats: for a unit of information that speaks for patterns, for an
 * ordinary matter, by which the words fit an ordinary matter better; and for an account that only asks. Logistic
 * regression on labelled reports.
 */
const FAILURE = { evidence: 0.66, ordinary: -1, ordinaryFit: -0.25, asked: -3, without: -0.8 };

/** The highest score of a pattern without specific evidence: just short of a clear match. */
const UNSPECIFIC_SCORE = 0.55;
/**
 * Evidence is specific if it is worth this many units of information, and this share of the best supported pattern's.
 * Below that share, the first pattern was right in only 9 of 15 labelled reports.
 */
const SPECIFIC = { units: 2, share: 0.75 };

/**
 * Adds up what speaks for each pattern. A pattern with evidence of its own is lifted by a consequence that is met
 * too (the full disk above the crash). The score is how likely it is that something failed and that it was this.
 * Similar wording can rank a pattern first, but only recognized symptoms, signals or findings make it a clear match.
 * @param fits see `WordFit.fit`; a pattern that has neither a fit nor evidence is left out
 * @param asked share of an account's sentences that ask for something rather than tell what happened
 */
export function weigh(
  catalogue: Catalogue,
  evidence: readonly Evidence[],
  fits: ReadonlyMap<string, number>,
  asked = 0,
): Weighed[] {
  const byPattern = new Map<string, Evidence[]>();
  const sums = new Map<string, number>();
  for (const each of evidence) {
    const own = byPattern.get(each.pattern);
    if (own === undefined) byPattern.set(each.pattern, [each]);
    else own.push(each);
    sums.set(each.pattern, (sums.get(each.pattern) ?? 0) + each.weight);
  }
  const totals: [pattern: string, total: number][] = [];
  for (const [id, entry] of catalogue.patterns) {
    const own = sums.get(id) ?? 0;
    const fit = fits.get(id);
    if (own === 0 && fit === undefined) continue;
    let consequence = 0;
    for (const effect of entry.causes) consequence = Math.max(consequence, sums.get(effect) ?? 0);
    totals.push([id, own + CAUSE_SHARE * Math.min(own, consequence) + (fit ?? 0)]);
  }
  totals.sort(([a, most], [b, least]) => least - most || (a < b ? -1 : 1));
  const first = totals[0]?.[1] ?? 0;
  const typical = totals[TYPICAL_RANK - 1]?.[1] ?? 0;
  const most = mostOf(catalogue.patterns.keys(), sums);
  const doubt = doubtOf(catalogue, sums, fits) - FAILURE.asked * asked;
  let last = 1;
  return totals.map(([pattern, total]) => {
    const failed = logistic((FAILURE.evidence * (most + (sums.get(pattern) ?? 0))) / 2 - doubt);
    const led = 1 - 0.5 ** (Math.max(0, total - typical) / EVEN_LEAD);
    const isSpecific = (sums.get(pattern) ?? 0) >= Math.max(SPECIFIC.units, SPECIFIC.share * most);
    const score = failed * led * 0.5 ** ((first - total) / HALVING_GAP);
    last = Math.min(last, score, isSpecific ? 1 : UNSPECIFIC_SCORE);
    const sorted = (byPattern.get(pattern) ?? []).sort((a, b) => b.weight - a.weight);
    return { pattern, score: last, evidence: sorted };
  });
}

/** What speaks for an ordinary matter, in nats. */
function doubtOf(
  { patterns, ordinary }: Catalogue,
  sums: ReadonlyMap<string, number>,
  fits: ReadonlyMap<string, number>,
): number {
  const matters = ordinary.map(({ id }) => id);
  const lead = mostOf(matters, fits) - mostOf(patterns.keys(), fits);
  return -(FAILURE.without + FAILURE.ordinary * mostOf(matters, sums) + FAILURE.ordinaryFit * lead);
}

/** The largest value of some subjects; 0 where none has one. */
function mostOf(ids: Iterable<string>, values: ReadonlyMap<string, number>): number {
  let most: number | undefined;
  for (const id of ids) {
    const value = values.get(id);
    if (value !== undefined && (most === undefined || value > most)) most = value;
  }
  return most ?? 0;
}

function logistic(nats: number): number {
  return 1 / (1 + Math.exp(-nats));
}
