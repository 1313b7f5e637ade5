import { z } from 'zod';
import type { Database } from './database.ts';

/** The range of creation times that statistics cover, in epoch milliseconds. */
export interface Span {
  sinceMs: number;
  untilMs: number;
}

const countRow = z.object({ name: z.string(), count: z.number() });
export type CountRow = z.infer<typeof countRow>;

const WITHIN = 'm.created_ms BETWEEN @sinceMs AND @untilMs';

/** Counts memories by the value of a column, most frequent first. */
export function countBy(
  db: Database,
  column: 'type' | 'status' | 'outcome' | 'system',
  span: Span,
): CountRow[] {
  const sql = `SELECT m.${column} AS name, count(*) AS count FROM memories m
     WHERE m.${column} IS NOT NULL AND ${WITHIN} GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT 1000`;
  return db.rows(countRow, sql, { ...span });
}

/** The most frequent tags. */
export function countTags(db: Database, span: Span, limit: number): CountRow[] {
  const sql = `SELECT t.tag AS name, count(*) AS count FROM tags t JOIN memories m ON m.seq = t.seq
     WHERE ${WITHIN} GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT @limit`;
  return db.rows(countRow, sql, { ...span, limit });
}

const groupRow = z.object({
  name: z.string(),
  memories: z.number(),
  sessions: z.number(),
  unresolved: z.number(),
  last_ms: z.number(),
});
/** The memories of one pattern, module or month. */
export type GroupRow = z.infer<typeof groupRow>;

const GROUP_COLUMNS = `count(*) AS memories, count(*) FILTER (WHERE m.type = 'episodic') AS sessions,
  count(*) FILTER (WHERE m.outcome = 'unresolved') AS unresolved, max(m.created_ms) AS last_ms`;

/** Groups memories by linked pattern or module, most sessions first. A tag that names a pattern counts as a link. */
export function groupByLink(
  db: Database,
  kind: 'pattern' | 'module',
  span: Span,
  limit: number,
  patternSlugs: readonly string[] = [],
): GroupRow[] {
  const sql = `SELECT l.name AS name, ${GROUP_COLUMNS}
     FROM (SELECT seq, target AS name FROM links WHERE kind = @kind
           UNION SELECT seq, tag FROM tags WHERE tag IN (SELECT value FROM json_each(@slugs))) l
     JOIN memories m ON m.seq = l.seq WHERE ${WITHIN}
     GROUP BY 1 ORDER BY 3 DESC, 2 DESC, 1 LIMIT @limit`;
  return db.rows(groupRow, sql, { ...span, kind, limit, slugs: JSON.stringify(patternSlugs) });
}

/** Memories by the month of their creation (UTC), newest first. */
export function groupByMonth(db: Database, span: Span, limit: number): GroupRow[] {
  const sql = `SELECT strftime('%Y-%m', m.created_ms / 1000, 'unixepoch') AS name, ${GROUP_COLUMNS}
     FROM memories m WHERE ${WITHIN} GROUP BY 1 ORDER BY 1 DESC LIMIT @limit`;
  return db.rows(groupRow, sql, { ...span, limit });
}

/** How often memories helped and misled in each month (UTC), newest first. */
export function feedbackByMonth(db: Database, span: Span, limit: number): (CountRow & { action: string })[] {
  const row = countRow.extend({ action: z.string() });
  const sql = `SELECT strftime('%Y-%m', at_ms / 1000, 'unixepoch') AS name, action, count(*) AS count FROM history
     WHERE action IN ('helped', 'misled') AND at_ms BETWEEN @sinceMs AND @untilMs
       AND EXISTS (SELECT 1 FROM memories WHERE id = memory_id)
     GROUP BY 1, 2 ORDER BY 1 DESC LIMIT @limit`;
  return db.rows(row, sql, { ...span, limit: limit * 2 });
}

/** Each session's time to resolution in milliseconds, ascending. */
export function resolutionTimes(db: Database, span: Span): number[] {
  return db
    .column(
      `SELECT m.ended_ms - coalesce(m.started_ms, m.created_ms) AS took FROM memories m
     WHERE m.ended_ms IS NOT NULL AND m.outcome IN ('resolved', 'mitigated') AND ${WITHIN} ORDER BY 1`,
      { ...span },
    )
    .map(Number);
}

const brief = z.object({
  id: z.string(),
  title: z.string(),
  created_ms: z.number(),
  helped: z.number(),
  misled: z.number(),
  shared: z.number(),
});
export type BriefRow = z.infer<typeof brief>;

const BRIEF = 'SELECT m.id, m.title, m.created_ms, m.helped, m.misled, m.shared FROM memories m WHERE';

/** The memories that helped or misled most. */
export function mostUsed(db: Database, verdict: 'helped' | 'misled', span: Span, limit: number): BriefRow[] {
  const sql = `${BRIEF} m.${verdict} > 0 AND ${WITHIN} ORDER BY m.${verdict} DESC, m.seq DESC LIMIT @limit`;
  return db.rows(brief, sql, { ...span, limit });
}

/** Unresolved memories that are not superseded, newest first. */
export function unresolved(db: Database, span: Span, limit: number): BriefRow[] {
  const sql = `${BRIEF} m.outcome = 'unresolved' AND m.superseded_by IS NULL AND ${WITHIN} ORDER BY m.seq DESC LIMIT @limit`;
  return db.rows(brief, sql, { ...span, limit });
}

const totals = z.object({ total: z.number(), expired: z.number(), superseded: z.number() });

/** Counts all memories, and the expired and superseded ones that search excludes. */
export function countTotals(db: Database, span: Span, nowMs: number): z.infer<typeof totals> {
  return totals.parse(
    db.all(
      `SELECT count(*) AS total, count(*) FILTER (WHERE m.expires_ms <= @nowMs) AS expired,
         count(*) FILTER (WHERE m.superseded_by IS NOT NULL) AS superseded
       FROM memories m WHERE ${WITHIN}`,
      { ...span, nowMs },
    )[0],
  );
}
