/**
 * Makes one run of a race within the time that is left: calls `setup`, runs the two operations under a schedule,
 * calls `observe` and `check`, and then `teardown`. The operations' results and the observed state are copied as the
 * run's outcome.
 */

import { addAbortListener } from 'node:events';
import { performance } from 'node:perf_hooks';
import { clearTimeout, setTimeout } from 'node:timers';
import { describeError, snapshotWithBody, type Value } from './outcome.ts';
import { type Order, OutOfTime, type PairRun } from './pair-run.ts';
import type { RaceSources } from './race-sources.ts';
import { runSchedule } from './run-schedule.ts';
import type { RaceOptions, RaceResult } from './types.ts';

/**
 * A run that follows up a finding ignores the budget. It may take `factor` times the longest serial run, and at least
 * `minMs`.
 */
const PROOF = { factor: 30, minMs: 45_000 };
/** The time for a teardown after an abandoned run, since the teardown may be stuck for the same reason. */
const LAST_TEARDOWN_MS = 6_000;
/** A longer time would overflow a timer. */
const MAX_MS = 2 ** 31 - 1;

/** What is raced. */
export interface Subject
  extends Pick<RaceOptions, 'setup' | 'operations' | 'observe' | 'teardown' | 'check' | 'signal'> {
  /** The text that stands for an error in the outcome. By default, the error's name and message. */
  nameError?(error: unknown): string;
}

export class Runner {
  readonly #sources: RaceSources;
  readonly #subject: Subject;
  readonly #deadlineMs: number;

  constructor(sources: RaceSources, subject: Subject, budgetMs: number) {
    this.#sources = sources;
    this.#subject = subject;
    this.#deadlineMs = performance.now() + budgetMs;
  }

  /** @throws OutOfTime, the reason of the signal, or what `setup` or `teardown` throws */
  async run(order: Order): Promise<PairRun> {
    const { setup, teardown, signal: given } = this.#subject;
    const startMs = performance.now();
    const limitMs = order.isProof
      ? Math.max(PROOF.minMs, PROOF.factor * (order.pace?.longestRunMs ?? 0))
      : this.#deadlineMs - startMs;
    if (limitMs <= 0) throw new OutOfTime();
    using limit = limitOf(limitMs);
    const signal = AbortSignal.any([limit.signal, ...(given ? [given] : [])]);
    signal.throwIfAborted();
    const state = await this.#within(signal, () => setup?.());
    let run: Omit<PairRun, 'ms'>;
    try {
      run = await this.#race(order, state, signal);
    } catch (error) {
      using last = limitOf(LAST_TEARDOWN_MS);
      await this.#within(last.signal, () => teardown?.(state)).catch(() => {});
      throw error;
    }
    await this.#within(signal, () => teardown?.(state));
    return { ...run, ms: performance.now() - startMs };
  }

  async #race(order: Order, state: unknown, signal: AbortSignal): Promise<Omit<PairRun, 'ms'>> {
    const { operations, observe, check, nameError = describeError } = this.#subject;
    const copyOf = async (result: RaceResult, what: string): Promise<Value> =>
      'error' in result
        ? { error: nameError(result.error) }
        : { value: await snapshotWithBody(result.value, what) };
    /** A result is copied at once, since the other operation may change it. */
    const ended = new Map<string, { result: RaceResult; copy: Promise<Value> }>();
    const calls = {
      run: (name: string) => settle(() => operations[name]?.(state)),
      onEnded(name: string, result: RaceResult): void {
        const copy = copyOf(result, `The result of ${name}`);
        copy.catch(() => {});
        ended.set(name, { result, copy });
      },
    };
    const record = await runSchedule(this.#sources, order, calls, signal);
    // Whatever blocks an operation may also block the observer.
    const isWhole = record.hung.length === 0;
    const seen: RaceResult = isWhole ? await this.#within(signal, () => settle(() => observe?.(state))) : {};
    const names = Object.keys(operations).filter((name) => ended.has(name));
    const results = Object.fromEntries(names.map((name) => [name, ended.get(name)?.result ?? {}]));
    const copies = await this.#within(signal, () =>
      Promise.all(names.map(async (name) => [name, await ended.get(name)?.copy])),
    );
    const observed =
      'error' in seen
        ? `(fails: ${nameError(seen.error)})`
        : await this.#within(signal, () => snapshotWithBody(seen.value, 'The result of observe'));
    const isChecked = names.length === 2 && !('error' in seen);
    const checked: RaceResult = isChecked
      ? await this.#within(signal, () => settle(() => check?.({ results, observed: seen.value })))
      : {};
    const errorOf = (result: RaceResult): { error: unknown } | undefined =>
      'error' in result ? { error: result.error } : undefined;
    return {
      ...record,
      order,
      outcome: { results: Object.fromEntries(copies), ...(observed !== undefined && { observed }) },
      errors: new Map(
        Object.entries(results).flatMap(([name, one]) => ('error' in one ? [[name, one.error]] : [])),
      ),
      observeError: errorOf(seen),
      checkError: checked.value === false ? { error: 'it returned false' } : errorOf(checked),
    };
  }

  /**
   * Runs the user's code outside both operations, as task 0.
   * @throws the reason of the signal, without waiting any longer
   */
  async #within<Result>(signal: AbortSignal, work: () => Result): Promise<Awaited<Result>> {
    const { promise, resolve, reject } = Promise.withResolvers<Awaited<Result>>();
    this.#sources.tasks.run(0, () => Promise.try(work)).then(resolve, reject);
    using _listening = addAbortListener(signal, () => reject(signal.reason));
    return await promise;
  }
}

function settle(work: () => unknown): Promise<RaceResult> {
  return Promise.try(work).then(
    (value) => ({ value }),
    (error) => ({ error }),
  );
}

function limitOf(ms: number): Disposable & { readonly signal: AbortSignal } {
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(new OutOfTime()), Math.min(ms, MAX_MS));
  return { signal: controller.signal, [Symbol.dispose]: () => clearTimeout(timer) };
}
