import { statSync } from 'node:fs';
import { loadCatalog } from '../catalog/patterns/load-catalog.ts';
import { quantileOfSorted } from '../common/statistics/quantile.ts';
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
import { iso, type NameView, nameView } from './views.ts';

const MAX_GROUPS = 15;
const MAX_MONTHS = 12;
const MAX_MEMORIES = 5;

/** Statistics of the stored memories. Lists hold only their top entries. */
export interface MemoryStats {
  total: number;
  expired: number;
  superseded: number;
  byType: CountRow[];
  byStatus: CountRow[];
  byOutcome: CountRow[];
  bySystem: CountRow[];
  byTag: CountRow[];
  byPattern: GroupRow[];
  byModule: GroupRow[];
  byMonth: GroupRow[];
  feedbackByMonth: { month: string; helped: number; misled: number }[];
  /** Time from the start of a session to its resolution. */
  timeToResolution?: { sessions: number; medianMs: number; p90Ms: number };
  helped: BriefRow[];
  misled: BriefRow[];
  unresolved: BriefRow[];
  store: { path: string; bytes: number; journalMode: string; readOnly?: string };
}

/** Statistics of the memories created in a time range; undefined if there is no database yet. */
export async function memoryStats(
  span: Span,
  nowMs = Date.now(),
): Promise<{ stats: MemoryStats; warnings: string[] } | undefined> {
  const found = await readMemory((store) => computeStats(store, span, nowMs));
  return found && { stats: found.value, warnings: found.warnings };
}

function computeStats(store: Store, span: Span, nowMs: number): MemoryStats {
  const { db } = store;
  const times = resolutionTimes(db, span);
  const slugs = [...loadCatalog().patterns.keys()];
  return {
    ...countTotals(db, span, nowMs),
    byType: countBy(db, 'type', span),
    byStatus: countBy(db, 'status', span),
    byOutcome: countBy(db, 'outcome', span),
    bySystem: countBy(db, 'system', span).slice(0, MAX_GROUPS),
    byTag: countTags(db, span, MAX_GROUPS),
    byPattern: groupByLink(db, 'pattern', span, MAX_GROUPS, slugs),
    byModule: groupByLink(db, 'module', span, MAX_GROUPS),
    byMonth: groupByMonth(db, span, MAX_MONTHS),
    feedbackByMonth: months(feedbackByMonth(db, span, MAX_MONTHS)),
    ...(times.length > 0 && {
      timeToResolution: {
        sessions: times.length,
        medianMs: quantileOfSorted(times, 0.5),
        p90Ms: quantileOfSorted(times, 0.9),
      },
    }),
    helped: mostUsed(db, 'helped', span, MAX_MEMORIES),
    misled: mostUsed(db, 'misled', span, MAX_MEMORIES),
    unresolved: unresolved(db, span, MAX_MEMORIES),
    store: {
      path: store.path,
      bytes: statSync(store.path).size,
      journalMode: store.journalMode,
      ...(store.readOnly !== undefined && { readOnly: store.readOnly }),
    },
  };
}

function months(rows: readonly (CountRow & { action: string })[]): MemoryStats['feedbackByMonth'] {
  const found = new Map<string, { month: string; helped: number; misled: number }>();
  for (const { name, action, count } of rows) {
    const row = found.get(name) ?? { month: name, helped: 0, misled: 0 };
    row[action === 'helped' ? 'helped' : 'misled'] = count;
    found.set(name, row);
  }
  return [...found.values()];
}

interface GroupView {
  memories: number;
  sessions: number;
  unresolved?: number;
  last: string;
}

type FeedbackView = NameView & { helped: number; misled: number };
type MonthView = Partial<Omit<GroupView, 'last'>> & { month: string; helped?: number; misled?: number };

/** The answer of `memory_stats`. */
export interface StatsAnswer {
  total: number;
  expired?: number;
  superseded?: number;
  hint?: string;
  by_type?: Record<string, number>;
  by_status?: Record<string, number>;
  by_outcome?: Record<string, number>;
  by_system?: Record<string, number>;
  by_tag?: Record<string, number>;
  by_pattern?: (GroupView & { pattern: string; recurring?: boolean })[];
  by_module?: (GroupView & { module: string })[];
  by_month?: MonthView[];
  time_to_resolution?: { sessions: number; median_ms: number; p90_ms: number };
  helped?: FeedbackView[];
  misled?: FeedbackView[];
  unresolved?: (NameView & { created_at: string })[];
  store?: { path: string; bytes: number; journal_mode: string; read_only?: string };
  warnings?: string[];
}

/** A pattern counts as recurring from this many sessions on. */
const RECURRING_SESSIONS = 2;

/** Converts statistics to the answer of `memory_stats`, or returns a hint if there are none. */
export function answerStats(found: { stats: MemoryStats; warnings: string[] } | undefined): StatsAnswer {
  if (found === undefined) return { total: 0, hint: 'There is no memory yet. Store one with memory_create.' };
  const { stats, warnings } = found;
  const { timeToResolution: times, store } = stats;
  return {
    total: stats.total,
    ...(stats.expired > 0 && { expired: stats.expired }),
    ...(stats.superseded > 0 && { superseded: stats.superseded }),
    by_type: countsByName(stats.byType),
    by_status: countsByName(stats.byStatus),
    by_outcome: countsByName(stats.byOutcome),
    by_system: countsByName(stats.bySystem),
    by_tag: countsByName(stats.byTag),
    by_pattern: stats.byPattern.map((row) => ({
      pattern: row.name,
      ...groupView(row),
      ...(row.sessions >= RECURRING_SESSIONS && { recurring: true }),
    })),
    by_module: stats.byModule.map((row) => ({ module: row.name, ...groupView(row) })),
    by_month: monthViews(stats),
    ...(times && {
      time_to_resolution: { sessions: times.sessions, median_ms: times.medianMs, p90_ms: times.p90Ms },
    }),
    helped: stats.helped.map(feedbackView),
    misled: stats.misled.map(feedbackView),
    unresolved: stats.unresolved.map((row) => ({ ...nameView(row), created_at: iso(row.created_ms) })),
    store: {
      path: store.path,
      bytes: store.bytes,
      journal_mode: store.journalMode,
      ...(store.readOnly !== undefined && { read_only: store.readOnly }),
    },
    ...(warnings.length > 0 && { warnings }),
  };
}

/** The months in which memories were created or got feedback, newest first. */
function monthViews({ byMonth, feedbackByMonth }: MemoryStats): MonthView[] {
  const made = new Map(byMonth.map((row) => [row.name, row]));
  const used = new Map(feedbackByMonth.map((row) => [row.month, row]));
  const months = [...new Set([...made.keys(), ...used.keys()])].sort().reverse();
  return months.map((month) => {
    const row = made.get(month);
    if (row === undefined) return { month, ...used.get(month) };
    const { last: _last, ...group } = groupView(row);
    return { month, ...group, ...used.get(month) };
  });
}

function countsByName(rows: readonly CountRow[]): Record<string, number> {
  return Object.fromEntries(rows.map(({ name, count }) => [name, count]));
}

function groupView({ memories, sessions, unresolved, last_ms }: GroupRow): GroupView {
  return { memories, sessions, ...(unresolved > 0 && { unresolved }), last: iso(last_ms).slice(0, 10) };
}

function feedbackView(row: BriefRow): FeedbackView {
  return { ...nameView(row), helped: row.helped, misled: row.misled };
}
