import { sum, sumBy } from '../../common/counting.ts';
import { truncateText } from '../../common/shorten.ts';
import type { Candidate } from '../store/search-index.ts';
import { type QueryWord, type SearchQuery, synonyms } from './query.ts';
import { stem, stemAll, WORD } from './words.ts';

/** Weights of the terms that are added to BM25: query words present, adjacent word pairs, and synonyms. */
const COVERAGE = 1;
const PAIR = 1;
const SYNONYM = 0.7;
/** A match is weak if it covers less than this weighted share of every phrasing. */
const WEAK_SHARE = 0.34;

export interface Ranked {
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
 * its words are added. The result is multiplied by `boost`.
 */
export function rank(
  candidates: readonly Candidate[],
  query: SearchQuery,
  boost: (candidate: Candidate) => number,
): Ranked[] {
  const pairs = queryPairs(query);
  const best = Math.max(1e-9, ...query.phrasings.map((stems) => idealScore(stems, query)));
  const ranked = candidates.map((candidate) => {
    const present = findTerms(candidate, pairs);
    const matched: QueryWord[] = [];
    const missing: QueryWord[] = [];
    for (const word of query.words.values()) (present.stems.has(word.stem) ? matched : missing).push(word);
    const evidence =
      candidate.bm25 +
      COVERAGE * totalWeight(matched) +
      PAIR * pairWeight(present.pairs, pairs) +
      SYNONYM * synonymWeight(missing, present.stems);
    const share = Math.max(...query.phrasings.map((stems) => coverage(stems, query, present.stems)));
    const value = (evidence / best) * boost(candidate);
    return {
      seq: candidate.seq,
      value,
      score: Math.min(1, Math.round(value * 100) / 100),
      weak: share < WEAK_SHARE,
      matched: matched.sort((a, b) => b.weight - a.weight),
      missing: missing.sort((a, b) => b.weight - a.weight),
    };
  });
  return ranked.sort((a, b) => b.value - a.value || b.seq - a.seq);
}

interface FoundTerms {
  stems: ReadonlySet<string>;
  pairs: ReadonlySet<string>;
}

function findTerms(candidate: Candidate, pairs: ReadonlyMap<string, number>): FoundTerms {
  const { title, symptoms, content, tags, parts } = candidate;
  const inOrder = stemAll(`${title}\n${symptoms}\n${content}\n${tags}`);
  const found = new Set<string>();
  for (let i = 1; i < inOrder.length; i += 1) {
    const pair = `${inOrder[i - 1]} ${inOrder[i]}`;
    if (pairs.has(pair)) found.add(pair);
  }
  return { stems: new Set([...inOrder, ...stemAll(parts)]), pairs: found };
}

/** The adjacent word pairs of the phrasings, each with the mean weight of its words. */
function queryPairs({ phrasings, words }: SearchQuery): Map<string, number> {
  const pairs = new Map<string, number>();
  for (const stems of phrasings) {
    for (let i = 1; i < stems.length; i += 1) {
      const [a = '', b = ''] = [stems[i - 1], stems[i]];
      pairs.set(`${a} ${b}`, ((words.get(a)?.weight ?? 0) + (words.get(b)?.weight ?? 0)) / 2);
    }
  }
  return pairs;
}

function pairWeight(found: ReadonlySet<string>, pairs: ReadonlyMap<string, number>): number {
  let weight = 0;
  for (const pair of found) weight += pairs.get(pair) ?? 0;
  return weight;
}

function synonymWeight(missing: readonly QueryWord[], stems: ReadonlySet<string>): number {
  let weight = 0;
  for (const word of missing) {
    for (const other of synonyms(word.stem)) {
      if (!stems.has(other)) continue;
      weight += word.weight;
      break;
    }
  }
  return weight;
}

/** The score of a memory that contains the whole phrasing once, in order. */
function idealScore(stems: readonly string[], { words }: SearchQuery): number {
  const weights = [...new Set(stems)].map((key) => words.get(key)?.weight ?? 0);
  const all = sum(weights);
  return all * (1 + COVERAGE + PAIR);
}

function coverage(stems: readonly string[], { words }: SearchQuery, present: ReadonlySet<string>): number {
  let all = 0;
  let found = 0;
  for (const key of new Set(stems)) {
    const weight = words.get(key)?.weight ?? 0;
    all += weight;
    if (present.has(key)) found += weight;
  }
  return all === 0 ? 0 : found / all;
}

function totalWeight(words: readonly QueryWord[]): number {
  return sumBy(words, ({ weight }) => weight);
}

const MONTH_MS = 30 * 86_400_000;
/** Bounds of the metadata boost, so that it only reorders near ties. */
const MIN_BOOST = 0.7;
const MAX_BOOST = 1.3;
const IMPORTANCE = 0.6;
const RECENCY = 0.05;
const EFFECTIVENESS = 0.3;
const REFUTED = 0.85;

/**
 * A factor around 1 from importance, age, feedback and status. Effectiveness is the share of feedback that was
 * positive, with Laplace smoothing so that a single vote has a limited effect.
 */
export function metadataBoost(candidate: Candidate, nowMs: number): number {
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
    const from = at < 20 ? 0 : at - 20;
    const present = new Set(
      hits.filter((hit) => hit.at >= from && hit.at < from + SNIPPET_CHARS).map(({ key }) => key),
    );
    let weight = 0;
    for (const key of present) weight += weights.get(key) ?? 0;
    if (weight > best) {
      best = weight;
      start = from;
    }
  }
  if (start > 0) start = flat.indexOf(' ', start) + 1;
  return `${start > 0 ? '…' : ''}${truncateText(flat.slice(start), SNIPPET_CHARS)}`;
}
