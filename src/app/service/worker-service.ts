/**
 * The main thread's side of the MCP server's worker thread: sends it calls, cancels them, and replaces a worker
 * that hangs or dies. A *host* is the application that started the server. A call's *budget* is its time limit.
 */

import { addAbortListener } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Worker } from 'node:worker_threads';
import { removeQuietly } from '#common/cache/private-folder';
import { errorCode } from '#common/errors';
import { UserError } from '#common/user-error';
import { log } from '../tools/logger.ts';
import { runExperimentTool } from '../tools/run-experiment.ts';
import { type FromWorker, processClockMs, type RunMessage, type ToWorker } from './messages.ts';
import type { CallControl, InputOf, OutputOf, RequestName, Service } from './service.ts';

/** How long a canceled call may take to stop by itself. Replacing the worker loses what it keeps in memory. */
const CANCEL_GRACE_MS = 800;
/** How long canceled calls may take to stop before the process ends. */
const CLOSE_GRACE_MS = 200;

/**
 * How long after its deadline a call is given up. With the default budget of 45 s that makes 58 s, just before
 * hosts give up at about 60 s.
 */
const MAX_OVERRUN_MS = 13_000;
const MAX_TIMER_MS = 2 ** 31 - 1;
const OVERRUN =
  'The call was stopped because it ran far past its time budget. Pass fewer files or nodes, make one call at a time, or raise DSDEBUG_BUDGET_MS. The command line has no time budget.';

/** A call that the worker has not finished. */
interface PendingCall {
  request: RunMessage;
  onProgress: CallControl['onProgress'];
  resolve(output: OutputOf<RequestName>): void;
  reject(error: unknown): void;
  isCanceled: boolean;
  /** The rough answer that the call has offered, for use if the call is given up. */
  interim?: OutputOf<RequestName>;
}

/**
 * Runs a service in one long-lived worker thread, so that this thread answers pings and cancellations whatever a tool
 * does. The worker starts on first use or to warm up, and again after it has died. It is terminated if only canceled calls keep it
 * busy.
 *
 * The memory tools run there too: SQLite blocks while it waits for a lock, and a process must not open the database
 * twice, since closing one descriptor drops the POSIX locks of all.
 */
export class WorkerService implements Service {
  readonly #start: () => Worker;
  readonly #local: Service;
  #worker: Worker | undefined;
  /** The calls that were sent to the current worker. */
  readonly #running = new Map<number, PendingCall>();
  /** Calls that are held back until it is known whether the worker is replaced. */
  readonly #held = new Set<PendingCall>();
  /** The exit of every worker that is still alive, including terminated ones. */
  readonly #exits = new Set<Promise<void>>();
  /** The timer that replaces the worker. It runs while the worker has only canceled calls. */
  #grace: NodeJS.Timeout | undefined;
  #lastId = 0;
  /** Set by the first call, and on closing. */
  readonly #warmUpCanceled = sharedFlag();

  /**
   * @param start starts a worker that runs `answerCalls`
   * @param local a service in this thread. It lists the resources while no worker has had a call, because hosts ask
   * for them when they connect. It also runs experiments, which forward the messages of the user's programs: in the
   * worker, an analysis would delay those messages.
   */
  constructor(start: () => Worker, local: Service) {
    this.#start = start;
    this.#local = local;
  }

  async run<Name extends RequestName>(
    name: Name,
    input: InputOf<Name>,
    control: CallControl,
  ): Promise<OutputOf<Name>> {
    const isExperiment =
      name === 'callTool' && input && 'name' in input && input.name === runExperimentTool.name;
    if (isExperiment || (name === 'listResources' && (this.#worker === undefined || this.#lastId === 0)))
      return this.#local.run(name, input, control);
    const { signal, onProgress, deadlineMs } = control;
    signal?.throwIfAborted();
    Atomics.store(this.#warmUpCanceled, 0, 1);
    const request: RunMessage = {
      type: 'run',
      id: ++this.#lastId,
      name,
      input,
      deadlineMs: deadlineMs === undefined ? undefined : deadlineMs - performance.now() + processClockMs(),
      wantsProgress: onProgress !== undefined,
      canceled: sharedFlag(),
    };
    const { promise: output, resolve, reject } = Promise.withResolvers<OutputOf<RequestName>>();
    const call: PendingCall = { request, onProgress, resolve, reject, isCanceled: false };
    const overrunInMs = Math.min((deadlineMs ?? Infinity) + MAX_OVERRUN_MS - performance.now(), MAX_TIMER_MS);
    const overrun = setTimeout(() => this.#giveUp(call), Math.max(0, overrunInMs));
    using _canceling = signal && addAbortListener(signal, () => this.#cancel(call, signal.reason));
    this.#held.add(call);
    this.#dispatch();
    return (await output.finally(() => clearTimeout(overrun))) as OutputOf<Name>;
  }

  /** Starts the worker and lets it prepare until the first call arrives. Does nothing after the first call. */
  warmUp(): void {
    if (this.#worker !== undefined || Atomics.load(this.#warmUpCanceled, 0) === 1) return;
    try {
      this.#worker = this.#launch();
      this.#worker.postMessage({ type: 'warm-up', canceled: this.#warmUpCanceled } satisfies ToWorker);
    } catch {
      // The first call tries again, and reports the reason.
    }
  }

  /** Cancels all calls, ends the worker and removes its temporary files. */
  async close(): Promise<void> {
    Atomics.store(this.#warmUpCanceled, 0, 1);
    for (const call of [...this.#held, ...this.#running.values()])
      this.#cancel(call, new UserError('The server is shutting down.'));
    const untilMs = performance.now() + CLOSE_GRACE_MS;
    while (this.#running.size > 0 && performance.now() < untilMs) await sleep(5);
    this.#terminate();
    clearTimeout(this.#grace);
    await Promise.all(this.#exits);
  }

  /**
   * Stops a call that has run far past its deadline. The caller gets the interim answer if there is one, or else an
   * error.
   */
  #giveUp(call: PendingCall): void {
    if (call.interim !== undefined) call.resolve(call.interim);
    this.#cancel(call, new UserError(OVERRUN));
  }

  #cancel(call: PendingCall, reason: unknown): void {
    call.reject(reason);
    if (this.#held.delete(call) || call.isCanceled) return;
    call.isCanceled = true;
    Atomics.store(call.request.canceled, 0, 1);
    this.#worker?.postMessage({ type: 'cancel', id: call.request.id } satisfies ToWorker);
    this.#dispatch();
  }

  /**
   * Sends the held calls to the worker. If only canceled calls keep the worker busy, it waits instead, and replaces
   * the worker unless those calls stop in time.
   */
  #dispatch(): void {
    if (this.#running.size > 0 && this.#running.values().every(({ isCanceled }) => isCanceled)) {
      this.#grace ??= setTimeout(() => {
        this.#terminate();
        this.#dispatch();
      }, CANCEL_GRACE_MS);
      return;
    }
    clearTimeout(this.#grace);
    this.#grace = undefined;
    for (const call of this.#held) {
      this.#held.delete(call);
      try {
        this.#worker ??= this.#launch();
        this.#worker.postMessage(call.request);
        this.#running.set(call.request.id, call);
      } catch (error) {
        call.reject(new UserError(`The request could not be started: ${String(error)}.`));
      }
    }
  }

  #terminate(): void {
    void this.#worker?.terminate();
    this.#worker = undefined;
    this.#running.clear();
  }

  #launch(): Worker {
    const worker = this.#start();
    const temporaryFiles = new Set<string>();
    let failure: unknown;
    worker.on('message', (message: FromWorker) => {
      if (message.type !== 'temporary-file') this.#receive(message);
      else if (message.exists) temporaryFiles.add(message.path);
      else temporaryFiles.delete(message.path);
    });
    worker.on('error', (error) => {
      failure = error;
    });
    const exit = new Promise<void>((resolve) =>
      worker.once('exit', () => {
        for (const path of temporaryFiles) removeQuietly(path);
        if (worker === this.#worker) this.#onDeath(failure);
        this.#exits.delete(exit);
        resolve();
      }),
    );
    this.#exits.add(exit);
    return worker;
  }

  #receive(message: Exclude<FromWorker, { type: 'temporary-file' }>): void {
    const call = this.#running.get(message.id);
    if (call === undefined) return;
    if (message.type === 'progress') {
      if (!call.isCanceled) call.onProgress?.(message.done, message.total);
      return;
    }
    if (message.type === 'interim') {
      call.interim = message.output;
      return;
    }
    if (message.type === 'result') call.resolve(message.output);
    else call.reject(message.isUserError ? new UserError(message.message) : new Error(message.message));
    this.#running.delete(message.id);
    this.#dispatch();
  }

  #onDeath(failure: unknown): void {
    void log('error', 'the worker thread ended', { err: failure });
    for (const call of this.#running.values()) call.reject(new UserError(describeDeath(failure)));
    this.#worker = undefined;
    this.#running.clear();
    this.#dispatch();
  }
}

function sharedFlag(): Int32Array {
  return new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
}

function describeDeath(failure: unknown): string {
  const after =
    'The server still runs. Pasted text must be sent again, and a memory change may or may not be stored.';
  return errorCode(failure) === 'ERR_WORKER_OUT_OF_MEMORY'
    ? `The call ran out of memory. Pass fewer files or make one call at a time, or start the server with a larger heap (NODE_OPTIONS=--max-old-space-size=MEGABYTES). ${after}`
    : `The call was interrupted by an internal error (a bug in dsdebug, not in the arguments; see the server's log). Try again. ${after}`;
}
