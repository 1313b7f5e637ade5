/**
 * Writes and queries `words`, the FTS5 full-text index of the memories. A query returns candidates by BM25 score and
 * importance, which `memory/search/rank.ts` then reranks. *Hidden* memories are the shared memories that are not
 * visible in the current call (`views.ts`).
 */

import { stem } from '../search/words.ts';
import type { Database } from './database.ts';
import type { SqlValue } from './driver.ts';
import { filterClause, hasContentFilter, type MemoryFilter } from './filter.ts';

/** The indexed columns of a memory. `parts` holds the parts of compound identifiers. */
export interface IndexedText {
  title: string;
  symptoms: string;
  content: string;
  tags: string;
  parts: string;
}

/** A full-text match before reranking. */
export interface FullTextMatch extends IndexedText {
  seq: number;
  id: string;
  shared: boolean;
  /** bm25 with the weights of the columns, higher is better. */
  bm25: number;
  importance: number;
  isRefuted: boolean;
  createdMs: number;
  helped: number;
  misled: number;
}

/** Weights of the columns title, symptoms, content, tags and parts. */
const WEIGHTS = '3.0, 2.0, 1.0, 2.0, 1.0';
/**
 * For each requested candidate, this number of the best BM25 matches are reranked by importance: 150 for 50 candidates.
 */
const POOL_FACTOR = 3;
/** Ranking reads only this number of characters from the start of the content. */
const RANKED_CHARS = 3000;

export function indexMemory(db: Database, seq: number, text: IndexedText): void {
  const sql = `INSERT OR REPLACE INTO words (rowid, title, symptoms, content, tags, parts)
    VALUES (@seq, @title, @symptoms, @content, @tags, @parts)`;
  db.run(sql, { ...text, seq });
}

/** The number of memories that contain a stem in any column. */
export function documentFrequency(db: Database, term: string): number {
  return Number(db.value('SELECT doc FROM vocabulary WHERE term = ?', term) ?? 0);
}

/**
 * Up to `limit` of the given words that occur in the index, rarest first, each with the number of memories that have
 * it.
 */
export function rarestWords(
  db: Database,
  words: Iterable<string>,
  limit: number,
): { word: string; documents: number }[] {
  return [...words]
    .map((word) => ({ word, documents: documentFrequency(db, stem(word)) }))
    .filter(({ documents }) => documents > 0)
    .sort((a, b) => a.documents - b.documents)
    .slice(0, limit);
}

/** The number of all memories, hidden ones included, as in `documentFrequency`. */
export function countIndexed(db: Database): number {
  return Number(db.value('SELECT count(*) FROM main.memories'));
}

/** The number of shared memories that are not visible in this call. */
export function countHidden(db: Database): number {
  return Number(db.value('SELECT count(*) FROM hidden'));
}

export function countMemories(db: Database): number {
  return countIndexed(db) - countHidden(db);
}

/**
 * Finds the memories that contain any of `words` and pass the filter, and counts them. Importance breaks near ties.
 * Words are quoted so that none is parsed as an FTS5 operator.
 */
export function findCandidates(
  db: Database,
  words: readonly string[],
  filter: MemoryFilter,
  limit: number,
): { candidates: FullTextMatch[]; total: number } {
  if (words.length === 0) return { candidates: [], total: 0 };
  const match = words.map((word) => `"${word.replaceAll('"', '""')}"`).join(' OR ');
  const { from, params } = matchClause(filter);
  const pool = limit * POOL_FACTOR;
  const found = db.arrays(
    `SELECT words.rowid, -bm25(words, ${WEIGHTS}) AS score ${from} ORDER BY score DESC LIMIT ?`,
    match,
    ...params,
    pool,
  );
  const total =
    found.length < pool ? found.length : Number(db.value(`SELECT count(*) ${from}`, match, ...params));
  return { candidates: loadCandidates(db, found, limit), total };
}

/**
 * The FROM and WHERE clauses of a search. If only hidden, expired and superseded memories are filtered out, those rows
 * are excluded by a subquery: joining every match to `memories` would double the cost of ranking.
 */
function matchClause(filter: MemoryFilter): { from: string; params: SqlValue[] } {
  const { sql, params } = filterClause(filter);
  if (hasContentFilter(filter))
    return {
      from: `FROM words JOIN memories m ON m.seq = words.rowid WHERE words MATCH ? AND ${sql}`,
      params,
    };
  const excluded = [
    'SELECT seq FROM hidden',
    ...(filter.include_superseded ? [] : ['SELECT seq FROM memories WHERE superseded_by IS NOT NULL']),
    ...(filter.include_expired ? [] : ['SELECT seq FROM memories WHERE expires_ms <= ?']),
  ];
  const without = ` AND words.rowid NOT IN (${excluded.join(' UNION ALL ')})`;
  return { from: `FROM words WHERE words MATCH ?${without}`, params };
}

/**
 * Loads the best matches with the text and metadata that ranking needs. The BM25 score is multiplied by 0.7 at
 * importance 0, and by 1.3 at importance 1. The text comes from FTS5's content table, in which `c0` is the title.
 */
function loadCandidates(db: Database, found: readonly unknown[], limit: number): FullTextMatch[] {
  const rows = db.arrays(
    `WITH best AS MATERIALIZED (
       SELECT m.seq, wanted.value ->> 1 AS score, m.importance, m.status, m.created_ms, m.helped, m.misled, m.id, m.shared
       FROM json_each(?) AS wanted JOIN memories m ON m.seq = wanted.value ->> 0
       ORDER BY score * (0.7 + 0.6 * m.importance) DESC LIMIT ?)
     SELECT best.*, w.c0, w.c1, substr(w.c2, 1, ${RANKED_CHARS}), w.c3, w.c4
     FROM best JOIN words_content w ON w.id = best.seq`,
    JSON.stringify(found),
    limit,
  );
  return rows.map((row) => ({
    seq: Number(row[0]),
    bm25: Number(row[1]),
    importance: Number(row[2]),
    isRefuted: row[3] === 'refuted',
    createdMs: Number(row[4]),
    helped: Number(row[5]),
    misled: Number(row[6]),
    id: String(row[7]),
    shared: row[8] === 1,
    title: String(row[9]),
    symptoms: String(row[10]),
    content: String(row[11]),
    tags: String(row[12]),
    parts: String(row[13]),
  }));
}

/**
 * Lists memories for a search without a query, and counts them. The order is by importance plus recency, which is 1 for
 * a new memory and 0.5 after 30 days.
 */
export function findNewest(
  db: Database,
  filter: MemoryFilter,
  limit: number,
): { seqs: number[]; total: number } {
  const { sql, params } = filterClause(filter);
  const rows = db.arrays(
    `SELECT m.seq, count(*) OVER () FROM memories m WHERE ${sql}
     ORDER BY m.importance + 1.0 / (1.0 + max(0, ? - m.created_ms) / 2592000000.0) DESC, m.seq DESC LIMIT ?`,
    ...params,
    filter.nowMs,
    limit,
  );
  return { seqs: rows.map((row) => Number(row[0])), total: Number(rows[0]?.[1] ?? 0) };
}
