/**
 * Splits text into words and stems them as SQLite's full-text index does, so that the ranking of memories sees the same
 * words as the index. To *fold* a word is to remove its case and accents.
 */

import { LRUCache } from 'lru-cache';
import { stemmer } from 'stemmer';

/** Articles, prepositions of place and question words. `after` and `before` often matter, so they are kept. */
const STOP = new Set(
  'a an the of in on at by for from to with into about and or as is are was were be been it its this that these those what which who whom whose when where why how do does did'.split(
    ' ',
  ),
);

export const WORD = /[\p{L}\p{N}\p{Co}]+/gu;

/** The words of a text as SQLite's tokenizer `unicode61` splits and folds them: letters and digits, no case, no accents. */
export function tokenize(text: string): string[] {
  return fold(text).match(WORD) ?? [];
}

function fold(text: string): string {
  // The micro sign folds to the letter mu.
  return text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase().replaceAll('\u00b5', '\u03bc');
}

/** SQLite does not stem words outside this range of lengths, measured in bytes. */
const MIN_BYTES = 3;
const MAX_BYTES = 64;

const stems = new LRUCache<string, string>({ max: 50_000, memoMethod: (word) => porterStem(word) });

/**
 * Stems a folded word exactly as the `porter` tokenizer of SQLite's FTS5 does, so that stems match the index. See
 * Porter, "An algorithm for suffix stripping" (1980).
 */
export function stem(word: string): string {
  return stems.memo(word);
}

function porterStem(word: string): string {
  const bytes = Buffer.byteLength(word);
  if (bytes < MIN_BYTES || bytes > MAX_BYTES) return word;
  // The library counts characters, so it would keep the ending of `μs`.
  return word.length < MIN_BYTES && word.endsWith('s') ? word.slice(0, -1) : stemmer(word);
}

/** The stems of the words of a text, in order. */
export function stemAll(text: string): string[] {
  return tokenize(text).map(stem);
}

/** Expects a word that `tokenize` has folded. */
export function isStopWord(word: string): boolean {
  return STOP.has(word);
}

/**
 * The distinct, folded parts of identifiers such as `XMinioServer`, `etcd1` and `ErrCompacted`. The tokenizer
 * already splits `plan-sync` and `plan_sync`.
 */
export function identifierParts(text: string): string[] {
  const parts = new Set<string>();
  for (const word of text.match(WORD) ?? []) {
    const split = word
      .replace(/(\p{Ll})(?=\p{Lu})/gu, '$1 ')
      .replace(/(\p{Lu})(?=\p{Lu}\p{Ll})/gu, '$1 ')
      .replace(/(\p{L})(?=\p{N})/gu, '$1 ')
      .replace(/(\p{N})(?=\p{L})/gu, '$1 ');
    if (split === word) continue;
    for (const part of fold(split).split(' ')) if (part.length > 1) parts.add(part);
  }
  return [...parts];
}
