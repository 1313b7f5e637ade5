/**
 * Ranks the full-text matches of a memory search, and picks their snippets. BM25 is the relevance score of SQLite's
 * index. A *phrasing* is the query or one of its alternative wordings, and a *stem* is a word without its ending.
 */

import { sumBy } from '#common/counting';
import { truncateText } from '#common/shorten';
import type { FullTextMatch } from '../store/search-index.ts';
import { type QueryWord, type SearchQuery, synonyms } from './query.ts';
import { isStopWord, stem, stemAll, tokenize, WORD } from './words.ts';

/** Weights of the terms that are added to BM25: query words present, adjacent word pairs, and synonyms. */
const COVERAGE = 1;
const PAIR = 1;
const SYNONYM = 0.7;
/** A match is weak if it covers less than this weighted share of every phrasing. */
const WEAK_SHARE = 0.34;
/**
 * A match is never weak if a phrasing has all the words of one of the memory's symptoms or errors, and those are at
 * least this many.
 */
const MIN_QUOTED_WORDS = 3;

export interface RankedMemory {
  seq: number;
  /** 0..1; 1 if the memory contains all words of one phrasing in order. */
  score: number;
  weak: boolean;
  /** The query words that the memory contains, by descending weight. */
  matched: QueryWord[];
  missing: QueryWord[];
}

/**
 * Reranks full-text matches. BM25 favors short texts that repeat a word, so coverage of the query and adjacency of
 * its words are added. The result is multiplied by `metadataBoost`.
 */
export function rank(
  candidates: readonly FullTextMatch[],
  query: SearchQuery,
  nowMs: number,
): RankedMemory[] {
  const words = [...query.words.values()].sort((a, b) => b.weight - a.weight);
  const weightOf = (stems: readonly string[]): number =>
    sumBy(new Set(stems), (key) => query.words.get(key)?.weight ?? 0);
  const alternatives = new Map(words.map((word) => [word, synonyms(word.stem)]));
  const pairs = new Set(query.phrasings.flatMap(adjacentPairs));
  // The score of a memory that contains a whole phrasing once, in order.
  const ideal = Math.max(1e-9, ...query.phrasings.map(weightOf)) * (1 + COVERAGE + PAIR);
  const ranked = candidates.map((candidate) => {
    const { title, symptoms, content, tags, parts } = candidate;
    const inOrder = stemAll(`${title}\n${symptoms}\n${content}\n${tags}`);
    const present = new Set([...inOrder, ...stemAll(parts)]);
    const matched = words.filter((word) => present.has(word.stem));
    const missing = words.filter((word) => !present.has(word.stem));
    const replaced = missing.filter((word) => alternatives.get(word)?.some((other) => present.has(other)));
    const pairsFound = new Set(adjacentPairs(inOrder).filter((pair) => pairs.has(pair)));
    const evidence =
      candidate.bm25 +
      COVERAGE * sumBy(matched, ({ weight }) => weight) +
      PAIR * sumBy(pairsFound, (pair) => weightOf(pair.split(' ')) / 2) +
      SYNONYM * sumBy(replaced, ({ weight }) => weight);
    const weak = query.phrasings.every(
      (stems) =>
        weightOf(stems.filter((key) => present.has(key))) < WEAK_SHARE * (weightOf(stems) || 1) &&
        !quotesLineOf(symptoms, stems),
    );
    const value = (evidence / ideal) * metadataBoost(candidate, nowMs);
    return {
      seq: candidate.seq,
      value,
      score: Math.min(1, Math.round(value * 100) / 100),
      weak,
      matched,
      missing,
    };
  });
  return ranked.sort((a, b) => b.value - a.value || b.seq - a.seq);
}

/**
 * Whether a phrasing contains one of the lines. A pasted log line has a time and ids that no memory has, and by weight
 * alone those rare words would make the match look weak.
 */
function quotesLineOf(lines: string, phrasing: readonly string[]): boolean {
  return lines
    .split(/\n| \| /)
    .map(significantStems)
    .some((stems) => stems.length >= MIN_QUOTED_WORDS && stems.every((key) => phrasing.includes(key)));
}

export function significantStems(text: string): string[] {
  return tokenize(text)
    .filter((word) => !isStopWord(word))
    .map(stem);
}

function adjacentPairs(stems: readonly string[]): string[] {
  return stems.slice(1).map((second, i) => `${stems[i]} ${second}`);
}

const MONTH_MS = 30 * 86_400_000;
/** Bounds of the metadata boost, so that it only reorders near ties. */
const MIN_BOOST = 0.7;
const MAX_BOOST = 1.3;
/**
 * How strongly each property moves the boost: importance by up to 30% either way, being new by up to 5%, and feedback
 * by up to 15% either way. A refuted memory loses 15%.
 */
const IMPORTANCE = 0.6;
const RECENCY = 0.05;
const EFFECTIVENESS = 0.3;
const REFUTED = 0.85;

/**
 * A factor around 1 from importance, age, feedback and status. Effectiveness is the share of feedback that was
 * positive, with Laplace smoothing so that a single vote has a limited effect.
 */
function metadataBoost(candidate: FullTextMatch, nowMs: number): number {
  const ageMs = Math.max(0, nowMs - candidate.createdMs);
  const effectiveness = (candidate.helped + 1) / (candidate.helped + candidate.misled + 2) - 0.5;
  const factor =
    (1 + IMPORTANCE * (candidate.importance - 0.5)) *
    (1 + RECENCY / (1 + ageMs / MONTH_MS)) *
    (1 + EFFECTIVENESS * effectiveness) *
    (candidate.isRefuted ? REFUTED : 1);
  return Math.min(MAX_BOOST, Math.max(MIN_BOOST, factor));
}

const SNIPPET_CHARS = 180;

/** The one-line excerpt with the greatest weight of query words, or the start of the text if it has none. */
export function bestSnippet(text: string, weights: ReadonlyMap<string, number>): string {
  const flat = text.replace(/\s+/g, ' ').trim();
  if (flat.length <= SNIPPET_CHARS) return flat;
  const hits: { at: number; key: string }[] = [];
  for (const match of flat.matchAll(WORD)) {
    const key = stem(match[0].toLowerCase());
    if (weights.has(key)) hits.push({ at: match.index, key });
  }
  let start = 0;
  let best = 0;
  for (const { at } of hits) {
    // Start 20 characters before the word, for context.
    const from = at < 20 ? 0 : at - 20;
    const present = new Set(
      hits.filter((hit) => hit.at >= from && hit.at < from + SNIPPET_CHARS).map(({ key }) => key),
    );
    const weight = sumBy(present, (key) => weights.get(key) ?? 0);
    if (weight > best) {
      best = weight;
      start = from;
    }
  }
  if (start > 0) start = flat.indexOf(' ', start) + 1;
  return `${start > 0 ? '…' : ''}${truncateText(flat.slice(start), SNIPPET_CHARS)}`;
}
