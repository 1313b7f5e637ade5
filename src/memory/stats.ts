/**
 * `memory_stats`: counts the *memories* (stored notes from investigations) by type, tag, pattern, module and month. A
 * *session* is a memory of the type `episodic`, which records one investigation.
 */

import { statSync } from 'node:fs';
import { z } from 'zod';
import { loadCatalog } from '#catalog/patterns/load-catalog';
import { iso } from '#common/iso';
import { quantileOfSorted } from '#common/statistics/quantile';
import type { StatsAnswer } from './answer-schema.ts';
import { readMemory } from './connection.ts';
import type { Database } from './store/database.ts';
import type { Store } from './store/open.ts';
import { memoryRow } from './store/record.ts';
import { nameView } from './views.ts';

/** The creation times that statistics cover, in epoch milliseconds. Queries take it as their parameters. */
type CreationRange = Record<'sinceMs' | 'untilMs', number>;
const IN_RANGE = 'm.created_ms BETWEEN @sinceMs AND @untilMs';

const MAX_GROUPS = 15;
const MAX_MONTHS = 12;
const MAX_MEMORIES = 5;
/** A pattern counts as recurring from this many sessions on. */
const RECURRING_SESSIONS = 2;

/** Statistics of the memories created in a time range, or a hint if there is no database. Lists hold their top entries. */
export async function memoryStats(range: CreationRange, nowMs = Date.now()): Promise<StatsAnswer> {
  const found = await readMemory((store) => computeStats(store, range, nowMs));
  if (found === undefined) return { total: 0, hint: 'There is no memory yet. Store one with memory_create.' };
  return { ...found.value, ...(found.warnings.length > 0 && { warnings: found.warnings }) };
}

function computeStats(
  { db, path, journalMode, readOnly }: Store,
  range: CreationRange,
  nowMs: number,
): StatsAnswer {
  const count = (condition: string): number =>
    Number(
      db.value(`SELECT count(*) FROM memories m WHERE ${condition} AND ${IN_RANGE}`, { ...range, nowMs }),
    );
  const expired = count('m.expires_ms <= @nowMs');
  const superseded = count('m.superseded_by IS NOT NULL');
  const rated = (feedback: 'helped' | 'misled') =>
    listMemories(db, range, `${feedback} > 0 ORDER BY ${feedback} DESC, seq DESC`).map((row) => ({
      ...nameView(row),
      helped: row.helped,
      misled: row.misled,
    }));
  const unresolved = listMemories(
    db,
    range,
    `outcome = 'unresolved' AND superseded_by IS NULL ORDER BY seq DESC`,
  );
  return {
    total: count('TRUE'),
    ...(expired > 0 && { expired }),
    ...(superseded > 0 && { superseded }),
    by_type: countBy(db, range, 'type'),
    by_status: countBy(db, range, 'status'),
    by_outcome: countBy(db, range, 'outcome'),
    by_system: countBy(db, range, 'system'),
    by_tag: countBy(db, range, 'tag'),
    by_pattern: groupByLink(db, range, 'pattern').map(({ name, ...group }) => ({
      pattern: name,
      ...group,
      ...(group.sessions >= RECURRING_SESSIONS && { recurring: true }),
    })),
    by_module: groupByLink(db, range, 'module').map(({ name, ...group }) => ({ module: name, ...group })),
    by_month: groupByMonth(db, range),
    ...timeToResolution(db, range),
    helped: rated('helped'),
    misled: rated('misled'),
    unresolved: unresolved.map((row) => ({ ...nameView(row), created_at: iso(row.created_ms) })),
    store: {
      path,
      bytes: statSync(path).size,
      journal_mode: journalMode,
      ...(readOnly !== undefined && { read_only: readOnly }),
    },
  };
}

/** The number of memories for each of a column's most frequent values. */
function countBy(db: Database, range: CreationRange, column: string): Record<string, number> {
  const sql = `SELECT ${column}, count(*) FROM memories m ${column === 'tag' ? 'JOIN tags USING (seq)' : ''}
    WHERE ${column} IS NOT NULL AND ${IN_RANGE} GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT ${MAX_GROUPS}`;
  return Object.fromEntries(db.arrays(sql, range));
}

const GROUP_COLUMNS = `count(*) AS memories, count(*) FILTER (WHERE m.type = 'episodic') AS sessions,
  count(*) FILTER (WHERE m.outcome = 'unresolved') AS unresolved, date(max(m.created_ms) / 1000, 'unixepoch') AS last`;
const groupRow = z
  .object({
    name: z.string(),
    memories: z.number(),
    sessions: z.number(),
    unresolved: z.number(),
    last: z.string(),
  })
  .transform(({ unresolved, ...group }) => ({ ...group, ...(unresolved > 0 && { unresolved }) }));

/** Groups memories by linked pattern or module, most sessions first. A tag that names a pattern counts as a link. */
function groupByLink(
  db: Database,
  range: CreationRange,
  kind: 'pattern' | 'module',
): z.infer<typeof groupRow>[] {
  const slugs = kind === 'pattern' ? [...loadCatalog().patterns.keys()] : [];
  const sql = `SELECT name, ${GROUP_COLUMNS}
    FROM (SELECT seq, target AS name FROM links WHERE kind = @kind
          UNION SELECT seq, tag FROM tags WHERE tag IN (SELECT value FROM json_each(@slugs)))
    JOIN memories m USING (seq) WHERE ${IN_RANGE} GROUP BY 1 ORDER BY 3 DESC, 2 DESC, 1 LIMIT ${MAX_GROUPS}`;
  return db.rows(groupRow, sql, { ...range, kind, slugs: JSON.stringify(slugs) });
}

const feedbackRow = z.object({ month: z.string(), helped: z.number(), misled: z.number() });

/** The months (UTC) in which memories were created or got feedback, newest first. */
function groupByMonth(db: Database, range: CreationRange): StatsAnswer['by_month'] {
  const created = `SELECT strftime('%Y-%m', m.created_ms / 1000, 'unixepoch') AS name, ${GROUP_COLUMNS}
    FROM memories m WHERE ${IN_RANGE} GROUP BY 1 ORDER BY 1 DESC LIMIT ${MAX_MONTHS}`;
  const rated = `SELECT strftime('%Y-%m', at_ms / 1000, 'unixepoch') AS month,
      sum(action = 'helped') AS helped, sum(action = 'misled') AS misled
    FROM history WHERE action IN ('helped', 'misled') AND at_ms BETWEEN @sinceMs AND @untilMs
      AND EXISTS (SELECT 1 FROM memories WHERE id = memory_id)
    GROUP BY 1 ORDER BY 1 DESC LIMIT ${MAX_MONTHS}`;
  const months = new Map<string, { month: string }>();
  for (const { name, last, ...group } of db.rows(groupRow, created, range))
    months.set(name, { month: name, ...group });
  for (const row of db.rows(feedbackRow, rated, range))
    months.set(row.month, { ...months.get(row.month), ...row });
  return [...months.values()].sort((a, b) => b.month.localeCompare(a.month));
}

function timeToResolution(db: Database, range: CreationRange): Pick<StatsAnswer, 'time_to_resolution'> {
  const sql = `SELECT ended_ms - coalesce(started_ms, created_ms) FROM memories m
    WHERE ended_ms IS NOT NULL AND outcome IN ('resolved', 'mitigated') AND ${IN_RANGE} ORDER BY 1`;
  const times = db.column(sql, range).map(Number);
  if (times.length === 0) return {};
  const [median_ms, p90_ms] = [quantileOfSorted(times, 0.5), quantileOfSorted(times, 0.9)];
  return { time_to_resolution: { sessions: times.length, median_ms, p90_ms } };
}

const listedRow = memoryRow.pick({
  id: true,
  title: true,
  created_ms: true,
  helped: true,
  misled: true,
  shared: true,
});

/** The first memories that meet an SQL condition. The condition ends with an `ORDER BY` clause. */
function listMemories(db: Database, range: CreationRange, condition: string): z.infer<typeof listedRow>[] {
  return db.rows(
    listedRow,
    `SELECT * FROM memories m WHERE ${IN_RANGE} AND ${condition} LIMIT ${MAX_MEMORIES}`,
    range,
  );
}
