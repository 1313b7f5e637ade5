/**
 * Cuts the log of each node into the lifetimes of its processes, and says how each process ended. Restarts,
 * crashes and crash loops are all derived from lifetimes. A signal is the catalog's name for what a line
 * states, such as `panic`.
 */

import type { Signal } from '#catalog/patterns/names';
import type { Period } from '#common/interval';
import { periodOf, type Rows, rowsWithin, timedRows } from '#common/time-order';
import { ERROR } from '../../run/error-score.ts';
import { repeatedLogs, stagesOf } from '../../run/recordings.ts';
import type { NodeLog, Run } from '../../run/run.ts';
import type { PeerFinder } from './peer-finder.ts';
import { hasSignal, isLogged } from './signal-rows.ts';
import { type Start, startFinder } from './starts.ts';

/** The records of one process, from its start to the next. */
export interface Lifetime {
  readonly node: NodeLog;
  readonly rows: Rows;
  readonly period: Period;
  /**
   * Undefined if the log begins after the start. `upMs` is when the process last said that it starts or is
   * ready.
   */
  readonly start: { readonly row: number; readonly upMs: number } | undefined;
  /** Undefined if its last records show no end. */
  readonly end: End | undefined;
  readonly next: Lifetime | undefined;
}

interface End {
  /** `stop`: an orderly shutdown. `exit`: a fatal error. */
  readonly how: 'stop' | 'exit';
  readonly row: number;
  readonly timeMs: number;
}

/**
 * A supervisor's log has these signals about its children, so they end a lifetime only in its very last
 * records.
 */
export const EXIT_SIGNALS: readonly Signal[] = [
  'panic',
  'startup-failed',
  'process-exited',
  'process-killed',
  'oom-killed',
];

/** How long a process goes on logging after it was told to stop, and after a fatal error. */
const LOGGING_AFTER = { stopMs: 30_000, exitMs: 3_000 };
/** A process that logs more ordinary records than this after an error has survived it. */
const MAX_ROWS_AFTER_EXIT = 10;
const MAX_STOP_LINES = 20;

/** A process that exits this soon after its last line of start-up never worked. */
const FAILED_START_MS = 5_000;
/** A node that restarts this often is in a loop. */
export const MIN_LOOP = 3;

export function failsToStart({ start, end }: Lifetime): boolean {
  return start !== undefined && end?.how === 'exit' && end.timeMs <= start.upMs + FAILED_START_MS;
}

/** The lifetimes of all nodes that have a log in one run, node by node and in time order. */
export async function findLifetimes(run: Run, peers: PeerFinder): Promise<Lifetime[]> {
  const lifetimes: Lifetime[] = [];
  const hasState = run.table.files.some(({ log }) => log.state);
  const findStarts = startFinder(run);
  const repeated = repeatedLogs(run);
  await run.access.forEach({ first: 0, end: run.nodes.length }, (index) => {
    const node = run.nodes[index];
    // The runs of a repeated command are no restarts.
    if (node === undefined || repeated.has(run.table.fileOf(node.rows[0] ?? 0).log.path)) return;
    const timed = timedRows(run.table, node.rows);
    const all = hasState ? timed.filter((row) => isLogged(run, row)) : timed;
    lifetimes.push(...lifetimesOf(run, run.nodeOf(node.rows[0] ?? 0), all, findStarts(all), peers));
  });
  return lifetimes;
}

function lifetimesOf(
  run: Run,
  node: NodeLog,
  all: Rows,
  starts: readonly Start[],
  peers: PeerFinder,
): Lifetime[] {
  const { table } = run;
  const lifetimes: Lifetime[] = [];
  let until = all.length;
  for (const start of (starts[0]?.first === 0 ? starts : [undefined, ...starts]).toReversed()) {
    const rows = all.subarray(start?.first ?? 0, until);
    const period = periodOf(table, rows);
    until = start?.first ?? 0;
    if (period === undefined) continue;
    lifetimes.push({
      node,
      rows,
      period,
      start: start && { row: all[start.sign] ?? 0, upMs: table.timeOf(all[start.up] ?? 0) },
      end: endOf(run, rows, period, peers),
      next: lifetimes.at(-1),
    });
  }
  return lifetimes.reverse();
}

/**
 * How a process ended. Of an orderly stop and a fatal error, the earlier counts: errors during a shutdown are
 * common, and so is a shutdown after a fatal error.
 */
function endOf(run: Run, rows: Rows, { endMs }: Period, peers: PeerFinder): End | undefined {
  const { table } = run;
  const recent = rowsWithin(table, rows, { startMs: endMs - LOGGING_AFTER.stopMs, endMs });
  const last = recent.subarray(recent.findLastIndex((row) => isReady(run, row)) + 1);
  const stop = last
    .filter((row) => hasSignal(run, row, ['process-stopping']))
    .subarray(-MAX_STOP_LINES)
    .find((row) => !namesOtherNode(run, row, peers));
  // An error about a shutdown may be a server's answer to this process, so a later exit counts.
  const isOwn = stop !== undefined && run.kindOf(stop).errorScore < ERROR;
  const stopAt = isOwn ? last.indexOf(stop) : last.length;
  const beforeMs = (stop === undefined ? endMs : table.timeOf(stop)) - LOGGING_AFTER.exitMs;
  const exit = last
    .subarray(Math.max(0, stopAt - MAX_ROWS_AFTER_EXIT), stopAt + 1)
    .find((row) => table.timeOf(row) >= beforeMs && isFatal(run, row) && !namesOtherNode(run, row, peers));
  const row = exit ?? stop;
  return row === undefined
    ? undefined
    : {
        how: row === exit && !stagesOf(run).isTeardown(row) ? 'exit' : 'stop',
        row,
        timeMs: table.timeOf(row),
      };
}

function isReady(run: Run, row: number): boolean {
  return (
    hasSignal(run, row, ['process-ready']) && !hasSignal(run, row, ['process-stopping', ...EXIT_SIGNALS])
  );
}

function isFatal(run: Run, row: number): boolean {
  const { kind, errorScore } = run.kindOf(row);
  if (hasSignal(run, row, ['process-stopping']) && errorScore < ERROR) return false;
  return hasSignal(run, row, EXIT_SIGNALS) && kind.level !== 'info' && kind.level !== 'debug';
}

/** `remote node "pool-2" is shutting down` is no shutdown of its writer. */
function namesOtherNode(run: Run, row: number, peers: PeerFinder): boolean {
  const { leading } = peers.mentionsIn(run.access.reader.event(row), run.signals.matchesOf(row));
  const writer = run.nodeOf(row).name;
  return leading.some((name) => (peers.nodeNamed(name) ?? writer) !== writer);
}
