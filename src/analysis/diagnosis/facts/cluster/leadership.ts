/**
 * Judges the succession of leaders of one service: its elections, and the times with no leader (vacancies) or
 * with two (overlaps). A tenure is the time in which one node led, and a term is the number of an election,
 * as in Raft.
 */

import { lengthOf, type Period } from '#common/interval';
import { type Rows, rowsWithin } from '#common/time-order';
import type { Run } from '../../run/run.ts';
import type { Phases } from './phases.ts';
import { sharesTerm, type Tenure } from './tenures.ts';

/** The leaders of one service. */
export interface Leadership {
  /** In time order. */
  readonly tenures: readonly Tenure[];
  /** When a leader followed another outside start-up, teardown and planned restarts. */
  readonly electionsMs: readonly number[];
  /** Whether three of those elections came within five minutes. */
  readonly isChurn: boolean;
  readonly overlaps: readonly Overlap[];
  readonly vacancies: readonly Vacancy[];
}

/** A time in which `next` led although `tenure` had not ended, or had the same term. */
export interface Overlap {
  /**
   * `term`: both claim the same term. `claim`: the first says again that it leads. `resignation`: it goes on logging and
   * steps down only later.
   */
  readonly shownBy: 'term' | 'claim' | 'resignation';
  readonly tenure: Tenure;
  readonly next: Tenure;
  readonly period: Period;
}

/** A time after `tenure` in which nobody led. */
export interface Vacancy {
  readonly tenure: Tenure;
  /** Undefined if it lasts until the end of the logs. */
  readonly next: Tenure | undefined;
  readonly period: Period;
  /**
   * A record in which a node says that it has no leader, or that it leads in the very next term. Without either, a
   * successor may just have no log.
   */
  readonly row: number;
}

/**
 * Longer than an election with its timeouts, so an overlap or a vacancy this long needs less other evidence.
 */
const LATE_MS = 15_000;
/**
 * An election, and the spread of its result, takes less than this, so shorter overlaps and vacancies are
 * normal.
 */
const MIN_MS = 5_000;
/** This many elections within `CHURN.ms` are churn. */
const CHURN = { elections: 3, ms: 300_000 };

export function leadershipOf(run: Run, tenures: readonly Tenure[], phases: Phases): Leadership {
  const searches = run.signals.rowsWith('election-started', 'leader-lost', 'quorum-lost');
  const electionsMs = tenures
    .slice(1)
    .flatMap(({ row, startMs }) => (phases.phaseOf(row) === undefined && startMs) || []);
  return {
    tenures,
    electionsMs,
    isChurn: electionsMs.some((ms, i) => (electionsMs[i + CHURN.elections - 1] ?? Infinity) - ms <= CHURN.ms),
    overlaps: tenures.flatMap((tenure, i) => overlapOf(run, tenure, tenures[i + 1], phases) ?? []),
    vacancies: tenures.flatMap((tenure, i) => vacancyOf(run, tenure, tenures[i + 1], searches, phases) ?? []),
  };
}

function overlapOf(run: Run, tenure: Tenure, next: Tenure | undefined, phases: Phases): Overlap | undefined {
  if (next?.startMs === undefined || next.leader === tenure.leader) return undefined;
  const { startMs } = next;
  const until = (shownBy: Overlap['shownBy'], endMs: number): Overlap => ({
    shownBy,
    tenure,
    next,
    period: { startMs, endMs },
  });
  const claimMs = Math.min(next.endMs ?? Infinity, tenure.claimMs ?? -Infinity);
  if (sharesTerm(run, tenure, next)) return until('term', Math.max(startMs, claimMs));
  if (next.claimMs !== undefined && claimMs - startMs >= MIN_MS) return until('claim', claimMs);
  const endMs = Math.min(next.endMs ?? Infinity, tenure.endMs ?? -Infinity);
  if (endMs - startMs < LATE_MS || phases.phaseOf(next.row) !== undefined) return undefined;
  const rows = run.nodes.find(({ name }) => name === tenure.leader)?.rows;
  const middle = { startMs: startMs + MIN_MS, endMs: endMs - MIN_MS };
  return rows && rowsWithin(run.table, rows, middle).length > 0 ? until('resignation', endMs) : undefined;
}

function vacancyOf(
  run: Run,
  tenure: Tenure,
  next: Tenure | undefined,
  searches: Rows,
  { phaseOf }: Phases,
): Vacancy | undefined {
  const { map } = run.loaded.inputs;
  const period: Period = {
    startMs: tenure.endMs ?? Infinity,
    endMs: next?.startMs ?? run.period?.endMs ?? 0,
  };
  if (lengthOf(period) < MIN_MS || (next === undefined && !run.isWhole)) return undefined;
  const row = rowsWithin(run.table, searches, { ...period, startMs: period.startMs + MIN_MS / 2 }).find(
    (search) =>
      phaseOf(search) === undefined &&
      map.serviceOf(run.nodeOf(search).name ?? '') === map.serviceOf(tenure.leader),
  );
  if (row !== undefined) return { tenure, next, period, row };
  const isNextTerm = next !== undefined && Number(next.term) === Number(tenure.term) + 1;
  return isNextTerm && lengthOf(period) >= LATE_MS && phaseOf(next.row) === undefined
    ? { tenure, next, period, row: next.row }
    : undefined;
}
