/**
 * The rule for problems that log lines state outright, such as "No space left on device". Each pattern of the
 * catalog lists, under `stated`, the signals (meanings recognized in a line) that state the pattern. The rule
 * collects the lines with those signals, splits them into bursts by time, and gives `judge.ts` one problem
 * per burst. `blame.ts` finds the culprits.
 *
 * If the lines are only steady or usual, they become one problem of low severity, as background or as a risk.
 */

import { loadCatalog } from '#catalog/patterns/load-catalog';
import type { PatternEntry, Reason, Stated } from '#catalog/patterns/pattern-schema';
import { distinct } from '#common/collections';
import { ALL_TIME, type Period } from '#common/interval';
import { mergeRows, type Rows, rowsWithin } from '#common/time-order';
import { MIN_HISTORY } from '../../changes/behavior.ts';
import { type Change, isBackground, isComplaint } from '../../changes/change.ts';
import { PeerFinder } from '../../facts/cluster/peer-finder.ts';
import { isLogged } from '../../facts/cluster/signal-rows.ts';
import { problemsIn } from '../../facts/requests.ts';
import type { Observed } from '../../observed.ts';
import { ERROR } from '../../run/error-score.ts';
import { isSymptom } from '../causes.ts';
import { CONFIDENCE, type Problem, problemOf } from '../problem.ts';
import { culpritsOf, type Report, readReports } from './blame.ts';
import { aboutRows, coincide, fromRows, isConfirmed, severityAt } from './from-rows.ts';
import { matchedByProject } from './project.ts';

/**
 * A gap of over 5 minutes and over 5 buckets of the axis separates two bursts: 10 minutes in a 2-hour run.
 */
const BURST_GAP = { ms: 300_000, buckets: 5 };
/** For each `stated` entry of a pattern, only the 4 bursts with the most lines are kept. */
const MAX_BURSTS = 4;

/**
 * A symptom, such as failed calls, with 19 lines or fewer is at most `medium` unless a fact confirms the
 * harm.
 */
const MANY_LINES = 20;

export function statedProblems(observed: Observed, failures: readonly Problem[]): Problem[] {
  const { run } = observed;
  const peers = new PeerFinder(run);
  const changes = new Map(observed.changes.map((change) => [change.log, change]));
  const taken = matchedByProject(observed);
  const rowsOf = ({ signals }: Stated, isWanted: (change: Change) => boolean): Rows => {
    const lists = run.signals.formsWith(...signals).flatMap((rows) => {
      const [first] = rows;
      const change = first !== undefined && isLogged(run, first) && changes.get(run.kindOf(first));
      if (!change || !isWanted(change) || (change.log.kind.level === 'debug' && !isComplaint(change)))
        return [];
      return change.behavior === 'surge' ? rowsWithin(run.table, rows, change.period ?? ALL_TIME) : rows;
    });
    return mergeRows(run.table, lists).filter((row) => !taken.has(row));
  };
  return [...loadCatalog().patterns.values()].flatMap((pattern) =>
    pattern.stated.flatMap((stated): Problem[] => {
      const describe = (rows: Rows): Problem => {
        const reports = readReports(run, peers, rows, stated.signals);
        const isSteady = rows.every((row) => changes.get(run.kindOf(row))?.behavior === 'failing');
        return statedProblem(observed, failures, { pattern, stated, rows, reports, isSteady });
      };
      const fresh = rowsOf(stated, (change) => !isBackground(change));
      const bursts = burstsOf(observed, fresh).filter(({ length }) => length >= stated.min_lines);
      if (bursts.length > 0) return bursts.map(describe);
      const usual = rowsOf(stated, ({ behavior }) => behavior === 'steady' || behavior === 'usual');
      if (usual.length < stated.min_lines) return [];
      return [{ ...describe(usual), severity: 'low', role: stated.risk ? 'risk' : 'background' }];
    }),
  );
}

function burstsOf({ run, axis }: Observed, rows: Rows): Rows[] {
  const apartMs = Math.max(BURST_GAP.ms, BURST_GAP.buckets * axis.widthMs);
  const timeAt = (i: number): number => run.table.timeOf(rows[i] ?? 0);
  const bursts: Rows[] = [];
  for (let [start, end] = [0, 1]; end <= rows.length; end++) {
    if (end < rows.length && !(timeAt(end) - timeAt(end - 1) > apartMs)) continue;
    bursts.push(rows.subarray(start, end));
    start = end;
  }
  return bursts.sort((a, b) => b.length - a.length).slice(0, MAX_BURSTS);
}

/** The lines of one burst that state a pattern. */
interface Burst {
  readonly pattern: PatternEntry;
  readonly stated: Stated;
  readonly rows: Rows;
  readonly reports: readonly Report[];
  /** Whether such lines span the input. */
  readonly isSteady: boolean;
}

function statedProblem(observed: Observed, failures: readonly Problem[], burst: Burst): Problem {
  const { pattern, stated, rows, reports, isSteady } = burst;
  const { run } = observed;
  const [facts, details] = [aboutRows(run, rows), fromRows(run, rows)];
  const culprits = culpritsOf(reports, stated.culprit);
  const isOwn =
    stated.culprit === 'none' || (stated.culprit === 'writer' && reports.some(({ isRelayed }) => !isRelayed));
  const subjects = culprits.length > 0 ? culprits : isOwn ? facts.nodes : undefined;
  const reason = reasonOf(pattern, reports);
  // The title of a reason describes the writer's own problem, so it does not fit an error between two nodes.
  const title =
    (stated.culprit === 'writer' && reason?.title.replace('<title>', stated.title)) || stated.title;
  const isWarning = run.kindOf(rows[0] ?? 0).errorScore < ERROR;
  // A single warning may come before a failure by chance, so the failure does not confirm it.
  const isAgreed =
    !(isWarning && rows.length === 1) &&
    culprits.some((culprit) => countSources(observed, culprit, reports, facts.period) > 1);
  // A warning without a time, in logs that have times, cannot be tied to a failure.
  const isUntimedWarning = run.isTimed && facts.period === undefined && isWarning;
  // Any system has passing warnings and a few failed calls. Only a fact shows that they did harm.
  const isSlight =
    ((isWarning && !details.isLasting && run.rows.length >= MIN_HISTORY) ||
      (isSymptom({ pattern: pattern.id }) && (isSteady || rows.length < MANY_LINES))) &&
    !isConfirmed(failures, facts.period);
  return problemOf(
    { type: 'stated', rows, title, subjects, ...facts },
    {
      ...details,
      pattern: pattern.id,

      severity:
        stated.risk || isUntimedWarning
          ? 'low'
          : severityAt(failures, facts.period, isSlight ? 'medium' : pattern.severity),
      confidence: CONFIDENCE[isUntimedWarning ? 'lead' : isAgreed ? 'agreed' : 'stated'],
      isSteady,
      culprits,
      nodes: distinct(culprits, facts.nodes),
      role: stated.risk ? 'risk' : undefined,
      advice: reason?.over && !details.isLasting ? [reason.over, ...reason.advice.slice(1)] : reason?.advice,
    },
  );
}

/**
 * The first of a pattern's reasons whose signal occurs in the reports; with `mostly`, in over half of the
 * reports.
 */
function reasonOf({ reasons }: PatternEntry, reports: readonly Report[]): Reason | undefined {
  return reasons.find(({ signal, mostly }) => {
    const count = reports.filter(({ signals }) => signals.includes(signal)).length;
    return count > (mostly ? reports.length / 2 : 0);
  });
}

/**
 * Counts the nodes whose logs point to a culprit in a period: they state the culprit's problem, lost their
 * connection to the culprit, or saw calls to the culprit go wrong.
 */
function countSources(
  { cluster, requests }: Observed,
  culprit: string,
  reports: readonly Report[],
  period: Period | undefined,
): number {
  const stating = reports.filter(
    ({ writer, peer, isRelayed }) => writer === culprit || (peer ? peer === culprit : isRelayed),
  );
  const losses = cluster.losses.filter((loss) => loss.peer === culprit && coincide(loss.period, period));
  const calls = problemsIn(requests.facts).filter(
    (problem) => problem.called === culprit && coincide(problem.period, period),
  );
  return new Set([
    ...stating.map(({ writer }) => writer),
    ...losses.flatMap(({ reports }) => reports.map(({ link }) => link.from.name)),
    ...calls.map(({ writer }) => writer),
  ]).size;
}
