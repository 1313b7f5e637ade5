/**
 * Finds the unplanned times in which a node was down or silent: an end of its process, a loop of restarts, or
 * a gap in its log. A lifetime is the records of one process. A loss is a period in which other nodes
 * complained that they could not reach the node, and confirms a downtime.
 */

import { tally } from '#common/collections';
import { lengthOf, overlap, type Period, unionOf } from '#common/interval';
import { rowsWithin } from '#common/time-order';
import { injectionsOf } from '../../run/injections.ts';
import { endAfter, type NodeLog, type Run } from '../../run/run.ts';
import { EXIT_SIGNALS, failsToStart, type Lifetime, MIN_LOOP } from './lifetimes.ts';
import type { Loss } from './losses.ts';
import type { Phases } from './phases.ts';
import { hasSignal } from './signal-rows.ts';
import { findSilences, type Silence } from './silences.ts';

interface Common {
  readonly node: NodeLog;
  readonly period: Period;
  /** The record that best shows the downtime. */
  readonly row: number;
  /** What the node's peers logged about it at that time. */
  readonly loss: Loss | undefined;
}

export type Downtime = Common &
  (
    | { readonly type: 'end'; readonly lifetime: Lifetime }
    /** Each of `lifetimes` was followed by another. */
    | { readonly type: 'loop'; readonly lifetimes: readonly Lifetime[] }
    /** The node refuses connections and logs exits, but no start that the catalog recognizes. */
    | { readonly type: 'exits'; readonly count: number }
    | { readonly type: 'silence'; readonly silence: Silence }
  );

/** Clocks differ, so the complaints of peers may lie this far before or after a downtime. */
const SLACK_MS = 5_000;
/** A log that ends closer to the end of the input may just have been copied earlier. */
const MIN_ABSENCE_MS = 8_000;

/** Where more logs of a service than this end early, its nodes are workers that come and go. */
const MAX_EARLY_ENDS = 3;

export function findDowntimes(
  run: Run,
  lifetimes: readonly Lifetime[],
  losses: readonly Loss[],
  phases: Phases,
): Downtime[] {
  const lossesOf = Map.groupBy(losses, ({ peer }): string | undefined => peer);
  const names = new Set(run.nodes.map(({ name }) => name));
  const unknown = losses.filter(({ peer }) => !names.has(peer));
  const serviceOf = ({ name = '' }: NodeLog): string => run.loaded.inputs.map.serviceOf(name);
  const lastMs = (run.period?.endMs ?? 0) - MIN_ABSENCE_MS;
  const earlyEnds = tally(run.nodes.filter(({ period }) => period && period.endMs < lastMs).map(serviceOf));
  const goesOn = unionOf(
    run.nodes.flatMap(({ period }) =>
      period && lengthOf(period) >= MIN_ABSENCE_MS ? { ...period, endMs: period.endMs - MIN_ABSENCE_MS } : [],
    ),
  );
  const { explains, wasKilled } = injectionsOf(run);
  const isKilled = ({ node, period, next }: Lifetime): boolean =>
    next !== undefined && wasKilled(node.name, { startMs: period.endMs, endMs: next.period.startMs });
  return [...Map.groupBy(lifetimes, ({ node }) => node)].flatMap(([node, nodeLifetimes]) => {
    const lost = lossesOf.get(node.name) ?? [];
    const comeAndGo = (earlyEnds.get(serviceOf(node)) ?? 0) > MAX_EARLY_ENDS;
    const lossIn = (period: Period): Loss | undefined =>
      lost.find((loss) => overlap(loss.period, period, SLACK_MS));
    const silences = nodeLifetimes
      .flatMap((lifetime) => findSilences(run, lifetime, phases))
      .filter((silence) => lossIn(silence.period) || !(silence.isFinal && comeAndGo))
      .filter(({ period, usualMs }) => !explains(period, usualMs))
      .map((silence): Downtime => {
        const { row, period } = silence;
        return {
          type: 'silence',
          node,
          row,
          period,
          loss: silence.isAlone ? lossIn(period) : undefined,
          silence,
        };
      });
    const missedIn: MissedIn = (period, hasReturned) =>
      lossIn(period) ?? lostAddress(period, hasReturned, unknown);
    const restarted = nodeLifetimes.filter(
      (lifetime) => lifetime.next && !phases.planned.has(lifetime) && !isKilled(lifetime),
    );
    const loop = restarted.length >= MIN_LOOP ? loopOf(restarted, missedIn) : exitsOf(run, node, lost);
    if (loop !== undefined) return [loop, ...silences];
    const ends = nodeLifetimes
      .filter((lifetime) => !lifetime.next || restarted.includes(lifetime))
      .flatMap((lifetime) => endOf(run, lifetime, missedIn, goesOn) ?? []);
    return [...ends, ...silences];
  });
}

/**
 * Finds the loss of an unknown address that fits a downtime, since callers often know a node only by an
 * address that it never logs. The loss fits if it ends when the node returns or, for a node that stays down,
 * if refusals begin when the node ends.
 */
function lostAddress(
  { startMs, endMs }: Period,
  hasReturned: boolean,
  losses: readonly Loss[],
): Loss | undefined {
  const isNear = (aMs: number, bMs: number): boolean => Math.abs(aMs - bMs) <= SLACK_MS;
  return losses.find(({ period, problems, returnMs = period.endMs }) =>
    hasReturned
      ? period.startMs < endMs && isNear(returnMs, endMs)
      : problems.includes('refused') && isNear(period.startMs, startMs),
  );
}

type MissedIn = (period: Period, hasReturned: boolean) => Loss | undefined;

/** @param goesOn whether a log that has begun by a time goes on well after it. If none does, the nodes are jobs that ran in turn. */
function endOf(
  run: Run,
  lifetime: Lifetime,
  missedIn: MissedIn,
  goesOn: (timeMs: number) => boolean,
): Downtime | undefined {
  const { node, end, next } = lifetime;
  const row = end?.row ?? next?.start?.row;
  const startMs = end?.timeMs ?? lifetime.period.endMs;
  const endMs = next?.period.startMs ?? endAfter(run, lifetime.rows);
  if (row === undefined || (next === undefined && !run.isWhole)) return undefined;
  const loss = missedIn({ startMs, endMs }, next !== undefined);
  if (next === undefined) {
    // One of several runs is over, so a process that failed in it did not come back.
    const isAbsent =
      run.streams !== undefined ||
      (loss ? endMs - lifetime.period.endMs >= MIN_ABSENCE_MS : goesOn(lifetime.period.endMs));
    // A worker that has done its job stops, and nobody misses it.
    if (end?.how === 'stop' ? loss === undefined : !isAbsent && !failsToStart(lifetime)) return undefined;
  }
  // The last record of a quiet node may be much older than its end.
  const downMs = end ? startMs : Math.min(endMs, Math.max(startMs, loss?.period.startMs ?? endMs));
  return { type: 'end', node, row, period: { startMs: downMs, endMs }, loss, lifetime };
}

function loopOf(lifetimes: readonly Lifetime[], missedIn: MissedIn): Downtime | undefined {
  const [first, last] = [lifetimes[0], lifetimes.at(-1)?.next];
  const row = lifetimes.findLast(({ end }) => end)?.end?.row ?? first?.next?.start?.row;
  if (first?.next === undefined || last === undefined || row === undefined) return undefined;
  const period = { startMs: first.end?.timeMs ?? first.next.period.startMs, endMs: last.period.startMs };
  return { type: 'loop', node: first.node, row, period, loss: missedIn(period, true), lifetimes };
}

function exitsOf(run: Run, node: NodeLog, losses: readonly Loss[]): Downtime | undefined {
  const loss = losses.find(({ problems }) => problems.includes('refused'));
  if (loss === undefined) return undefined;
  const during = rowsWithin(run.table, node.rows, {
    ...loss.period,
    startMs: loss.period.startMs - SLACK_MS,
  });
  const exits = during.filter((row) => hasSignal(run, row, EXIT_SIGNALS));
  const same = exits.filter((row) => run.kindOf(row) === run.kindOf(exits.at(-1) ?? 0));
  const [row = 0, last = 0] = [same[0], same.at(-1)];
  const period = { startMs: run.table.timeOf(row), endMs: run.table.timeOf(last) };
  const isLoop = same.length >= MIN_LOOP && lengthOf(period) >= SLACK_MS;
  return isLoop ? { type: 'exits', node, row, period, loss, count: same.length } : undefined;
}
