/**
 * Joins complaints about connections into losses. A complaint is a log line such as `connection refused`. A
 * report is a series of complaints by one node about one peer. A loss is all concurrent reports about the
 * same peer: who lost it, when, and whether it came back.
 */

import { distinct } from '#common/collections';
import { lengthOf, overlap, type Period, spanOf } from '#common/interval';
import { countBefore, mergeRows, periodOf, type Rows, rowsWithin } from '#common/time-order';
import type { NodeLog, Run } from '../../run/run.ts';
import { type Link, type LinkProblem, problemOf } from './complaints.ts';
import type { Lifetime } from './lifetimes.ts';
import type { Phases } from './phases.ts';
import { hasSignal } from './signal-rows.ts';

/** Complaints of one node about one peer that follow each other closely. */
interface LossReport {
  readonly link: Link;
  readonly rows: Rows;
  readonly period: Period;
  /** When the node next said that the peer is reachable. */
  readonly returnMs: number | undefined;
  /** How often the node lost the peer, with a return in between. */
  readonly times: number;
}

/** What the log of a lost node shows for that time. It tells a crash, a cut link and a pause apart. */
type PeerActivity =
  | { readonly did: 'restart'; readonly startMs: number }
  | { readonly did: 'log' }
  /** `endMs` is undefined if it never logged again. */
  | { readonly did: 'nothing'; readonly startMs: number; readonly endMs: number | undefined };

export interface Loss {
  /** The node or server that was lost. */
  readonly peer: string;
  /** What the others said about it, the earliest first. */
  readonly reports: readonly LossReport[];
  /** The lost peer's own reports about those nodes at that time. */
  readonly answers: readonly LossReport[];
  /** The complaints of `reports`. */
  readonly rows: Rows;
  readonly period: Period;
  /** How the connections failed, in the order of first occurrence. */
  readonly problems: readonly LinkProblem[];
  /** When the last reporter reached the peer again. Undefined unless all reporters logged that. */
  readonly returnMs: number | undefined;
  /** The most times that any one reporter lost the peer. */
  readonly times: number;
  /** Undefined if the peer has no log, or if the loss is too short to tell. */
  readonly activity: PeerActivity | undefined;
}

/** Retries back off, so complaints this far apart can still be about one loss. */
const MAX_PAUSE_MS = 60_000;
/** Nodes notice the same loss this long after each other. */
const NOTICE_MS = 20_000;
/** A connection that is back sooner was not lost. */
const MIN_LOSS_MS = 5_000;
/** Clocks differ by this much, and a connection that is down or up for less did not change. */
const MARGIN_MS = 2_000;
/** A complaint within this time after a return still belongs to the loss that has just ended. */
const STALE_MS = 100;
/** A node whose log begins with its start this soon after the other logs is just the last to be started. */
const LATE_START_MS = 60_000;
/** Fewer failed attempts happen on any network. */
const MIN_COMPLAINTS = 3;
/**
 * A link flaps if it is lost this often. A single return between complaints may be just a new entry in a list
 * of members.
 */
export const MIN_FLAPS = 3;
/**
 * These signals say that a peer is gone. They are logged once, whereas a failed attempt is logged again and
 * again.
 */
const DECLARATIONS = ['peer-unreachable', 'member-suspected'] as const;

/** The losses with the most reporters come first, then the longest. */
export function findLosses(
  run: Run,
  links: readonly Link[],
  lifetimes: readonly Lifetime[],
  phases: Phases,
): Loss[] {
  const byName = Map.groupBy(lifetimes, ({ node }) => node.name);
  const lifetimesOf = (reports: readonly LossReport[]): Lifetime[] =>
    byName.get(reports[0]?.link.to ?? '') ?? [];
  const reports = links.flatMap((link) =>
    reportsOf(run, link, firstUpMs(run, byName.get(link.to)?.[0]), phases),
  );
  const byWriter = Map.groupBy(reports, ({ link }) => link.from.name);
  const groups = [...Map.groupBy(reports, ({ link }) => link.to).values()].flatMap((peerReports) =>
    concurrent(run, peerReports, lifetimesOf(peerReports)[0]?.node),
  );
  // A server that has no log, and that is named once or twice, is as likely a client that went away.
  const isNotable = (group: readonly LossReport[]): boolean =>
    lifetimesOf(group).length > 0 || group.length > 1 || (group[0]?.rows.length ?? 0) >= MIN_COMPLAINTS;
  const losses = groups
    .filter(isNotable)
    .flatMap((group) => lossOf(run, group, byWriter.get(group[0]?.link.to) ?? [], lifetimesOf(group)) ?? [])
    .sort((a, b) => reportersOf(b).length - reportersOf(a).length || lengthOf(b.period) - lengthOf(a.period));
  // A node that is cut off reports the loss of all other nodes. Those reports are the `answers` of its own
  // loss, and are not listed as losses again. If a loss stands without them, it is kept whole, so that it
  // names all its reporters.
  const told = new Set<LossReport>();
  return losses.filter((loss) => {
    const untold = loss.reports.filter((report) => !told.has(report));
    if (untold.length < loss.reports.length && !lossOf(run, untold, [], [])) return false;
    for (const report of loss.answers) told.add(report);
    return true;
  });
}

export function reportersOf({ reports }: Pick<Loss, 'reports'>): string[] {
  return distinct(reports.flatMap(({ link }) => link.from.name ?? []));
}

/** Until when a node that starts with the others cannot be expected to answer. */
function firstUpMs(run: Run, lifetime: Lifetime | undefined): number {
  if (lifetime?.start === undefined || lifetime.period.endMs <= lifetime.start.upMs) return -Infinity;
  return lifetime.start.upMs - (run.period?.startMs ?? 0) <= LATE_START_MS ? lifetime.start.upMs : -Infinity;
}

/**
 * A report begins with a complaint that no start-up, teardown or planned restart explains.
 * @param upMs when the peer was first up
 */
function reportsOf(run: Run, link: Link, upMs: number, { phaseOf }: Phases): LossReport[] {
  const { table } = run;
  const { complaints, returns } = link;
  const reports: LossReport[] = [];
  // A node that has just reached its peer again may still act on the old loss.
  const isStale = (timeMs: number): boolean =>
    timeMs - table.timeOf(returns[countBefore(table, returns, timeMs) - 1] ?? -1) < STALE_MS;
  let [first, times, downMs]: [number | undefined, number, number] = [undefined, 0, 0];
  for (const [at, row] of complaints.entries()) {
    const timeMs = table.timeOf(row);
    if (first === undefined) {
      if (timeMs <= upMs || phaseOf(row) !== undefined || isStale(timeMs)) continue;
      [first, times, downMs] = [at, 0, timeMs];
    }
    const nextMs = table.timeOf(complaints[at + 1] ?? -1) || Infinity;
    if (nextMs - timeMs < MARGIN_MS) continue;
    const backMs = table.timeOf(
      returns[countBefore(table, returns, Math.max(Math.min(timeMs, downMs + 1), timeMs - STALE_MS))] ?? -1,
    );
    const returnMs = backMs < nextMs ? backMs : undefined;
    if (nextMs - timeMs <= MAX_PAUSE_MS) {
      if (returnMs === undefined || nextMs - returnMs < MARGIN_MS) continue;
      if (returnMs - downMs >= MARGIN_MS) times++;
      downMs = nextMs;
      continue;
    }
    if ((returnMs ?? Infinity) - downMs >= MARGIN_MS) times++;
    const period = { startMs: table.timeOf(complaints[first] ?? 0), endMs: timeMs };
    if (times > 0) reports.push({ link, rows: complaints.subarray(first, at + 1), period, returnMs, times });
    first = undefined;
  }
  return reports;
}

/** Reports are about one loss if they are close in time, or if the peer has given no sign of life since the first. */
function concurrent(run: Run, reports: readonly LossReport[], peer: NodeLog | undefined): LossReport[][] {
  const groups: LossReport[][] = [];
  let endMs = -Infinity;
  for (const report of reports.toSorted((a, b) => a.period.startMs - b.period.startMs)) {
    const { startMs } = report.period;
    const first = groups.at(-1)?.[0];
    const staysAway =
      first !== undefined &&
      first.returnMs === undefined &&
      peer !== undefined &&
      rowsWithin(run.table, peer.rows, { startMs: first.period.startMs, endMs: startMs }).length === 0;
    if (startMs > endMs + NOTICE_MS && !staysAway) groups.push([]);
    groups.at(-1)?.push(report);
    endMs = Math.max(endMs, report.period.endMs);
  }
  return groups;
}

/**
 * Joins reports into a loss. Undefined if the loss is brief, or has only resets, which any departing client
 * causes.
 * @param peerLines the peer's own reports
 * @param lifetimes the lifetimes of the peer's processes
 */
function lossOf(
  run: Run,
  reports: readonly LossReport[],
  peerLines: readonly LossReport[],
  lifetimes: readonly Lifetime[],
): Loss | undefined {
  const rows = mergeRows(
    run.table,
    reports.map((report) => report.rows),
  );
  const [peer, period] = [reports[0]?.link.to, periodOf(run.table, rows)];
  if (peer === undefined || period === undefined) return undefined;
  const samples = new Map<number | undefined, number>();
  for (const row of rows) samples.set(run.table.form[row], row);
  const problems = distinct([...samples.values()].flatMap((row) => problemOf(run, row) ?? []));
  const isDeclared = samples.values().some((row) => hasSignal(run, row, DECLARATIONS));
  const latestMs = reports.reduce((ms, report) => Math.max(ms, report.returnMs ?? Infinity), -Infinity);
  const returnMs = Number.isFinite(latestMs) ? latestMs : undefined;
  const lastedMs = isDeclared ? (returnMs ?? run.period?.endMs ?? 0) - period.startMs : lengthOf(period);
  const isSlight = rows.length < MIN_COMPLAINTS || problems.every((problem) => problem === 'reset');
  if (lastedMs < MIN_LOSS_MS || (!isDeclared && isSlight)) return undefined;
  const reporters = new Set(reportersOf({ reports }));
  const whole = spanOf([period, { startMs: period.startMs, endMs: returnMs ?? period.endMs }]);
  const answers = peerLines.filter(
    (report) => reporters.has(report.link.to) && overlap(report.period, whole, NOTICE_MS),
  );
  const times = reports.reduce((most, report) => Math.max(most, report.times), 1);
  const activity = activityOf(run, lifetimes, whole, isDeclared && returnMs === undefined);
  return { peer, reports, answers, rows, period, problems, returnMs, times, activity };
}

/** @param isOpen whether the loss may have lasted longer than the complaints */
function activityOf(
  { table, isWhole }: Run,
  lifetimes: readonly Lifetime[],
  { startMs, endMs }: Period,
  isOpen: boolean,
): PeerActivity | undefined {
  const rows = lifetimes[0]?.node.rows;
  if (rows === undefined) return undefined;
  const during = { startMs: startMs + MARGIN_MS, endMs: endMs - MARGIN_MS };
  const at = countBefore(table, rows, during.startMs);
  const [lastMs, nextMs] = [table.timeOf(rows[at - 1] ?? -1), table.timeOf(rows[at] ?? -1)];
  const untilMs = Math.max(endMs + MIN_LOSS_MS, (isOpen && nextMs) || 0);
  const restart = lifetimes
    .slice(1)
    .find(({ period }) => period.startMs >= startMs && period.startMs <= untilMs);
  if (restart !== undefined) return { did: 'restart', startMs: restart.period.startMs };
  if (lengthOf(during) < MARGIN_MS) return undefined;
  if (nextMs <= during.endMs) return { did: 'log' };
  return Number.isNaN(lastMs) || !isWhole
    ? undefined
    : { did: 'nothing', startMs: lastMs, endMs: nextMs || undefined };
}
