import type { Logs } from './diagnose-logs.ts';
import { log4j, service } from './write-log.ts';

/** The callees of each service, in call order. `rates` has two instances. */
const CALLEES: Readonly<Record<string, readonly string[]>> = {
  gateway: ['checkout'],
  checkout: ['pricing', 'payments'],
  pricing: ['rates'],
  rates: [],
  payments: [],
};

/** The result of a request: an HTTP status, or no response and the error that the caller logs. */
type Outcome = { status: number; tookMs?: number } | { error: string; tookMs: number };

export interface CallTree {
  /** The outcome at `rates` of every `nth` request from second 100 to 160. */
  fault?: Outcome;
  nth?: number;
  /** The message that a caller logs for an error status. */
  errorMessage?: (status: number) => string;
  /** The maximum number of attempts per call to `rates`. */
  tries?: number;
  /** `plain`: Uvicorn's lines, with neither ids nor durations; `httpx`: these and a line for each call. Default: pino-http's. */
  format?: 'no-ids' | 'plain' | 'httpx';
  /** Extra lines for each instance of `rates`, as seconds and text. */
  ratesLines?: string;
}

/** The logs of five services for 260 s, two requests a second, each with a propagated request id. */
export function callTree({
  fault,
  nth = 1,
  errorMessage,
  tries = 1,
  format,
  ratesLines = '',
}: CallTree): Logs {
  const lines = new Map<string, string[]>();
  const isText = format === 'plain' || format === 'httpx';
  const write = (node: string, ms: number, text: string): void => {
    lines.set(node, [...(lines.get(node) ?? []), `${(ms / 1_000).toFixed(3)} ${text}`]);
  };
  const logError = (node: string, ms: number, text: string): void =>
    write(node, ms, isText ? `ERROR ${text}` : `error "${text}"`);
  let faultWindowRequests = 0;

  function call(caller: string, callee: string, fromMs: number, n: number): CallResult {
    let result = serve(callee, fromMs, n);
    for (let retries = callee === 'rates' ? tries - 1 : 0; retries > 0 && result.status !== 200; retries--)
      result = serve(callee, result.endMs + 400, n);
    const { status, endMs, error = status === 200 ? undefined : errorMessage?.(status) } = result;
    if (format === 'httpx' && status > 0)
      write(
        caller,
        endMs,
        `INFO HTTP Request: GET http://${callee}:8080/${callee}/${n} "HTTP/1.1 ${status} "`,
      );
    if (error !== undefined) logError(caller, endMs, error);
    return result;
  }

  function serve(name: string, fromMs: number, n: number): CallResult {
    const isAffected =
      name === 'rates' && fromMs >= 100_000 && fromMs < 160_000 && faultWindowRequests++ % nth === 0;
    const outcome = (isAffected && fault) || { status: 200 };
    let endMs = fromMs + (outcome.tookMs ?? 5 + (n % 3));
    if ('error' in outcome) return { status: 0, endMs, error: outcome.error };
    let { status } = outcome;
    for (const callee of CALLEES[name] ?? []) {
      const result = status === 200 ? call(name, callee, endMs, n) : undefined;
      endMs = (result?.endMs ?? endMs) + 2;
      if (result && result.status !== 200) status = 500;
    }
    const id = format === 'no-ids' ? '' : `"id":"${(n * 2654435761).toString(16)}-7c1e",`;
    const line = isText
      ? `INFO 10.0.0.9:4711 - "GET /${name}/${n} HTTP/1.1" ${status}`
      : `info "request ${status < 500 ? 'completed' : 'errored'}" "req":{${id}"method":"GET","url":"/${name}/${n}"},"res":{"statusCode":${status}},"responseTime":${endMs - fromMs}`;
    write(name === 'rates' ? `rates${1 + ((n >> 1) % 2)}` : name, endMs, line);
    return { status, endMs };
  }

  for (let n = 1; n <= 520; n++) serve('gateway', n * 500, n);
  return Object.fromEntries(
    [...lines].map(([node, nodeLines]) => [
      `${node}.log`,
      (isText ? log4j : service(node))(nodeLines.join('\n'), node.startsWith('rates') ? ratesLines : ''),
    ]),
  );
}

interface CallResult {
  status: number;
  endMs: number;
  error?: string;
}
