/**
 * The waits within one run of a race: until an operation ends, until it is blocked by the other one, and until the
 * background (the work of neither operation) is quiet. Blocking cannot be seen directly, so it is inferred by
 * comparing with the pace: the silences and step counts of the serial runs, in which one operation ran after the
 * other.
 */

import { performance } from 'node:perf_hooks';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import type { Block, Pace } from './pair-run.ts';
import type { RunScope } from './race-sources.ts';
import type { Sleeps } from './sleeps.ts';
import type { Traffic } from './traffic.ts';

/**
 * An operation is blocked after `factor` times its longest silence in a serial run, and at least `minMs`. Once a
 * program was started the minimum is `ofProgramMs`, since a program may be slow to start.
 */
const QUIET = { factor: 3, minMs: 150, ofProgramMs: 500 };
/**
 * An operation hangs after `factor` times the longest serial run, and at least `minMs`. The wait is extended once if
 * the operation has a timer that is due within `backOffMs`.
 */
const HANG = { factor: 10, minMs: 5_000, backOffMs: 10_000 };
/** A timer that is due later than this is taken for a timeout, and not for a sleep. */
const LONGEST_SLEEP_MS = 2_000;
/**
 * The background is at rest after a silence of `quietMs`. Its requests are awaited for `requestMs`, an operation's
 * leftover timers if due within `timerMs`, and everything together for `mostMs`.
 */
const REST = { quietMs: 15, requestMs: 150, timerMs: 500, mostMs: 1_000 };
const POLL_MS = 2;
/** If a poll comes this late, this process has stalled, and the silence so far proves nothing. */
const STALL_MS = 50;

export interface WaitHost {
  readonly traffic: Traffic;
  readonly scope: RunScope;
  readonly sleeps: Sleeps;
  readonly pace: Pace | undefined;
  /** Aborted if the run is given up. */
  readonly signal: AbortSignal;
  hasEnded(name: string): boolean;
}

export class Waits {
  readonly #host: WaitHost;
  #wake: (() => void) | undefined;
  #stalledMs = 0;

  constructor(host: WaitHost) {
    this.#host = host;
  }

  /** Makes the current wait check its condition now. */
  wake(): void {
    this.#wake?.();
  }

  /**
   * Waits for operations to end, or until they count as hung. The first serial runs have no pace yet, so only the
   * time budget limits them.
   */
  async untilEnded(names: readonly string[], isOver: () => boolean = () => false): Promise<void> {
    const { pace, hasEnded, sleeps, scope } = this.#host;
    const hangMs = Math.max(HANG.minMs, HANG.factor * (pace?.longestRunMs ?? Infinity));
    const wait = (untilMs: number): Promise<void> =>
      this.#until(() => isOver() || names.every(hasEnded) || performance.now() > untilMs);
    await wait(performance.now() + hangMs);
    const wakings = names.map((name) =>
      hasEnded(name) ? 0 : sleeps.wakingMs(scope.tasks.get(name), HANG.backOffMs),
    );
    if (Math.max(0, ...wakings) > 0) await wait(Math.max(...wakings) + hangMs);
  }

  /**
   * Waits while one operation runs and the other is stopped.
   * @returns how the operation is blocked, or undefined if it has ended or `isOver` holds
   */
  async untilBlocked(name: string, isImpatient: boolean, isOver: () => boolean): Promise<Block | undefined> {
    const { traffic, sleeps, scope, pace, hasEnded } = this.#host;
    const usual = pace?.profiles.get(name) ?? { silenceMs: 0, steps: 0, repeats: 0 };
    const activity = traffic.activityOf(name);
    let slept = { afterMs: -1, untilMs: 0 };
    // Polling shows as two more repeated replies than usual, or as far more steps: over 12 where 2 are usual.
    const isPolling = (): boolean =>
      activity.repeats > usual.repeats + 1 || activity.steps > 3 * usual.steps + 6;
    const isAsking = (): boolean => traffic.unanswered().some(({ who }) => who === name);
    await this.untilEnded([name], () => {
      if (isOver() || isPolling()) return true;
      const quietMs = Math.max(
        scope.hasPrograms() ? QUIET.ofProgramMs : QUIET.minMs,
        QUIET.factor * usual.silenceMs,
      );
      const lastMs = Math.max(activity.lastMs, slept.untilMs, this.#stalledMs);
      if (performance.now() - lastMs < quietMs) return false;
      // With a request under way, a timer is that request's timeout. A second sleep with no step between polls
      // something in memory.
      if (isImpatient || isAsking() || slept.afterMs === activity.lastMs) return true;
      slept = { afterMs: activity.lastMs, untilMs: sleeps.wakingMs(scope.tasks.get(name), LONGEST_SLEEP_MS) };
      if (slept.untilMs > 0) traffic.entries.push({ what: 'sleeps', who: name });
      return slept.untilMs === 0;
    });
    if (hasEnded(name) || isOver()) return undefined;
    return isPolling() ? 'polling' : isAsking() ? 'unanswered' : 'idle';
  }

  /** Waits for the work that some operations have left, and for what that sets off. */
  async untilRested(names: readonly string[], isOver: () => boolean = () => false): Promise<void> {
    const { traffic, sleeps, scope, pace } = this.#host;
    const wakingMs = (withinMs: number): number =>
      Math.max(0, ...names.map((name) => sleeps.wakingMs(scope.tasks.get(name), withinMs)));
    const [startMs, dueMs] = [performance.now(), wakingMs(REST.timerMs)];
    const quietMs = pace?.hasBackground === false ? 0 : REST.quietMs;
    await nextTurn();
    await this.#until(() => {
      const timeMs = performance.now();
      if (isOver() || timeMs - startMs > REST.mostMs) return true;
      const isAwaited = traffic
        .unanswered()
        .some(
          ({ who, event, sentMs }) =>
            !event.wait && (who === undefined ? timeMs - sentMs < REST.requestMs : names.includes(who)),
        );
      const lastMs = Math.max(...[...names, undefined].map((who) => traffic.activityOf(who).lastMs));
      return !isAwaited && wakingMs(dueMs - timeMs) === 0 && timeMs - lastMs >= quietMs;
    });
  }

  async #until(isMet: () => boolean): Promise<void> {
    for (;;) {
      this.#host.signal.throwIfAborted();
      if (isMet()) return;
      const [startMs, { promise, resolve }] = [performance.now(), Promise.withResolvers<void>()];
      this.#wake = resolve;
      // `nextTurn` lets the event loop read what has arrived during the sleep, before the condition is checked again.
      await Promise.race([promise, sleep(POLL_MS).then(() => nextTurn())]);
      if (performance.now() - startMs > STALL_MS) this.#stalledMs = performance.now();
    }
  }
}
