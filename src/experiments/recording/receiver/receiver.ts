/**
 * The OpenTelemetry (OTLP) endpoint of a recording. Each export, which is one batch of traces, logs or metrics, is
 * saved in the folder of the run that it belongs to. A refused export marks the recording as incomplete.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { errorMessage } from '#common/errors';
import type { OtlpSignal } from '#formats/otlp/schema';
import type { Folders } from '../folders.ts';
import { firstReadyMs, readExport, splitExport } from './export-body.ts';
import { GRPC, isGrpc } from './grpc.ts';
import { HTTP, looksLikeExport } from './http.ts';
import type { ExportRequest, ExportResponse, Protocol } from './protocol.ts';
import { MAX_BODY_BYTES, Refusal, tooLarge } from './refusal.ts';
import { listen, type SharedPort } from './shared-port.ts';

/** The limit on all bodies that are arriving at one time. */
const MAX_HELD_BYTES = 4 * MAX_BODY_BYTES;
/** The statuses of requests that are not exports, so that refusing them loses nothing. */
const NOT_AN_EXPORT = new Set([403, 404, 405]);
/**
 * The silence after which no more exports are expected. It is longer than the interval at which spans and logs are
 * exported.
 */
const QUIET_MS = 500;
/** How much longer exports that keep coming are waited for. */
const MAX_BUSY_MS = 2_500;
/**
 * The longest plausible delay of an export, just above the SDKs' default interval of 5 s. A longer delay comes from a
 * wrong clock.
 */
const MAX_DELAY_MS = 5_500;
const POLL_MS = 25;
const NO_TLS =
  'a sender used TLS, which is not received. Give its exporter an http:// endpoint, or set its option "insecure".';

/** The spans, log records and metrics that were written, and the requests that were refused. */
export type ExportCounts = Record<OtlpSignal | 'refused', number>;

export function noExports(): ExportCounts {
  return { traces: 0, logs: 0, metrics: 0, refused: 0 };
}

/** Receives OTLP over HTTP and gRPC, and acknowledges an export once it is a line of its signal's file. */
export class Receiver {
  readonly counts: ExportCounts;
  readonly #folders: Folders;
  readonly #onProblem: (problem: string) => void;
  #port: SharedPort | undefined;
  #pending = 0;
  #heldBytes = 0;
  /** When spans or logs last arrived. Metrics keep coming while their process is idle. */
  #lastMs = 0;
  /** The longest that a sender has held back a span or a log record. */
  #delayMs = 0;

  /** @param counts the totals to which this receiver adds */
  constructor(folders: Folders, onProblem: (problem: string) => void, counts: ExportCounts = noExports()) {
    this.counts = counts;
    this.#folders = folders;
    this.#onProblem = onProblem;
  }

  /** @returns the endpoint for senders on this machine @throws UserError if the address cannot be used */
  async listen(host: string, port: number): Promise<string> {
    this.#port = await listen(host, port, {
      onRequest: (request, response) => void this.#answer(request, response),
      onTls: () => this.#countRefusal(true, NO_TLS),
    });
    return this.#port.endpoint;
  }

  /**
   * Waits until no spans or logs have arrived for a moment, or for a few seconds if they keep coming.
   * @param isLast whether the senders are about to be stopped. The wait then also covers the longest delay seen so
   * far.
   */
  async settle(isLast: boolean): Promise<void> {
    const startMs = performance.now();
    const dueMs = (): number => startMs + QUIET_MS + (isLast ? Math.max(0, this.#delayMs - QUIET_MS / 2) : 0);
    const isBusy = (): boolean =>
      this.#pending > 0 || performance.now() < Math.max(dueMs(), this.#lastMs + QUIET_MS);
    while (isBusy() && performance.now() < dueMs() + MAX_BUSY_MS) await sleep(POLL_MS);
  }

  async close(): Promise<void> {
    await this.#port?.close();
    this.#port = undefined;
  }

  async #answer(request: ExportRequest, response: ExportResponse): Promise<void> {
    const protocol = isGrpc(request) ? GRPC : HTTP;
    let refusal: Refusal | undefined;
    this.#pending++;
    try {
      await this.#save(request, protocol);
    } catch (error) {
      refusal = error instanceof Refusal ? error : new Refusal(500, errorMessage(error));
      const problem = `refused a request (${protocol.statusName(refusal)}): ${refusal.message}`;
      const isMisdirected = refusal.status === 404 && looksLikeExport(request);
      // Status 503 stands for a failed write, which the folder has already reported.
      this.#countRefusal(
        isMisdirected || !NOT_AN_EXPORT.has(refusal.status),
        refusal.status === 503 ? undefined : problem,
      );
    }
    this.#pending--;
    protocol.reply(request, response, refusal);
  }

  #countRefusal(isExport: boolean, problem: string | undefined): void {
    this.counts.refused++;
    if (isExport) this.#folders.current.hasLostExports = true;
    if (problem !== undefined) this.#onProblem(problem);
  }

  async #save(request: ExportRequest, protocol: Protocol): Promise<void> {
    const signal = protocol.signalOf(request);
    const whole = readExport(protocol.payloadOf(request, await this.#readBody(request, protocol)), signal);
    const folders = this.#folders;
    const parts = folders.hasEarlierRuns
      ? splitExport(whole, signal, (timeMs) => folders.at(timeMs))
      : new Map([[folders.current, whole]]);
    for (const [folder, { line, items }] of parts) {
      const problem = items === 0 ? undefined : folder.append(`${signal}.jsonl`, `${line}\n`);
      if (problem !== undefined) throw new Refusal(503, problem);
      this.counts[signal] += items;
    }
    if (signal === 'metrics') return;
    this.#lastMs = performance.now();
    const delayMs = Date.now() - firstReadyMs(whole, signal);
    if (delayMs <= MAX_DELAY_MS) this.#delayMs = Math.max(this.#delayMs, delayMs);
  }

  async #readBody(request: ExportRequest, protocol: Protocol): Promise<Buffer> {
    const checkSize = (bytes: number): void => {
      if (bytes > MAX_BODY_BYTES) throw tooLarge('the body');
    };
    checkSize(protocol.declaredBytes(request, Buffer.alloc(0)));
    const chunks: Buffer[] = [];
    let bytes = 0;
    try {
      for await (const chunk of request.iterator({ destroyOnReturn: false })) {
        bytes += chunk.length;
        this.#heldBytes += chunk.length;
        if (chunks.push(chunk) === 1) checkSize(protocol.declaredBytes(request, chunk));
        checkSize(bytes - protocol.prefixBytes);
        if (this.#heldBytes > MAX_HELD_BYTES)
          throw new Refusal(429, 'too much is arriving at once. Retry, or send smaller batches.');
      }
      // In HTTP/2 a stream that is reset ends like any other.
      if (!request.aborted) return Buffer.concat(chunks);
    } catch (error) {
      if (error instanceof Refusal) throw error;
    } finally {
      this.#heldBytes -= bytes;
    }
    throw new Refusal(
      400,
      'the connection ended inside the body. Let the sender shut down its SDK before it exits.',
    );
  }
}
