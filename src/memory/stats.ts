import { statSync } from 'node:fs';
import { loadCatalog } from '../catalog/patterns/load-catalog.ts';
import type { RowOf } from '../common/answer-fields.ts';
import { iso } from '../common/iso.ts';
import { quantileOfSorted } from '../common/statistics/quantile.ts';
import type { StatsAnswer } from './answer-schema.ts';
import { readMemory } from './connection.ts';
import type { Store } from './store/open.ts';
import {
  type BriefRow,
  type CountRow,
  countBy,
  countTags,
  countTotals,
  feedbackByMonth,
  type GroupRow,
  groupByLink,
  groupByMonth,
  mostUsed,
  resolutionTimes,
  type Span,
  unresolved,
} from './store/stats.ts';
import { nameView } from './views.ts';

const MAX_GROUPS = 15;
const MAX_MONTHS = 12;
const MAX_MEMORIES = 5;

type GroupView = Omit<RowOf<StatsAnswer['by_module']>, 'module'>;
type MonthView = RowOf<StatsAnswer['by_month']>;

/** A pattern counts as recurring from this many sessions on. */
const RECURRING_SESSIONS = 2;

/** Statistics of the memories created in a time range, or a hint if there is no database. Lists hold their top entries. */
export async function memoryStats(span: Span, nowMs = Date.now()): Promise<StatsAnswer> {
  const found = await readMemory((store) => computeStats(store, span, nowMs));
  if (found === undefined) return { total: 0, hint: 'There is no memory yet. Store one with memory_create.' };
  return { ...found.value, ...(found.warnings.length > 0 && { warnings: found.warnings }) };
}

function computeStats(store: Store, span: Span, nowMs: number): StatsAnswer {
  const { db, path, journalMode, readOnly } = store;
  const { total, expired, superseded } = countTotals(db, span, nowMs);
  const times = resolutionTimes(db, span);
  const slugs = [...loadCatalog().patterns.keys()];
  return {
    total,
    ...(expired > 0 && { expired }),
    ...(superseded > 0 && { superseded }),
    by_type: countsByName(countBy(db, 'type', span)),
    by_status: countsByName(countBy(db, 'status', span)),
    by_outcome: countsByName(countBy(db, 'outcome', span)),
    by_system: countsByName(countBy(db, 'system', span).slice(0, MAX_GROUPS)),
    by_tag: countsByName(countTags(db, span, MAX_GROUPS)),
    by_pattern: groupByLink(db, 'pattern', span, MAX_GROUPS, slugs).map((row) => ({
      pattern: row.name,
      ...groupView(row),
      ...(row.sessions >= RECURRING_SESSIONS && { recurring: true }),
    })),
    by_module: groupByLink(db, 'module', span, MAX_GROUPS).map((row) => ({
      module: row.name,
      ...groupView(row),
    })),
    by_month: monthViews(store, span),
    ...(times.length > 0 && {
      time_to_resolution: {
        sessions: times.length,
        median_ms: quantileOfSorted(times, 0.5),
        p90_ms: quantileOfSorted(times, 0.9),
      },
    }),
    helped: mostUsed(db, 'helped', span, MAX_MEMORIES).map(feedbackView),
    misled: mostUsed(db, 'misled', span, MAX_MEMORIES).map(feedbackView),
    unresolved: unresolved(db, span, MAX_MEMORIES).map((row) => ({
      ...nameView(row),
      created_at: iso(row.created_ms),
    })),
    store: {
      path,
      bytes: statSync(path).size,
      journal_mode: journalMode,
      ...(readOnly !== undefined && { read_only: readOnly }),
    },
  };
}

/** The months in which memories were created or got feedback, newest first. */
function monthViews({ db }: Store, span: Span): MonthView[] {
  const months = new Map<string, MonthView>();
  for (const row of groupByMonth(db, span, MAX_MONTHS)) {
    const { last: _last, ...group } = groupView(row);
    months.set(row.name, { month: row.name, ...group });
  }
  for (const { name, action, count } of feedbackByMonth(db, span, MAX_MONTHS)) {
    const { helped = 0, misled = 0, ...known } = months.get(name) ?? { month: name };
    months.set(name, { ...known, helped, misled, [action]: count });
  }
  return [...months.values()].sort((a, b) => b.month.localeCompare(a.month));
}

function countsByName(rows: readonly CountRow[]): Record<string, number> {
  return Object.fromEntries(rows.map(({ name, count }) => [name, count]));
}

function groupView({ memories, sessions, unresolved, last_ms }: GroupRow): GroupView {
  return { memories, sessions, ...(unresolved > 0 && { unresolved }), last: iso(last_ms).slice(0, 10) };
}

function feedbackView(row: BriefRow): RowOf<StatsAnswer['helped']> {
  return { ...nameView(row), helped: row.helped, misled: row.misled };
}
