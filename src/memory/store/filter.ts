/**
 * Translates the filters of a memory search (type, tags, module, time and so on) into an SQL condition. The queries in
 * `memories.ts`, `search-index.ts` and `recall-index.ts` put the condition in their WHERE clause.
 */

import type { TimeRange } from '#formats/logs/times/parse-time';
import type { SearchArguments } from '../arguments.ts';
import type { SqlValue } from './driver.ts';

/**
 * Conditions on memories. An absent field does not filter. `module` is a module's path, its last segments, or a parent
 * folder; `pattern` is a slug, linked or tagged.
 */
export interface MemoryFilter extends Omit<SearchArguments, 'query' | 'alternatives' | 'limit'>, TimeRange {
  nowMs: number;
}

/** The conditions of a filter on `memories m`, joined with AND, with their parameters. */
export function filterClause(filter: MemoryFilter): { sql: string; params: SqlValue[] } {
  const parts: string[] = [];
  const params: SqlValue[] = [];
  const add = (sql: string, ...values: SqlValue[]): void => {
    parts.push(sql);
    params.push(...values);
  };
  if (filter.type) add('m.type IN (SELECT value FROM json_each(?))', JSON.stringify(filter.type));
  if (filter.min_importance !== undefined) add('m.importance >= ?', filter.min_importance);
  for (const tag of filter.tags ?? []) add('EXISTS (SELECT 1 FROM tags WHERE seq = m.seq AND tag = ?)', tag);
  if (filter.module !== undefined) {
    const like = filter.module.replace(/[\\%_]/g, '\\$&');
    add(
      `EXISTS (SELECT 1 FROM links WHERE seq = m.seq AND kind = 'module'
         AND (target = ? OR target LIKE ? ESCAPE '\\' OR target LIKE ? ESCAPE '\\'))`,
      filter.module,
      `%/${like}`,
      `${like}/%`,
    );
  }
  if (filter.pattern !== undefined) {
    add(
      `(EXISTS (SELECT 1 FROM links WHERE seq = m.seq AND kind = 'pattern' AND target = ?)
         OR EXISTS (SELECT 1 FROM tags WHERE seq = m.seq AND tag = ?))`,
      filter.pattern,
      filter.pattern,
    );
  }
  if (filter.sinceMs !== undefined) add('m.created_ms >= ?', filter.sinceMs);
  if (filter.untilMs !== undefined) add('m.created_ms <= ?', filter.untilMs);
  if (filter.include_expired !== true) add('(m.expires_ms IS NULL OR m.expires_ms > ?)', filter.nowMs);
  if (filter.include_superseded !== true) add('m.superseded_by IS NULL');
  return { sql: parts.length > 0 ? parts.join(' AND ') : 'TRUE', params };
}

/** Whether a filter has any condition besides excluding expired and superseded memories. */
export function hasContentFilter(filter: MemoryFilter): boolean {
  const { include_expired, include_superseded, nowMs, ...narrow } = filter;
  return Object.values(narrow).some((value) => value !== undefined);
}
