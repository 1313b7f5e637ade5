import { distinct, groupBy, soleItem, tally } from '../../common/collections.ts';
import type { Node } from '../../system/node.ts';
import {
  AFTERMATH_MS,
  CLOCK_TOLERANCE_MS,
  MIN_OUTAGE_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
} from '../read/time-scales.ts';
import { type Ending, recoversAfter } from './endings.ts';
import type { Run } from './node-log.ts';

/** A run with the way it ended. */
export type EndedRun = Run & Ending;

interface Restart {
  readonly run: EndedRun;
  /** When it was first reported unreachable; `upMs` if it never was. */
  readonly downMs: number;
  readonly upMs: number;
}

/** A rolling restart needs this many nodes. Two suffice if the restart is quick, or if they are the whole cluster. */
const MIN_NODES = 3;

/**
 * Finds the abrupt endings that are steps of a rolling restart or a deployment: several nodes restart once each, one at
 * a time. They look abrupt because some software logs nothing when it is stopped.
 */
export function rollingRestarts(runs: readonly EndedRun[]): Set<EndedRun> {
  const restarts = runs.flatMap(asRestart).sort((a, b) => a.upMs - b.upMs);
  const clusters = [...groupBy(restarts, ({ run }) => run.log.node.cluster).values()];
  // If its peers log their shutdowns, a node that does not has crashed, even during a rolling restart.
  const silent = new Set(
    clusters.filter((own) => own.filter(hasShutdownLine).length * 2 < own.length).flat(),
  );
  const sizes = tally(distinct(runs.map(({ log }) => log.node)).map(({ cluster }) => cluster));
  const isWholeCluster = (round: readonly Restart[]): boolean =>
    sizes.get(soleItem(round.map(({ run }) => run.log.node.cluster)) ?? '') === round.length;
  const planned = [...clusters, restarts]
    .flatMap(roundsOf)
    .flatMap((round) =>
      round.filter(
        (one) =>
          silent.has(one) &&
          round.length >= (isQuick(one) || isWholeCluster(round) ? MIN_NODES - 1 : MIN_NODES),
      ),
    );
  return new Set(planned.map(({ run }) => run).filter(({ ending }) => ending === 'abrupt'));
}

function asRestart(run: EndedRun): Restart[] {
  const { log, nextStart, ending, endMs } = run;
  if (nextStart === undefined || (ending !== 'abrupt' && ending !== 'graceful')) return [];
  const upMs = nextStart.timeMs;
  const downMs = log.reports(endMs, upMs)[0]?.timeMs ?? upMs;
  return upMs - downMs < AFTERMATH_MS ? [{ run, downMs, upMs }] : [];
}

function hasShutdownLine({ run }: Restart): boolean {
  return run.endLine !== undefined;
}

function isQuick({ run, downMs, upMs }: Restart): boolean {
  return upMs - downMs < REACTION_MS && upMs - run.endMs < MIN_OUTAGE_MS && !recoversAfter(run);
}

/** Splits restarts, in time order, into rounds in which each node is back before the next one goes down. */
function roundsOf(restarts: readonly Restart[]): Restart[][] {
  const rounds: Restart[][] = [];
  let nodes = new Set<Node>();
  for (const restart of restarts) {
    const round = rounds.at(-1);
    const last = round?.at(-1);
    const { node } = restart.run.log;
    if (round && last && !nodes.has(node) && isNextInTurn(last, restart)) round.push(restart);
    else {
      rounds.push([restart]);
      nodes = new Set();
    }
    nodes.add(node);
  }
  return rounds;
}

function isNextInTurn(last: Restart, { downMs, upMs }: Restart): boolean {
  return (
    upMs - last.upMs >= CLOCK_TOLERANCE_MS &&
    downMs >= last.upMs - SAME_MOMENT_MS &&
    downMs - last.upMs < AFTERMATH_MS
  );
}
