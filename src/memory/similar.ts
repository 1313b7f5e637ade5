/**
 * Finds stored memories with nearly the same words as a new memory, so that `memory_create` can point out duplicates. A
 * *probe* is a word that is looked up in the full-text index.
 */

import type { NameView } from './answer-schema.ts';
import { indexText } from './content.ts';
import { isStopWord, stem, tokenize } from './search/words.ts';
import type { Store } from './store/open.ts';
import type { NewRecord } from './store/record.ts';
import { findCandidates, rarestWords } from './store/search-index.ts';
import { nameView } from './views.ts';

/** A near-duplicate of a new memory. */
export interface Similar extends NameView {
  /** Jaccard similarity of their words, 0..1. */
  score: number;
}

/** The `PROBES` rarest of a text's `LONGEST_WORDS` longest words are looked up. Long words are seldom common. */
const PROBES = 6;
const LONGEST_WORDS = 12;
/** Limits the total matches of the probes. Memories that share only common words are not near-duplicates. */
const MAX_POSTINGS = 1500;
const CANDIDATES = 6;
const MAX_CHARS = 3000;
/** A near-duplicate shares at least half of all the words of the two memories. */
const MIN_SCORE = 0.5;
const MAX_SIMILAR = 3;

/**
 * Finds near-duplicates of a new memory by Jaccard similarity. Candidates come from its rarest words, so common
 * words add no cost.
 */
export function findSimilar({ db }: Store, record: NewRecord, nowMs: number): Similar[] {
  const recordWords = wordsByStem(indexText(record));
  const longest = [...recordWords.values()].sort((a, b) => b.length - a.length).slice(0, LONGEST_WORDS);
  let postings = 0;
  const probes = rarestWords(db, longest, PROBES).flatMap(({ word, documents }) => {
    postings += documents;
    return postings <= MAX_POSTINGS ? word : [];
  });
  const { candidates } = findCandidates(db, probes, { nowMs }, CANDIDATES);
  return candidates
    .map((found) => ({ ...nameView(found), score: jaccard(recordWords, wordsByStem(found)) }))
    .filter(({ score }) => score >= MIN_SCORE)
    .sort((a, b) => b.score - a.score)
    .slice(0, MAX_SIMILAR);
}

/** Maps each stem to a word that has it. */
function wordsByStem({ title, content }: { title: string; content: string }): Map<string, string> {
  const words = new Map<string, string>();
  for (const word of tokenize(`${title}\n${content.slice(0, MAX_CHARS)}`))
    if (!isStopWord(word)) words.set(stem(word), word);
  return words;
}

function jaccard(a: ReadonlyMap<string, string>, b: ReadonlyMap<string, string>): number {
  let common = 0;
  for (const key of a.keys()) if (b.has(key)) common += 1;
  return Math.round((100 * common) / Math.max(1, a.size + b.size - common)) / 100;
}
