import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { finished } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { errorCode, errorMessage, errorReason } from '../../common/problems.ts';
import { UserError } from '../../common/user-error.ts';
import { encodeStatus } from '../otlp/protobuf.ts';
import { SIGNALS, type Signal } from '../otlp/schema.ts';
import { MAX_BODY_BYTES, Refusal, readExport, tooLarge } from './export-body.ts';
import type { RecordingFolder } from './folder.ts';

const JSON_TYPE = 'application/json';
const PROTOBUF_TYPE = 'application/x-protobuf';
const EXTRA_HEADERS: Readonly<Record<number, object>> = {
  405: { allow: 'POST' },
  429: { 'retry-after': '1' },
  503: { 'retry-after': '5' },
};
/** The limit on all bodies that are arriving at one time. */
const MAX_HELD_BYTES = 4 * MAX_BODY_BYTES;
/** The statuses of requests that are not exports, so that refusing them loses nothing. */
const NOT_AN_EXPORT = new Set([403, 404, 405]);
/** Longer than the interval at which spans and logs are exported. */
const QUIET_MS = 500;
const MAX_WAIT_MS = 3_000;
const POLL_MS = 25;

/** Receives OTLP over HTTP, and acknowledges an export once it is a line of its signal's file. */
export class Receiver {
  /** The spans, log records and metrics that were written. */
  readonly counts: Record<Signal, number> = { traces: 0, logs: 0, metrics: 0 };
  refused = 0;
  /** Whether an export was refused. A retry cannot be told from a new export, so it does not undo this. */
  hasLostExports = false;
  readonly #server: Server;
  readonly #folder: RecordingFolder;
  readonly #onProblem: (problem: string) => void;
  #pending = 0;
  #heldBytes = 0;
  #lastMs = 0;

  constructor(folder: RecordingFolder, onProblem: (problem: string) => void) {
    this.#folder = folder;
    this.#onProblem = onProblem;
    this.#server = createServer((request, response) => void this.#answer(request, response));
    this.#server.on('clientError', (error, socket) => {
      if (errorCode(error) === 'HPE_PAUSED_H2_UPGRADE')
        onProblem(
          'a sender used gRPC, which is not received. Use its OTLP exporter for HTTP (http/protobuf).',
        );
      socket.end('HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n');
    });
  }

  /** @returns the endpoint for senders on this machine @throws UserError if the address cannot be used */
  async listen(host: string, port: number): Promise<string> {
    try {
      await once(this.#server.listen(port, host), 'listening');
    } catch (error) {
      throw new UserError(
        errorCode(error) === 'EADDRINUSE'
          ? `port ${port} on ${host} is in use, perhaps by a collector or another recording. Stop that, or pass --port 0 for a free port.`
          : `cannot listen on port ${port} of ${host}: ${errorReason(error)}. Pass an address of this machine as --host, and a port above 1023 as --port.`,
      );
    }
    const bound = this.#server.address();
    if (bound === null || typeof bound === 'string') throw new Error('the receiver has no port');
    const address = { '0.0.0.0': '127.0.0.1', '::': '::1' }[bound.address] ?? bound.address;
    return `http://${address.includes(':') ? `[${address}]` : address}:${bound.port}`;
  }

  /** Waits until no export has arrived for a moment, or for a few seconds if they keep coming. */
  async settle(): Promise<void> {
    const startMs = performance.now();
    const isBusy = (): boolean =>
      this.#pending > 0 || performance.now() < Math.max(startMs, this.#lastMs) + QUIET_MS;
    while (isBusy() && performance.now() < startMs + MAX_WAIT_MS) await sleep(POLL_MS);
  }

  async close(): Promise<void> {
    const closed = new Promise((resolve) => this.#server.close(resolve));
    this.#server.closeAllConnections();
    await closed;
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const type = request.headers['content-type']?.split(';')[0]?.trim().toLowerCase();
    const isJson = type !== PROTOBUF_TYPE;
    const send = (status: number, body: string | Uint8Array): void => {
      const headers = { 'content-type': isJson ? JSON_TYPE : PROTOBUF_TYPE, ...EXTRA_HEADERS[status] };
      response.writeHead(status, { ...headers, 'content-length': Buffer.byteLength(body) }).write(body);
      // The rest of a refused body is discarded first, so that the sender gets the answer and not a reset.
      finished(request.resume(), () => response.end());
    };
    this.#pending++;
    try {
      const { signal, isGzip } = checkRequest(request, type);
      const { line, items } = readExport(await this.#readBody(request), signal, { isJson, isGzip });
      const problem = items === 0 ? undefined : this.#folder.append(`${signal}.jsonl`, `${line}\n`);
      if (problem !== undefined) throw new Refusal(503, problem);
      this.counts[signal] += items;
      send(200, isJson ? '{}' : '');
    } catch (error) {
      const status = error instanceof Refusal ? error.status : 500;
      const message = errorMessage(error);
      this.refused++;
      this.hasLostExports ||= !NOT_AN_EXPORT.has(status);
      // The folder reports its own problems.
      if (status !== 503) this.#onProblem(`refused a request (${status}): ${message}`);
      send(status, isJson ? JSON.stringify({ message }) : encodeStatus(message));
    } finally {
      this.#pending--;
      this.#lastMs = performance.now();
    }
  }

  async #readBody(request: IncomingMessage): Promise<Buffer> {
    if (Number(request.headers['content-length']) > MAX_BODY_BYTES) throw tooLarge('the body');
    const chunks: Buffer[] = [];
    let bytes = 0;
    try {
      for await (const chunk of request.iterator({ destroyOnReturn: false })) {
        bytes += chunk.length;
        this.#heldBytes += chunk.length;
        if (bytes > MAX_BODY_BYTES) throw tooLarge('the body');
        if (this.#heldBytes > MAX_HELD_BYTES)
          throw new Refusal(429, 'too much is arriving at once. Retry, or send smaller batches.');
        chunks.push(chunk);
      }
      return Buffer.concat(chunks);
    } catch (error) {
      if (error instanceof Refusal) throw error;
      throw new Refusal(
        400,
        'the connection ended inside the body. Let the sender shut down its SDK before it exits.',
      );
    } finally {
      this.#heldBytes -= bytes;
    }
  }
}

function checkRequest(
  { url = '', method, headers }: IncomingMessage,
  type: string | undefined,
): { signal: Signal; isGzip: boolean } {
  // Browsers send it with every POST, even from a page whose name was made to resolve to this machine.
  if (headers.origin !== undefined)
    throw new Refusal(403, 'requests from web pages are not accepted. Send them through a collector.');
  const signal = SIGNALS.find((each) => url.split('?')[0] === `/v1/${each}`);
  if (signal === undefined)
    throw new Refusal(404, 'unknown path. Post to /v1/traces, /v1/logs or /v1/metrics.');
  if (method !== 'POST') throw new Refusal(405, `${method} is not supported. Use POST.`);
  if (type !== JSON_TYPE && type !== PROTOBUF_TYPE)
    throw new Refusal(415, `unsupported Content-Type. Send ${PROTOBUF_TYPE} or ${JSON_TYPE}.`);
  const encoding = headers['content-encoding']?.toLowerCase() || 'identity';
  if (encoding !== 'gzip' && encoding !== 'identity')
    throw new Refusal(415, 'unsupported Content-Encoding. Send the body with gzip, or uncompressed.');
  return { signal, isGzip: encoding === 'gzip' };
}
