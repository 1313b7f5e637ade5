/**
 * Runs two operations once under a schedule. A schedule runs them one after the other, both at once, or with stops:
 * the first operation is held at one of its steps (a request or call), the second runs until it ends or is blocked,
 * and the first is released. The background is the work that belongs to neither operation.
 */

import { AsyncLocalStorage } from 'node:async_hooks';
import { performance } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Order, PairRun, Step } from './pair-run.ts';
import type { RaceSources, RunScope } from './race-sources.ts';
import { Sleeps } from './sleeps.ts';
import { Traffic } from './traffic.ts';
import type { RaceResult } from './types.ts';
import { Waits } from './waits.ts';

/** The operations of a run that is given up get this long to end, so that none is torn down amid its work. */
const GRACE_MS = 1_500;
/** The background may take this long to reach a stop after the operation has ended. */
const LATE_STOP_MS = 150;
/**
 * The longest pause expected between two steps is the longest silence of a serial run times `factor`, plus `extraMs`.
 */
const PAUSE = { factor: 1.5, extraMs: 5 };

export interface Operations {
  /** @returns the result, once the operation has ended. The promise never rejects. */
  run(name: string): Promise<RaceResult>;
  onEnded(name: string, result: RaceResult): void;
}

export type RunRecord = Pick<
  PairRun,
  'entries' | 'solo' | 'profiles' | 'hung' | 'miss' | 'heldMs' | 'unseen'
>;

/** No event is still held when the promise settles. @throws the reason of the signal */
export async function runSchedule(
  sources: RaceSources,
  order: Order,
  calls: Operations,
  signal: AbortSignal,
): Promise<RunRecord> {
  const { schedule, pace, isTraced } = order;
  using scope = sources.begin(schedule.names, { isTraced, findsUnseen: pace === undefined });
  await using scheduled = new ScheduledRun(sources, scope, order, calls, signal);
  return await scheduled.run();
}

class ScheduledRun implements AsyncDisposable {
  readonly #sources: RaceSources;
  readonly #scope: RunScope;
  readonly #order: Order;
  readonly #calls: Operations;
  readonly #traffic: Traffic;
  readonly #waits: Waits;
  readonly #resources = new DisposableStack();
  readonly #started = new Map<string, Promise<void>>();
  readonly #ended = new Set<string>();
  /** The second operation may be started from a step of the first, whose context it must not get. */
  readonly #inOwnContext = AsyncLocalStorage.snapshot();
  #isComplete = false;
  #heldMs = 0;

  constructor(sources: RaceSources, scope: RunScope, order: Order, calls: Operations, signal: AbortSignal) {
    [this.#sources, this.#scope, this.#order, this.#calls] = [sources, scope, order, calls];
    const traffic = new Traffic(scope.whoOf);
    const sleeps = this.#resources.use(new Sleeps(sources.tasks));
    this.#resources.use(sources.journal.watch(traffic));
    this.#traffic = traffic;
    this.#waits = new Waits({
      traffic,
      scope,
      sleeps,
      signal,
      pace: order.pace,
      hasEnded: (name) => this.#ended.has(name),
    });
  }

  async run(): Promise<RunRecord> {
    const { names, isTogether, stops } = this.#order.schedule;
    const solo = stops.length === 0 && !isTogether ? await this.#inSeries() : [];
    const miss = stops.length > 0 ? await this.#switch() : undefined;
    for (const name of names) this.#start(name);
    await this.#waits.untilEnded(names);
    await this.#waits.untilRested(names);
    this.#isComplete = true;
    return {
      solo,
      miss,
      heldMs: this.#heldMs,
      entries: [...this.#traffic.entries],
      profiles: new Map(names.map((name) => [name, { ...this.#traffic.activityOf(name) }])),
      hung: names.filter((name) => !this.#ended.has(name)),
      unseen: this.#scope.unseen(),
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#resources.dispose();
    if (this.#isComplete) return;
    const timer = new AbortController();
    await Promise.race([Promise.all(this.#started.values()), sleep(GRACE_MS, undefined, timer)]);
    timer.abort();
  }

  #start(name: string): void {
    if (this.#started.has(name) || this.#resources.disposed) return;
    const run = (): Promise<RaceResult> =>
      this.#sources.tasks.run(this.#scope.tasks.get(name), () => this.#calls.run(name));
    this.#traffic.touch(name);
    const ended = this.#inOwnContext(run).then((result) => {
      if (!this.#isComplete) this.#calls.onEnded(name, result);
      this.#traffic.touch(name);
      this.#traffic.entries.push({ what: 'ends', who: name });
      this.#ended.add(name);
      this.#waits.wake();
    });
    this.#started.set(name, ended);
  }

  /** Runs the first operation to its end. @returns the steps until then */
  async #inSeries(): Promise<Step[]> {
    const first = this.#order.schedule.names.slice(0, 1);
    for (const name of first) this.#start(name);
    await this.#waits.untilEnded(first);
    await this.#waits.untilRested(first);
    return [...this.#traffic.steps];
  }

  /** Takes the operations through their stops. */
  async #switch(): Promise<PairRun['miss']> {
    const { names, stops } = this.#order.schedule;
    const [first = '', second = ''] = names;
    const { delayMs } = this.#order;
    const [one, two] = stops.map((stop, i) => {
      const armed = this.#traffic.stopAt(stop, () => {
        if (i === 0 && delayMs === undefined) this.#start(second);
        this.#waits.wake();
      });
      this.#resources.defer(armed.release);
      return armed;
    });
    const isReached = (): boolean => one?.isReached === true;
    this.#start(first);
    await this.#waits.untilEnded([first], isReached);
    await this.#waits.untilRested([first], isReached);
    if (stops[0]?.who === undefined && !isReached()) await sleep(LATE_STOP_MS);
    if (!isReached()) {
      for (const stop of [one, two]) stop?.release();
      return 'unreached';
    }
    const stoppedMs = performance.now();
    if (delayMs !== undefined) {
      await this.#waits.untilEnded([second], () => performance.now() - stoppedMs >= delayMs);
      for (const stop of [one, two]) stop?.release();
      await this.#inSeries();
      return undefined;
    }
    for (let stopped = one?.who; ; stopped = one?.who) {
      const hasTurned = (): boolean => one?.who !== stopped;
      await this.#runAlone(stopped === second ? first : second, () => hasTurned() || two?.isReached === true);
      if (!hasTurned()) break;
    }
    // The idle operation may be waiting in the queue of a client that both share. Delaying the replies lets each
    // operation queue its next request first, so that the two alternate.
    if (two === undefined && this.#traffic.entries.at(-1)?.what === 'idle')
      one?.slowDown(this.#longestPauseMs);
    const miss = this.#hasPassed(second) ? 'passed' : undefined;
    this.#heldMs = performance.now() - stoppedMs;
    one?.release();
    if (two?.isReached) await this.#runAlone(first);
    two?.release();
    return miss;
  }

  get #longestPauseMs(): number {
    const silences = this.#order.pace?.profiles.values().map(({ silenceMs }) => silenceMs) ?? [];
    return PAUSE.factor * Math.max(0, ...silences) + PAUSE.extraMs;
  }

  async #runAlone(name: string, isOver: () => boolean = () => false): Promise<void> {
    this.#start(name);
    const what = await this.#waits.untilBlocked(name, this.#order.isImpatient === true, isOver);
    if (what) this.#traffic.entries.push({ what, who: name });
    else await this.#waits.untilRested([name], isOver);
  }

  /** Whether the step at the first stop was synchronous, and came before the other operation had ended. */
  #hasPassed(other: string): boolean {
    const [stop] = this.#order.schedule.stops;
    const first = this.#traffic.entries.find(
      ({ what, who, step }) =>
        (what === 'ends' && who === other) ||
        (who === stop?.who && step?.index === stop?.after && step?.event.isUnsafe),
    );
    return first?.step !== undefined;
  }
}
