import type { Logs } from './diagnose-logs.ts';
import { log4j, service } from './write-log.ts';

/** Whom each service calls, in this order. `rates` has two instances. */
const CALLEES: Readonly<Record<string, readonly string[]>> = {
  gateway: ['checkout'],
  checkout: ['pricing', 'payments'],
  pricing: ['rates'],
  rates: [],
  payments: [],
};

/** What a request comes to: a status, after so many milliseconds; or none, and the error that its caller then logs. */
type Outcome = { status: number; tookMs?: number } | { error: string; tookMs: number };

export interface CallTree {
  /** What `rates` does with every `nth` request from second 100 to 160. */
  fault?: Outcome;
  nth?: number;
  /** What a caller logs of an answer that is an error. */
  complaint?: (status: number) => string;
  /** How often a caller of `rates` tries. */
  tries?: number;
  /** `plain`: Uvicorn's lines, with neither ids nor durations; `httpx`: these and a line for each call. Default: pino-http's. */
  format?: 'no-ids' | 'plain' | 'httpx';
  /** Further lines of each instance of `rates`, as seconds and text. */
  ofRates?: string;
}

/** The logs of five services for 260 s, two requests a second, each with an id that is handed on. */
export function callTree({ fault, nth = 1, complaint, tries = 1, format, ofRates = '' }: CallTree): Logs {
  const lines = new Map<string, string[]>();
  const isText = format === 'plain' || format === 'httpx';
  const write = (node: string, ms: number, text: string): void => {
    lines.set(node, [...(lines.get(node) ?? []), `${(ms / 1_000).toFixed(3)} ${text}`]);
  };
  const complain = (node: string, ms: number, text: string): void =>
    write(node, ms, isText ? `ERROR ${text}` : `error "${text}"`);
  let asked = 0;

  function call(caller: string, callee: string, fromMs: number, n: number): Answer {
    let answer = serve(callee, fromMs, n);
    for (let more = callee === 'rates' ? tries - 1 : 0; more > 0 && answer.status !== 200; more--)
      answer = serve(callee, answer.endMs + 400, n);
    const { status, endMs, error = status === 200 ? undefined : complaint?.(status) } = answer;
    if (format === 'httpx' && status > 0)
      write(
        caller,
        endMs,
        `INFO HTTP Request: GET http://${callee}:8080/${callee}/${n} "HTTP/1.1 ${status} "`,
      );
    if (error !== undefined) complain(caller, endMs, error);
    return answer;
  }

  function serve(name: string, fromMs: number, n: number): Answer {
    const isHit = name === 'rates' && fromMs >= 100_000 && fromMs < 160_000 && asked++ % nth === 0;
    const outcome = (isHit && fault) || { status: 200 };
    let endMs = fromMs + (outcome.tookMs ?? 5 + (n % 3));
    if ('error' in outcome) return { status: 0, endMs, error: outcome.error };
    let { status } = outcome;
    for (const callee of CALLEES[name] ?? []) {
      const answer = status === 200 ? call(name, callee, endMs, n) : undefined;
      endMs = (answer?.endMs ?? endMs) + 2;
      if (answer && answer.status !== 200) status = 500;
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
    [...lines].map(([node, own]) => [
      `${node}.log`,
      (isText ? log4j : service(node))(own.join('\n'), node.startsWith('rates') ? ofRates : ''),
    ]),
  );
}

interface Answer {
  status: number;
  endMs: number;
  error?: string;
}
