import type { LogEvent } from '../event.ts';

/** The methods of HTTP that applications serve (RFC 9110, 9; RFC 5789), as a part of a regular expression. */
export const METHOD = '(?:GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS)';

/** Why a proxy got no answer that it could pass on. */
export type Failure = 'refused' | 'unreachable' | 'timeout' | 'none-healthy' | 'overflow';

/** What a record says of one request that its writer served, passed on or made. */
export interface ServedRequest {
  /** The status that its client got; 0 where it got none. */
  status: number;
  /** Its method and its path, without the query: `GET /books/32`. */
  target?: string | undefined;
  /** The id of the request or of its trace, where its duration is told too. */
  id?: string | undefined;
  /** The group of servers that it was for: a backend, a cluster, a router, the host that a client called. */
  service: string | undefined;
  /** The server that was tried first: `host:port`, or its name in the proxy's settings. */
  upstream: string | undefined;
  /** Why that one gave no answer; another may have given one afterwards. */
  failure: Failure | undefined;
  durationMs: number | undefined;
  /** Whether the record bears the time at which the request ended, not that at which it came. */
  isLoggedAtEnd: boolean;
}

/** Reads what a record says of the request that it is of. */
export type RequestReader = (event: LogEvent) => ServedRequest | undefined;

/** Reads one layout of a line; undefined for a line of another. */
export type Layout = (text: string) => ServedRequest | undefined;

/**
 * What a status says where a proxy tells no more (RFC 9110, 15.6.3 to 15.6.5). `triedNone`: its record has a place for the
 * server, and that is empty.
 */
export function failureOfStatus(status: number, triedNone = false): Failure | undefined {
  if (status === 502) return triedNone ? 'none-healthy' : 'refused';
  if (status === 504) return 'timeout';
  return status === 503 && triedNone ? 'none-healthy' : undefined;
}

/** A method, perhaps a scheme and a host, and a path. Frameworks pad, quote, name or part the two. */
const TARGET = new RegExp(
  String.raw`\b(${METHOD})"? {1,7}(?:[|-] |(?:uri|path)=)?"?(?:https?://[^\s/"]{1,260})?(/[^\s?;"]{0,300})`,
);

const PLAIN_TARGET = /[A-Z]{3,7} \/[^\s?;"]{0,300}/y;

/** Method and path of the first request line in a text. */
export function parseTarget(text: string): string | undefined {
  // Most stand in the first quotes, as they are wanted.
  const from = text.indexOf('"') + 1;
  PLAIN_TARGET.lastIndex = from;
  if (PLAIN_TARGET.test(text)) return text.slice(from, PLAIN_TARGET.lastIndex);
  const found = TARGET.exec(text);
  return found === null ? undefined : `${found[1]} ${found[2]}`;
}

/** A connection that is refused fails at once; one that nobody answers takes longer than this. */
const AT_ONCE_MS = 1_000;

/** What Envoy's response flags say (`%RESPONSE_FLAGS%` in its documentation of access logs). */
export function failureOfFlags(flags: string, durationMs = 0): Failure | undefined {
  if (flags === '-') return undefined;
  const all = flags.split(',');
  if (all.includes('UH')) return 'none-healthy';
  if (all.includes('UO')) return 'overflow';
  if (all.includes('UT')) return 'timeout';
  if (all.includes('UF')) return durationMs < AT_ONCE_MS ? 'refused' : 'unreachable';
  return all.includes('UC') || all.includes('UR') ? 'refused' : undefined;
}

/** The first of the servers that a proxy tried (`10.0.0.5:80, 10.0.0.6:80`), without a scheme; undefined for `-`. */
export function firstServerOf(tried: string): string | undefined {
  const scheme = tried.indexOf('://');
  const comma = tried.indexOf(',');
  const first = tried.slice(scheme < 0 ? 0 : scheme + 3, comma < 0 ? undefined : comma);
  return first === '' || first === '-' ? undefined : first;
}

/** The method and the target of a request (RFC 9112, 3), as access logs write them. */
const REQUEST_LINE = /(?<![\w-])(?:GET|HEAD|POST|PUT|PATCH|DELETE) (?:\/|https?:\/\/)/;
/** Caller, identity and user before the time: how the Common Log Format begins, whatever was asked. */
const CALLER_FIRST = /^\S{1,255} - \S{1,64} \[/;

/** Whether a record is of a request that was served or passed on: everyday work, whatever words stand in it. */
export function isRequest({ text }: { text: string }): boolean {
  return REQUEST_LINE.test(text) || CALLER_FIRST.test(text);
}
