import { CLIENT_LAYOUTS, FRAMEWORK_LAYOUTS } from './application-logs.ts';
import {
  type Failure,
  failureOfFlags,
  failureOfStatus,
  firstServerOf,
  type Layout,
} from './served-request.ts';

/** The end of a quoted request line, and the status behind it. */
const STATUS = / HTTP\/\d(?:\.\d)?" (\d{3}|0)(?: |$)/;
/** Behind the status: flags, what Istio adds, bytes in and out, durations, three headers, authority, server, Istio's cluster. */
const ENVOY =
  /^([A-Z][A-Za-z,]{1,40}|-)(?: [^\s"]{1,300}){0,2}?(?: "[^"]{0,400}"){0,2} \d{1,12} \d{1,12} (\d{1,9}) [\d-]{1,9}(?: "[^"]{0,400}"){3} "([^"]{0,260})" "([^"]{0,260})"(?: ((?:in|out)bound\|\S{1,300}))?/;

const envoy: Layout = (text) => {
  const head = STATUS.exec(text);
  const tail = head && ENVOY.exec(text.slice(head.index + head[0].length));
  if (!head || !tail) return undefined;
  const [, flags = '-', took, authority, upstream = '-', cluster] = tail;
  return {
    status: Number(head[1]),
    service: cluster ?? (authority === '-' ? undefined : authority),
    upstream: firstServerOf(upstream),
    failure: failureOfFlags(flags, Number(took)),
    durationMs: Number(took),
    isLoggedAtEnd: false,
  };
};

/** `backend/server`, five timers, status, bytes, two cookies, the state at the end, and among the counts the retries. */
const HAPROXY =
  /\] \S{1,100} ([^\s/]{1,100})\/(\S{1,100}) (?:-?\d{1,9}\/){4}\+?(\d{1,9}) (-1|\d{3}) \+?\d{1,12} \S{1,100} \S{1,100} (\S\S)\S\S /;
/** A plus before the retries: the time was spent in waiting for another server than the one that is named. */
const REDISPATCHED = /\/\+\d{1,3} \d{1,9}\/\d/;
/** HAProxy's manual, "Session state at disconnection". */
const HAPROXY_FAILURES: Readonly<Record<string, Failure>> = {
  SC: 'refused',
  SH: 'refused',
  sC: 'unreachable',
  sH: 'timeout',
  sQ: 'overflow',
};

const haproxy: Layout = (text) => {
  const head = beforeRequest(text);
  const [, service, server, took, status, state = ''] = HAPROXY.exec(head) ?? [];
  if (server === undefined) return undefined;
  const upstream = server.startsWith('<') ? undefined : server;
  return {
    status: Math.max(0, Number(status)),
    service,
    upstream,
    failure: upstream === undefined && state === 'SC' ? 'none-healthy' : HAPROXY_FAILURES[state],
    durationMs: REDISPATCHED.test(head) ? undefined : Number(took),
    isLoggedAtEnd: false,
  };
};

/** AWS's load balancers: client, target, three durations in seconds, their own status and the target's. */
const AWS =
  /:\d{1,5} (\S{1,60}) [\d.-]{1,12} ([\d.-]{1,12}) [\d.-]{1,12} (\d{3}) (\d{1,3}|-) \d{1,12} \d{1,12} "/;
const TARGET_GROUP = /:targetgroup\/([\w-]{1,32})\//;

const aws: Layout = (text) => {
  const [, target, took, status, ofTarget] = AWS.exec(beforeRequest(text)) ?? [];
  if (target === undefined) return undefined;
  return {
    status: Number(status),
    service: TARGET_GROUP.exec(text)?.[1],
    upstream: firstServerOf(target),
    failure: ofTarget === status ? undefined : failureOfStatus(Number(status), target === '-'),
    durationMs: Number(took) < 0 ? undefined : Number(took) * 1_000,
    isLoggedAtEnd: true,
  };
};

/** Bytes, referrer and agent: what the combined format has behind the status. A client writes two of them. */
const COMBINED = /^[\d-]{1,12}(?: "[^"]{0,2000}" "[^"]{0,2000}")?/;
const TRAEFIK = /^ \d{1,12} "([^"]{1,200})" "([^"]{1,200})" (\d{1,9})ms/;
/** What operators of nginx add, in whatever order: servers (several where one failed), seconds, ingress-nginx's service. */
const SERVERS = /(?<![\w.:-])((?:[\w.-]{1,100}\w|\[[\da-f:.]{3,45}\]):\d{2,5})(?![\w:.])(, [\w.[-])?/;
/** Where no server of a group is alive, the name of the group stands in their place. */
const GROUP = / (?:ua|upstream|upstream_addr)[=:] ?"?([a-z][\w.-]{0,100})/i;
const SECONDS = /(?<![\w.:])\d{1,5}\.\d{3}(?:\d{3})?(?![\w.])/;
const INGRESS = /^ \d{1,9} [\d.]{1,12} \[([\w.-]{1,200})\]/;
const FIRST_STATUS = /(?<![\w.])(5\d\d), \d{3}(?![\w.])/;

const combined: Layout = (text) => {
  const head = STATUS.exec(text);
  if (!head) return undefined;
  const status = Number(head[1]);
  const added = text.slice(head.index + head[0].length).replace(COMBINED, '');
  const [, router, url, tookMs] = TRAEFIK.exec(added) ?? [];
  if (url !== undefined) {
    const service = router === '-' ? undefined : router;
    const upstream = firstServerOf(url);
    const failure = failureOfStatus(status, upstream === undefined);
    return { status, service, upstream, failure, durationMs: Number(tookMs), isLoggedAtEnd: false };
  }
  const service = INGRESS.exec(added)?.[1];
  const [, upstream, next] = SERVERS.exec(added) ?? GROUP.exec(added) ?? [];
  const first = next === undefined ? status : Number(FIRST_STATUS.exec(added)?.[1] ?? 502);
  const seconds = SECONDS.exec(added)?.[0];
  return {
    status,
    service,
    upstream,
    failure: failureOfStatus(first, service !== undefined && upstream === undefined),
    durationMs: seconds === undefined ? undefined : Number(seconds) * 1_000,
    isLoggedAtEnd: true,
  };
};

/** A line up to its first quote: behind that stands what a client wrote. */
function beforeRequest(text: string): string {
  return text.slice(0, text.indexOf('"') + 1);
}

/** The most particular first. */
const LAYOUTS: readonly Layout[] = [envoy, haproxy, aws, combined];

/**
 * What reads lines like this one, if it is of a request: the line of an HTTP client or of a web framework, or one of an access log
 * (Envoy's and Istio's, HAProxy's, AWS's, Traefik's, the common format with what nginx is told to add).
 */
export function findLayout(text: string): Layout | undefined {
  const reads = (layout: Layout): boolean => layout(text) !== undefined;
  const ofAccessLog = text.includes('"') ? LAYOUTS.find(reads) : undefined;
  // What a visitor writes into a path or a header makes no other kind of line of it.
  if (ofAccessLog !== undefined && !isOfClient(text)) return ofAccessLog;
  return CLIENT_LAYOUTS.find(reads) ?? FRAMEWORK_LAYOUTS.find(reads);
}

/** urllib3 writes whom it called just before the request, where an access log has the time. */
function isOfClient(text: string): boolean {
  return /https?:\/\/[\w.-]{1,253}:\d{1,5} "$/.test(beforeRequest(text).slice(-280));
}
