/**
 * `memory_search`: finds *memories* (stored notes from investigations) by words and filters. SQLite's full-text index
 * gives the candidates, and `rank` reorders them. A *phrasing* is the query or one of its alternatives, and a *weak*
 * hit matches little of every phrasing.
 */

import { maxBy } from '#common/collections';
import { sumBy } from '#common/counting';
import { truncateText } from '#common/shorten';
import { parseTimeRange } from '#formats/logs/times/parse-time';
import type { SearchArguments } from './arguments.ts';
import { readMemory } from './connection.ts';
import { contentWords } from './content.ts';
import { modulePath, readTags } from './fields.ts';
import { loggedLinesOf } from './fingerprint-lines.ts';
import { readQuery, type SearchQuery } from './search/query.ts';
import { bestSnippet, type RankedMemory, rank, significantStems } from './search/rank.ts';
import type { MemoryFilter } from './store/filter.ts';
import { findBySeq } from './store/memories.ts';
import type { Store } from './store/open.ts';
import { isRefuted, type MemoryRecord } from './store/record.ts';
import {
  countHidden,
  countIndexed,
  countMemories,
  documentFrequency,
  findCandidates,
  findNewest,
} from './store/search-index.ts';

/** How many full-text matches are reranked. */
const CANDIDATES = 100;
const MAX_WHY_WORDS = 6;
const MAX_WHY_CHARS = 120;

/** A memory that was found, and why. */
export interface SearchHit {
  memory: MemoryRecord;
  /** 0..1; absent without a query. */
  score?: number;
  weak?: boolean;
  snippet: string;
  why: string;
}

export interface SearchAnswer {
  hits: SearchHit[];
  /** The number of matching memories, before the limit. */
  total: number;
  /** The number of memories in the database. */
  stored: number;
  /** If no memory is visible: the number of shared memories that belong to folders that are not in use. */
  hidden?: number;
  warnings: string[];
}

/**
 * Searches by words and filters, best first. Without words, lists the newest and most important memories. With
 * `quietly`, warnings about the file are kept for the next caller.
 */
export async function searchMemory(
  request: SearchArguments,
  { nowMs = Date.now(), quietly = false } = {},
): Promise<SearchAnswer> {
  const filter = toFilter(request, nowMs);
  const found = await readMemory((store) => search(store, request, filter), quietly);
  return found === undefined
    ? { hits: [], total: 0, stored: 0, warnings: [] }
    : { ...found.value, warnings: found.warnings };
}

function toFilter({ query, alternatives, limit, ...filters }: SearchArguments, nowMs: number): MemoryFilter {
  return {
    ...filters,
    tags: filters.tags && readTags(filters.tags),
    module: filters.module && modulePath(filters.module),
    pattern: filters.pattern?.split('/').at(-1),
    ...parseTimeRange(filters.since, filters.until),
    nowMs,
  };
}

function search(
  store: Store,
  request: SearchArguments,
  filter: MemoryFilter,
): Omit<SearchAnswer, 'warnings'> {
  const { db } = store;
  const { query: text, alternatives = [], limit } = request;
  const { nowMs } = filter;
  const stored = countMemories(db);
  if (stored === 0) return { hits: [], total: 0, stored, hidden: countHidden(db) };
  const phrasings = [text ?? '', ...alternatives].filter((phrasing) => phrasing.trim() !== '');
  if (phrasings.length === 0) {
    const { seqs, total } = findNewest(db, filter, limit);
    return { hits: findBySeq(db, seqs).map(newestHit), total, stored };
  }
  const query = readQuery(phrasings, {
    total: countIndexed(db),
    documents: (stem) => documentFrequency(db, stem),
  });
  const { candidates, total } = findCandidates(db, query.match, filter, Math.max(CANDIDATES, limit));
  const ranked = rank(candidates, query, nowMs).slice(0, limit);
  const seqs = ranked.map(({ seq }) => seq);
  const records = new Map(findBySeq(db, seqs).map((record) => [record.seq, record]));
  const hits = ranked.flatMap((each) => {
    const memory = records.get(each.seq);
    return memory === undefined ? [] : [matchingHit(memory, each, query)];
  });
  return { hits, total, stored };
}

function newestHit(memory: MemoryRecord): SearchHit {
  return {
    memory,
    snippet: bestSnippet(contentWords(memory.content, memory.is_json), new Map()),
    why: 'newest and most important',
  };
}

function matchingHit(
  memory: MemoryRecord,
  { score, weak, matched, missing }: RankedMemory,
  query: SearchQuery,
): SearchHit {
  const weights = new Map([...query.words.values()].map(({ stem, weight }) => [stem, weight]));
  const words = (list: RankedMemory['matched']): string =>
    list
      .slice(0, MAX_WHY_WORDS)
      .map(({ word }) => word)
      .join(', ');
  const without = missing.length > 0 && weak ? `; not matched: ${words(missing)}` : '';
  const found = `${weak ? 'weak match: ' : ''}${matched.length > 0 ? words(matched) : 'partial words'}${without}`;
  return {
    memory,
    score,
    ...(weak && { weak }),
    snippet: bestSnippet(contentWords(memory.content, memory.is_json), weights),
    why: [found, ...remarksOn(memory, weights)].join('; '),
  };
}

/** What the snippet does not show: that the query names something that was ruled out, or an error of the analysis. */
function remarksOn(memory: MemoryRecord, weights: ReadonlyMap<string, number>): string[] {
  const weightOf = (text: string): number =>
    sumBy(new Set(significantStems(text)), (key) => weights.get(key) ?? 0);
  const closest = (label: string, texts: readonly string[]): string[] => {
    const best = maxBy(texts, weightOf);
    return best !== undefined && weightOf(best) > 0
      ? [`${label} "${truncateText(best, MAX_WHY_CHARS)}"`]
      : [];
  };
  return [
    ...(isRefuted(memory) ? ['its own explanation was ruled out'] : []),
    ...closest('it ruled out', memory.ruled_out),
    ...closest('its analysis had', loggedLinesOf(memory.fingerprint)),
  ];
}
