/**
 * Defines the request that a log record describes, and the helpers that all readers of request logs share.
 * The upstream server is the one to which a proxy sent the request.
 */
import type { LogEvent } from '../event.ts';

/** The HTTP methods that applications serve (RFC 9110, 9; RFC 5789), as regular expression source. */
export const METHOD = '(?:GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS)';

/** Why a proxy got no response that it could forward. */
export type Failure = 'refused' | 'unreachable' | 'timeout' | 'none-healthy' | 'overflow';

/** A request that the writer of a record served, proxied or made. */
export interface ServedRequest {
  /** The status that the client received; 0 if none. Undefined if the record has only a duration. */
  status: number | undefined;
  /** Method and path, without the query: `GET /books/32`. */
  target?: string | undefined;
  /** The group of servers addressed: a backend, a cluster, a router, or the host that a client called. */
  service: string | undefined;
  /** The server that was tried first: `host:port`, or its name in the proxy's settings. */
  upstream: string | undefined;
  /** Why that server did not respond. A retry on another may have succeeded. */
  failure: Failure | undefined;
  durationMs: number | undefined;
  /**
   * Set for a reply that a recording's proxy captured from `service`: who sent the request, and how it ended
   * in any protocol.
   */
  caller?: string | undefined;
  outcome?: 'ok' | 'rejected' | 'failed' | undefined;
}

/** Extracts the request that a record logs. */
export type RequestReader = (event: LogEvent) => ServedRequest | undefined;

/** Parses lines of one layout; undefined for any other line. */
export type RequestLayout = (text: string) => ServedRequest | undefined;

/**
 * The failure that a status implies when the proxy logs no reason (RFC 9110, 15.6.3 to 15.6.5).
 * @param triedNone the record has a field for the upstream server, and it is empty
 */
export function failureFromStatus(status: number, triedNone = false): Failure | undefined {
  if (status === 502) return triedNone ? 'none-healthy' : 'refused';
  if (status === 504) return 'timeout';
  return status === 503 && triedNone ? 'none-healthy' : undefined;
}

/** A method, an optional scheme and host, and a path. Frameworks may pad, quote, label or separate them. */
const TARGET = new RegExp(
  String.raw`\b(${METHOD})"? {1,7}(?:[|-] |(?:uri|path)=)?"?(?:https?://[^\s/"]{1,260})?(/[^\s?;"]{0,300})`,
);

const PLAIN_TARGET = /[A-Z]{3,7} \/[^\s?;"]{0,300}/y;

/** Method and path of the first request line in a text. */
export function parseTarget(text: string): string | undefined {
  // Fast path: in most lines the first quoted string starts with both.
  const from = text.indexOf('"') + 1;
  PLAIN_TARGET.lastIndex = from;
  if (PLAIN_TARGET.test(text)) return text.slice(from, PLAIN_TARGET.lastIndex);
  const found = TARGET.exec(text);
  return found === null ? undefined : `${found[1]} ${found[2]}`;
}

/** A refused connection fails faster than this; an unanswered one takes longer. */
const MAX_REFUSAL_MS = 1_000;

/** The failure that Envoy's response flags indicate (`%RESPONSE_FLAGS%` in its access log documentation). */
export function failureFromFlags(flags: string, durationMs = 0): Failure | undefined {
  if (flags === '-') return undefined;
  const all = flags.split(',');
  if (all.includes('UH')) return 'none-healthy';
  if (all.includes('UO')) return 'overflow';
  if (all.includes('UT')) return 'timeout';
  if (all.includes('UF')) return durationMs < MAX_REFUSAL_MS ? 'refused' : 'unreachable';
  return all.includes('UC') || all.includes('UR') ? 'refused' : undefined;
}

/** The first of the servers that a proxy tried (`10.0.0.5:80, 10.0.0.6:80`), without a scheme; undefined for `-`. */
export function firstServer(tried: string): string | undefined {
  const scheme = tried.indexOf('://');
  const comma = tried.indexOf(',');
  const first = tried.slice(scheme < 0 ? 0 : scheme + 3, comma < 0 ? undefined : comma);
  return first === '' || first === '-' ? undefined : first;
}
