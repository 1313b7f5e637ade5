/**
 * Tracks the delays (holds, pauses and the like) of the current run. All delays are ended before any process gets a
 * signal, so that no held operation is lost.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { nowMs } from '../clock.ts';
import type { Event } from '../events/event.ts';
import { isDelay } from '../faults/actions.ts';
import type { ArmedFault } from '../faults/armed-fault.ts';
import type { Firing } from '../faults/firing.ts';
import type { FileGuard } from '../preloads/guard/file-guard.ts';
import { postponeWatchers } from '../processes/posix-tree.ts';

/** A delay is recent for 250 ms after its end, since its operation and the steps that follow may still be due. */
const RECENT_MS = 250;
/** After the delays end, signals wait until no file has been written for 150 ms, but for 1,500 ms at most. */
const CATCH_UP = { quietMs: 150, mostMs: 1_500, pollMs: 10 };

export class Delays {
  readonly #guard: () => FileGuard | undefined;
  #faults: ArmedFault[] = [];
  #ending: Promise<void> | undefined;
  #isPostponing = false;

  constructor(guard: () => FileGuard | undefined) {
    this.#guard = guard;
  }

  get areActive(): boolean {
    return this.#firings.some(({ endMs }) => endMs === undefined);
  }

  /** Whether a delay is active, or has just ended. */
  get areRecent(): boolean {
    return this.#firings.some(({ endMs = Infinity }) => endMs > nowMs() - RECENT_MS);
  }

  isPaused(name: string): boolean {
    return this.#firings.some(
      ({ fault, hit, endMs }) => fault.action === 'pause' && endMs === undefined && hit.includes(name),
    );
  }

  /** Whether the `until` of some fault has matched this event. */
  haveAwaited(event: Event): boolean {
    return this.#faults.some(({ awaited }) => awaited === event);
  }

  /** Forgets the faults of the previous run. */
  beginRun(): void {
    this.#faults = [];
    this.#ending = undefined;
  }

  add(fault: ArmedFault): void {
    this.#faults.push(fault);
    void fault.fired.then(() => this.#postponeWatchers());
  }

  /** Ends the faults that have fired. Other faults may still fire. */
  release(): void {
    for (const fault of this.#faults) if (fault.firing) void fault.end();
  }

  /**
   * Ends all faults, and lets no further fault fire. Resolves once signals may be sent: at once, if no delay is recent.
   */
  end(): Promise<void> {
    for (const fault of this.#faults) void fault.end();
    if (this.areRecent)
      this.#ending ??= this.#catchUp().finally(() => {
        this.#ending = undefined;
      });
    return this.#ending ?? Promise.resolve();
  }

  get #firings(): Firing[] {
    return this.#faults.flatMap(({ fault, firing }) => (firing && isDelay(fault.action) ? firing : []));
  }

  async #catchUp(): Promise<void> {
    const startMs = nowMs();
    const endedMs = Math.max(...this.#firings.map(({ endMs = startMs }) => endMs));
    const quietAt = (): number => Math.max(endedMs, this.#guard()?.lastWriteMs ?? 0) + CATCH_UP.quietMs;
    while (nowMs() < Math.min(quietAt(), startMs + CATCH_UP.mostMs)) await sleep(CATCH_UP.pollMs);
    this.#guard()?.noteSignal();
  }

  async #postponeWatchers(): Promise<void> {
    if (this.#isPostponing || !this.areRecent) return;
    this.#isPostponing = true;
    using _postponed = postponeWatchers();
    while (this.areRecent) await sleep(RECENT_MS, undefined, { ref: false });
    this.#isPostponing = false;
  }
}
