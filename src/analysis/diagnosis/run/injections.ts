/**
 * The faults that `dsdebug` itself injected into a recorded run, such as kills and partitions. Their direct
 * effects, such as a refused connection to a killed service, are no bugs of the system, and the diagnosis
 * leaves them out.
 */

import type { Signal } from '#catalog/patterns/names';
import { memoizeWeakly } from '#common/collections';
import { contains, overlap, type Period } from '#common/interval';
import { ACTIONS, durationOf, hitsProcess } from '#experiments/faults/actions';
import { type FaultRecord, isKillNote } from '#formats/files/recording-manifest';
import { isGivenUp, isNoAnswer, isWire, wireMessageOf } from '#formats/logs/parsers/wire';
import { replicaTrafficOf } from '#telemetry/table/replica-traffic';
import { ALWAYS_SERIOUS } from './error-score.ts';
import { isAboutPeer } from './form-signals.ts';
import { stagesOf } from './recordings.ts';
import type { Run } from './run.ts';

/** A fault that fired, for as long as it had an effect. */
interface Injection extends Period {
  readonly fault: FaultRecord;
}

interface Injections {
  readonly periods: readonly Injection[];
  /** Whether a record only reports a fault: a lost or refused connection in its time, a request that it left unanswered, or the note of a kill. */
  isReport(row: number): boolean;
  /** Whether a service logged the row between being killed and being ready again. */
  isRestarting(row: number): boolean;
  /** Whether a node was killed at the beginning, at the end or in the middle of a period. */
  wasKilled(node: string | undefined, period: Period): boolean;
  /** Whether a request of this period may have waited for a fault. */
  delays(period: Period): boolean;
  /**
   * Whether a wait began and ended with a fault.
   * @param usualMs how long it takes in any case
   */
  explains(wait: Period, usualMs?: number): boolean;
}

/** A program reports a fault, and carries on after it, within this time. */
const NOTICE_MS = 1_000;
/** After a partition, a peer counts as lost until the next attempt to reach it. */
const RECONNECT_MS = 5_000;

export const injectionsOf: (run: Run) => Injections = memoizeWeakly((run: Run): Injections => {
  const { table, loaded } = run;
  const periods = loaded.inputs.recordings.flatMap(({ faults = [], teardown }) =>
    faults.flatMap((fault): Injection | [] => {
      const startMs = Date.parse(fault.fired_at ?? '');
      // A fault without an end outlasted its run, unless it takes no time.
      const lastMs =
        ACTIONS[fault.action].words.over === undefined
          ? startMs
          : (teardown?.endMs ?? startMs + (durationOf(fault) ?? 0));
      const endMs = Date.parse(fault.ended_at ?? '') || lastMs;
      return fault.fired && startMs <= endMs ? { fault, startMs, endMs } : [];
    }),
  );
  const isAmong = (names: readonly string[], node: string | undefined): boolean =>
    names.some((name) => node !== undefined && (name === node || loaded.nodes.named(name).includes(node)));
  const hits = ({ fault: { hit = [] } }: Injection, node: string | undefined): boolean => isAmong(hit, node);
  const kills = periods.filter(({ fault }) => fault.action === 'kill');
  const writerOf = (row: number): string | undefined => loaded.nodes.byStream[table.stream[row] ?? -1];
  const isLoss = (signals: readonly Signal[]): boolean =>
    signals.some(isAboutPeer) && !signals.some((signal) => ALWAYS_SERIOUS.includes(signal));
  const leftUnanswered = (injection: Injection, row: number): boolean => {
    const message = wireMessageOf(run.access.reader.event(row));
    if (message === undefined || !isNoAnswer(message)) return false;
    const { action, at = '' } = injection.fault;
    // The command reaches both sides of a partition, so its unanswered requests are failures of the system.
    if (injection.fault.apart) return replicaTrafficOf(loaded).foldOf.has(row);
    const isHit = hitsProcess(action)
      ? hits(injection, message.from) || hits(injection, message.to)
      : at.split(' ', 4)[3] === `#${message.connection}:`;
    // A delay closes no connection, but may make the asker give up.
    return isHit && (ACTIONS[action].isHarmful || isGivenUp(message));
  };
  return {
    periods,
    isReport(row) {
      const timeMs = table.timeOf(row);
      const during = periods.filter(
        ({ fault, startMs, endMs }) =>
          timeMs >= startMs && timeMs <= endMs + (fault.apart ? RECONNECT_MS : NOTICE_MS),
      );
      if (during.length === 0) return false;
      // A partition lasts until the command ends, but the stop that follows breaks connections by itself.
      if (during.every(({ fault }) => fault.apart) && stagesOf(run).isTeardown(row)) return false;
      if (isKillNote(table.formOf(row))) return true;
      if (isWire(table.formOf(row))) return during.some((injection) => leftUnanswered(injection, row));
      // Anybody may miss a process, but only its two ends notice what happens to a connection.
      const isConcerned = (injection: Injection): boolean => {
        const { action, apart } = injection.fault;
        return (
          hits(injection, writerOf(row)) || (apart ? isAmong(apart, writerOf(row)) : hitsProcess(action))
        );
      };
      return isLoss(run.signals.of(row)) && during.some(isConcerned);
    },
    isRestarting: (row) =>
      kills.some((kill) => contains(kill, table.timeOf(row)) && hits(kill, writerOf(row))),
    wasKilled: (node, period) => kills.some((kill) => overlap(kill, period, NOTICE_MS) && hits(kill, node)),
    delays: (period) => periods.some((injection) => overlap(injection, period)),
    explains: (wait, usualMs = 0) =>
      periods.some((injection) =>
        [wait.startMs, wait.endMs].every((timeMs) => contains(injection, timeMs, NOTICE_MS + 2 * usualMs)),
      ),
  };
});
