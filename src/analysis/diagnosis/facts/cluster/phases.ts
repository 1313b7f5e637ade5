/**
 * Finds the phases in which warnings and errors are expected, so that they are not reported as problems:
 * start-up, teardown and planned restarts. A stretch is one period of a phase. A lifetime is the records of
 * one process, from its start to the next start on that node.
 */

import type { Signal } from '#catalog/patterns/names';
import { soleItem } from '#common/collections';
import { contains, lengthOf, type Period, unionOf } from '#common/interval';
import { once } from '#common/once';
import { countBefore, rowsWithin, timedRows } from '#common/time-order';
import { ALWAYS_SERIOUS, ERROR } from '../../run/error-score.ts';
import type { Phase } from '../../run/observations.ts';
import { stagesOf } from '../../run/recordings.ts';
import { type NodeLog, type Run, rowsOfRun } from '../../run/run.ts';
import { LOSS_SIGNALS } from './complaints.ts';
import { absenceTest, ELECTION_SIGNALS, reportsFailedWork } from './excuses.ts';
import { failsToStart, type Lifetime, MIN_LOOP } from './lifetimes.ts';
import type { PeerFinder } from './peer-finder.ts';
import { hasSignal } from './signal-rows.ts';

interface Stretch extends Period {
  readonly phase: Phase;
  /** Set if the stretch applies only to the records of this node. */
  readonly node?: NodeLog;
  /**
   * For a stretch without `node`: the node that is down, if known. The stretch applies only to records that
   * its absence explains.
   */
  readonly away?: NodeLog;
  /** Set for the time just after a start, in which only warnings and errors about peers are expected. */
  readonly isSettling?: boolean;
}

export interface Phases {
  phaseOf(row: number): Phase | undefined;
  /** The lifetimes that ended in a planned restart. */
  readonly restarts: readonly Lifetime[];
  /** The lifetimes in `restarts`, and those whose end was part of a start-up or a teardown. */
  readonly planned: ReadonlySet<Lifetime>;
  /** When the nodes that started together had settled. Undefined if the logs show no such start, or several runs. */
  readonly settledMs?: number | undefined;
}

/** How long peers take to find a node that is up, and to choose a leader. */
const SETTLE_MS = { start: 5_000, restart: 10_000, transfer: 15_000 };
/** The nodes of one cluster start or stop at most this long after each other. */
const STEP_MS = { start: 20_000, stop: 10_000 };
/** Requests that were sent to a node while it was down fail this long after it is up. */
const IN_FLIGHT_MS = 1_000;
/**
 * A first process that only prepares the second, as by initializing a database, is replaced within this time.
 */
const MAX_SET_UP_MS = 15_000;
/** Callers that fail for longer than this have an outage, even if the stop was orderly. */
const MAX_PLANNED_DOWN_MS = 30_000;
/** A stop this soon after a new error may be its result. */
const CAUSE_MS = 5_000;
/** A node that is stopped again and again this soon after its start is in a loop. */
const MAX_LOOP_LIFETIME_MS = 120_000;
/**
 * With more lines than this about transfers of leadership, transfers are routine and excuse no complaints.
 */
const MAX_TRANSFER_LINES = 50;

const FORMING: readonly Signal[] = [...LOSS_SIGNALS, ...ELECTION_SIGNALS];

export function findPhases(run: Run, lifetimes: readonly Lifetime[], peers: PeerFinder): Phases {
  const byNode = [...Map.groupBy(lifetimes, ({ node }) => node).values()];
  const setUps = new Set(
    byNode.flatMap(([lifetime]) => (lifetime && isSetUp(run, lifetime) ? lifetime : [])),
  );
  const serving = byNode.map((nodeLifetimes) => nodeLifetimes.filter((lifetime) => !setUps.has(lifetime)));
  const startUp = startUpOf(run, serving);
  const restarts = plannedRestarts(run, serving);
  const around = restarts.flatMap(aroundRestart);
  const { stretches: teardown, stopped } = teardownOf(run, lifetimes);
  const lookUp = lookUpIn(run, [...startUp, ...teardown, ...around, ...transfers(run)], peers);
  const { isServing, isTeardown } = stagesOf(run);
  const fatal = new Set(
    lifetimes.flatMap((lifetime) =>
      lifetime.end?.how === 'exit' && !stopped.includes(lifetime) ? lifetime.end.row : [],
    ),
  );
  return {
    phaseOf(row) {
      const phase = isTeardown(row) ? 'teardown' : lookUp(row);
      if (phase === 'start-up' && isServing(row)) return undefined;
      return phase === undefined || fatal.has(row) || hasSignal(run, row, ALWAYS_SERIOUS) ? undefined : phase;
    },
    restarts,
    settledMs: startUp.findLast(({ node }) => node === undefined)?.endMs,
    planned: new Set([...setUps, ...restarts, ...stopped]),
  };
}

/** The phases of an input, from those of its separate runs. */
export function joinPhases({ table }: Run, runs: readonly { separateRun: Run; phases: Phases }[]): Phases {
  const only = soleItem(runs);
  if (only !== undefined) return only.phases;
  const byStream = new Map(
    runs.flatMap(({ separateRun, phases }) =>
      [...(separateRun.streams ?? [])].map((stream) => [stream, phases] as const),
    ),
  );
  return {
    phaseOf: (row) => byStream.get(table.stream[row] ?? 0)?.phaseOf(row),
    restarts: runs.flatMap(({ phases }) => phases.restarts),
    planned: new Set(runs.flatMap(({ phases }) => [...phases.planned])),
  };
}

/** Takes logarithmic time, however many stretches there are. */
function lookUpIn(
  run: Run,
  stretches: readonly Stretch[],
  peers: PeerFinder,
): (row: number) => Phase | undefined {
  const tests = new Map<NodeLog | undefined, [Stretch, (timeMs: number) => boolean][]>();
  const keyOf = ({ phase, isSettling, away }: Stretch): string => `${phase} ${isSettling} ${away?.name}`;
  for (const [node, nodeStretches] of Map.groupBy(stretches, (stretch) => stretch.node))
    for (const same of Map.groupBy(nodeStretches, keyOf).values())
      if (same[0]) tests.getOrInsert(node, []).push([same[0], unionOf(same)]);
  const isInAny = unionOf(stretches);
  const shared = tests.get(undefined) ?? [];
  const isExplained = absenceTest(run, peers);
  return (row) => {
    const timeMs = run.table.timeOf(row);
    if (!isInAny(timeMs)) return undefined;
    const { errorScore, kind } = run.kindOf(row);
    if ((kind.status ?? 0) >= 500 && reportsFailedWork(run, row)) return undefined;
    const applies = ([{ isSettling, node, away }, contains]: (typeof shared)[number]): boolean =>
      contains(timeMs) &&
      (!isSettling || errorScore < ERROR || hasSignal(run, row, FORMING)) &&
      (node !== undefined || isExplained(row, away));
    return (tests.get(run.nodeOf(row))?.find(applies) ?? shared.find(applies))?.[0].phase;
  };
}

/** Whether a first lifetime only prepared the second, as when a database is initialized and then started for good. */
function isSetUp(run: Run, { period, end, next }: Lifetime): boolean {
  if (next === undefined || end?.how === 'exit' || !cameUp(run, next)) return false;
  const setUpMs = next.period.startMs - period.startMs;
  const leftMs = (next.next?.period.startMs ?? run.period?.endMs ?? 0) - next.period.startMs;
  // The second process must last three times as long as the first. Two short lifetimes suggest a crash loop.
  return setUpMs <= MAX_SET_UP_MS && leftMs >= 3 * setUpMs;
}

/** Each node's first start. For the nodes that start together, it lasts until the last of them is up. */
function startUpOf(run: Run, byNode: readonly (readonly Lifetime[])[]): Stretch[] {
  const input = run.period;
  if (input === undefined) return [];
  const started = byNode
    .flatMap(([lifetime]) =>
      lifetime?.start && cameUp(run, lifetime) ? { lifetime, upMs: lifetime.start.upMs } : [],
    )
    .sort((a, b) => a.lifetime.period.startMs - b.lifetime.period.startMs);
  const stretchesTo = (startMs: number, upMs: number): Stretch[] => [
    { phase: 'start-up', startMs, endMs: upMs },
    { phase: 'start-up', startMs, endMs: upMs + SETTLE_MS.start, isSettling: true },
  ];
  let allUpMs: number | undefined;
  for (const { lifetime, upMs } of started) {
    const isInStep = lifetime.period.startMs <= (allUpMs ?? input.startMs) + STEP_MS.start;
    // Only nodes that are up in the first third of the logs count: workers that are started throughout a job
    // form no cluster.
    if (isInStep && upMs - input.startMs <= lengthOf(input) / 3) allUpMs = Math.max(upMs, allUpMs ?? upMs);
  }
  const ofNodes = byNode.flatMap(([lifetime]) => {
    if (lifetime?.start === undefined) return [];
    const { node, start } = lifetime;
    const upMs = Math.max(cameUp(run, lifetime) ? start.upMs : -Infinity, allUpMs ?? -Infinity);
    const startMs = Math.max(node.period?.startMs ?? upMs, input.startMs);
    return upMs < startMs ? [] : stretchesTo(startMs, upMs).map((stretch) => ({ ...stretch, node }));
  });
  return [...(allUpMs === undefined ? [] : stretchesTo(input.startMs, allUpMs)), ...ofNodes];
}

/** Whether a process got past its start: it logged later on, or it was ready and the other logs go on. */
function cameUp(run: Run, { start, end, next, period, rows }: Lifetime): boolean {
  if (start === undefined) return false;
  const settledMs = start.upMs + SETTLE_MS.start;
  if (period.endMs > settledMs) return true;
  const last = rows.at(-1) ?? 0;
  if (end?.how === 'exit' || run.kindOf(last).errorScore >= ERROR) return false;
  return next !== undefined || (run.period?.endMs ?? 0) > settledMs;
}

/** The lifetimes that ended on purpose, and whose successor came up. */
function plannedRestarts(run: Run, byNode: readonly (readonly Lifetime[])[]): Lifetime[] {
  const losses = once(() => run.signals.rowsWith(...LOSS_SIGNALS));
  const isBrief = ({ period, next }: Lifetime): boolean => {
    const overdue = { startMs: period.endMs + MAX_PLANNED_DOWN_MS, endMs: next?.period.startMs ?? 0 };
    return lengthOf(overdue) <= 0 || rowsWithin(run.table, losses(), overdue).length === 0;
  };
  const exits = byNode.flatMap((nodeLifetimes) =>
    nodeLifetimes.at(-1)?.end?.how === 'exit' ? (nodeLifetimes.at(-1) ?? []) : [],
  );
  // A restart is not harmless if another process dies during it and stays down.
  const endsAnother = ({ node, end, period, next }: Lifetime): boolean => {
    const upMs = next?.start?.upMs ?? period.endMs;
    const down = { startMs: end?.timeMs ?? period.endMs, endMs: upMs + IN_FLIGHT_MS };
    return exits.some((other) => other.node !== node && other.end && contains(down, other.end.timeMs));
  };
  const orderly = byNode.flatMap((nodeLifetimes) => {
    const stopped = nodeLifetimes.filter((lifetime) => lifetime.next && lifetime.end?.how === 'stop');
    const short = stopped.filter(({ period }) => lengthOf(period) <= MAX_LOOP_LIFETIME_MS);
    return short.length >= MIN_LOOP ? [] : stopped;
  });
  return [
    ...orderly.filter(
      (lifetime) => !followsError(run, lifetime) && lifetime.next && !failsToStart(lifetime.next),
    ),
    ...rollingRestart(run, byNode),
  ].filter((lifetime) => isBrief(lifetime) && !endsAnother(lifetime));
}

/** Once the node is up again, a new error of another node is more likely the result of what was deployed. */
function aroundRestart({ node, period, end, next }: Lifetime): Stretch[] {
  const [phase, startMs] = ['planned restart', end?.timeMs ?? period.endMs] as const;
  const upMs = next?.start?.upMs ?? period.endMs;
  const endMs = upMs + SETTLE_MS.restart;
  return [
    { phase, startMs, endMs: upMs + IN_FLIGHT_MS, away: node },
    { phase, startMs, endMs, isSettling: true, away: node },
    { phase, startMs, endMs, node },
  ];
}

/** Some software logs nothing when it is stopped. Its restarts were planned if several nodes took turns, once each. */
function rollingRestart(run: Run, byNode: readonly (readonly Lifetime[])[]): Lifetime[] {
  const silent = new Set(Array.from(run.signals.rowsWith('stops-unannounced'), (row) => run.nodeOf(row)));
  const restarted = byNode.flatMap(([lifetime, ...later]) =>
    lifetime && later.length === 1 && lifetime.end === undefined && silent.has(lifetime.node) ? lifetime : [],
  );
  const times = restarted.map(({ next }) => next?.period.startMs ?? 0).sort((a, b) => a - b);
  const tookTurns = times.every((timeMs, i) => timeMs - (times[i - 1] ?? -Infinity) >= SETTLE_MS.start);
  return restarted.length > 1 && tookTurns ? restarted : [];
}

/** Whether a process logged an error just before its stop that nobody had logged until shortly before. */
function followsError(run: Run, { rows, end }: Lifetime, untilMs = Infinity): boolean {
  const { table } = run;
  if (end === undefined) return false;
  const before = rowsWithin(table, rows, { startMs: end.timeMs - CAUSE_MS, endMs: end.timeMs });
  return before.subarray(0, before.indexOf(end.row)).some((row) => {
    const log = run.kindOf(row);
    if (log.errorScore < ERROR || table.timeOf(row) >= untilMs || hasSignal(run, row, LOSS_SIGNALS))
      return false;
    return countBefore(table, rowsOfRun(run, log.rows), end.timeMs - MAX_PLANNED_DOWN_MS) === 0;
  });
}

/** Each node's last orderly stop, and for all nodes the time from the first of the stops with which the logs end. */
function teardownOf(run: Run, lifetimes: readonly Lifetime[]): { stretches: Stretch[]; stopped: Lifetime[] } {
  const endMs = run.period?.endMs ?? 0;
  const stops = lifetimes
    .flatMap((lifetime) =>
      lifetime.end?.how === 'stop' && !lifetime.next ? { lifetime, timeMs: lifetime.end.timeMs } : [],
    )
    .sort((a, b) => b.timeMs - a.timeMs);
  let firstMs = Infinity;
  for (const { lifetime, timeMs } of run.isWhole ? stops : [])
    if (lifetime.period.endMs >= Math.min(firstMs, endMs) - STEP_MS.stop) firstMs = timeMs;
  const orderly = stops.filter(
    ({ lifetime, timeMs }) => !followsError(run, lifetime, timeMs > firstMs ? firstMs : Infinity),
  );
  const isOrderly = orderly.some(({ timeMs }) => timeMs === firstMs);
  const teardowns = orderly.map(
    ({ lifetime: { node }, timeMs }): Stretch => ({ phase: 'teardown', startMs: timeMs, endMs, node }),
  );
  return {
    stretches: isOrderly ? [...teardowns, { phase: 'teardown', startMs: firstMs, endMs }] : teardowns,
    stopped: orderly.map(({ lifetime }) => lifetime),
  };
}

/** A leader that hands over on purpose causes the same complaints as one that is restarted. */
function transfers(run: Run): Stretch[] {
  const rows = timedRows(run.table, run.signals.rowsWith('leadership-transferred'));
  if (rows.length > MAX_TRANSFER_LINES) return [];
  return Array.from(rows)
    .filter((row) => run.kindOf(row).errorScore < ERROR && !hasSignal(run, row, ['process-stopping']))
    .map((row) => run.table.timeOf(row))
    .map((startMs) => ({ phase: 'planned restart', startMs, endMs: startMs + SETTLE_MS.transfer }));
}
