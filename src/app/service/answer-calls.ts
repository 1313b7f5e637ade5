/**
 * The worker thread's side of the MCP server. It runs the calls that the main thread sends, and reports their
 * progress and results. An *interim* answer is a rough result that the main thread uses if it has to stop the call.
 */

import type { MessagePort } from 'node:worker_threads';
import { errorMessage } from '#common/errors';
import { watchTemporaryFiles } from '#common/safety/output-file';
import { UserError } from '#common/user-error';
import { answerOf } from '../tools/call-tool.ts';
import { type FromWorker, processClockMs, type RunMessage, type ToWorker } from './messages.ts';
import type { CallControl, Service } from './service.ts';

/** Minimum time between two progress messages of one call. A call may report once per file. */
const PROGRESS_INTERVAL_MS = 50;

type Send = (message: FromWorker) => void;

/** The worker's side of a `WorkerService`: runs the calls that arrive on a port, concurrently. */
export function answerCalls(
  port: MessagePort,
  service: Service,
  warmUp: (signal: AbortSignal) => Promise<void>,
): void {
  const send: Send = (message) => port.postMessage(message);
  const running = new Map<number, AbortController>();
  watchTemporaryFiles((path, exists) => send({ type: 'temporary-file', path, exists }));
  port.on('message', async (request: ToWorker) => {
    // A warm-up ends with an error when it is canceled. Any other error recurs in a call, which reports it.
    if (request.type === 'warm-up')
      return warmUp(sharedSignal(new AbortController(), request.canceled)).catch(() => {});
    const { id } = request;
    if (request.type === 'cancel') return running.get(id)?.abort();
    const controller = new AbortController();
    running.set(id, controller);
    try {
      const control = controlOf(request, controller, send);
      control.signal?.throwIfAborted();
      send({ type: 'result', id, output: await service.run(request.name, request.input, control) });
    } catch (error) {
      const message = errorMessage(error);
      send({ type: 'error', id, message, isUserError: error instanceof UserError });
    } finally {
      running.delete(id);
    }
  });
}

function controlOf(request: RunMessage, controller: AbortController, send: Send): CallControl {
  const { id, deadlineMs, wantsProgress, canceled } = request;
  let sentAtMs = Number.NEGATIVE_INFINITY;
  const onProgress = (done: number, total: number): void => {
    if (performance.now() - sentAtMs < PROGRESS_INTERVAL_MS) return;
    sentAtMs = performance.now();
    send({ type: 'progress', id, done, total });
  };
  return {
    signal: sharedSignal(controller, canceled),
    ...(wantsProgress && { onProgress }),
    ...(deadlineMs !== undefined && {
      deadlineMs: deadlineMs - processClockMs() + performance.now(),
      offer: (result) => send({ type: 'interim', id, output: { ok: true, answer: answerOf(result) } }),
    }),
  };
}

/**
 * The controller's signal, with a `throwIfAborted` that also reads the flag that the main thread sets in shared
 * memory. Synchronous code thus notices a cancellation.
 */
function sharedSignal(controller: AbortController, canceled: Int32Array): AbortSignal {
  const { signal } = controller;
  signal.throwIfAborted = () => {
    if (Atomics.load(canceled, 0) === 1) controller.abort();
    if (signal.aborted) throw signal.reason;
  };
  return signal;
}
