/**
 * Extracts the status, duration and upstream server from the access logs of proxies and load balancers. A
 * layout is a function that parses the lines of one format. The upstream server is the one to which the proxy
 * sent the request.
 */
import { CLIENT_LAYOUTS, FRAMEWORK_LAYOUTS } from './application-logs.ts';
import {
  type Failure,
  failureFromFlags,
  failureFromStatus,
  firstServer,
  type RequestLayout,
} from './served-request.ts';

/** The end of a quoted request line, and the status after it. */
const STATUS = / HTTP\/\d(?:\.\d)?" (\d{3}|0)(?: |$)/;
/**
 * After the status: flags, Istio's additions, bytes in and out, durations, three headers, authority, server, cluster.
 */
const ENVOY =
  /^([A-Z][A-Za-z,]{1,40}|-)(?: [^\s"]{1,300}){0,2}?(?: "[^"]{0,400}"){0,2} \d{1,12} \d{1,12} (\d{1,9}) [\d-]{1,9}(?: "[^"]{0,400}"){3} "([^"]{0,260})" "([^"]{0,260})"(?: ((?:in|out)bound\|\S{1,300}))?/;

const envoy: RequestLayout = (text) => {
  const head = STATUS.exec(text);
  const tail = head && ENVOY.exec(text.slice(head.index + head[0].length));
  if (!head || !tail) return undefined;
  const [, flags = '-', took, authority, upstream = '-', cluster] = tail;
  return {
    status: Number(head[1]),
    service: cluster ?? (authority === '-' ? undefined : authority),
    upstream: firstServer(upstream),
    failure: failureFromFlags(flags, Number(took)),
    durationMs: Number(took),
  };
};

/** `backend/server`, five timers, status, bytes, two cookies and the termination state. */
const HAPROXY =
  /\] \S{1,100} ([^\s/]{1,100})\/(\S{1,100}) (?:-?\d{1,9}\/){4}\+?(\d{1,9}) (-1|\d{3}) \+?\d{1,12} \S{1,100} \S{1,100} (\S\S)\S\S /;
/** A plus before the retry count: the time was spent waiting for a server other than the one that is named. */
const REDISPATCHED = /\/\+\d{1,3} \d{1,9}\/\d/;
/** HAProxy's manual, "Session state at disconnection". */
const HAPROXY_FAILURES: Readonly<Record<string, Failure>> = {
  SC: 'refused',
  SH: 'refused',
  sC: 'unreachable',
  sH: 'timeout',
  sQ: 'overflow',
};

const haproxy: RequestLayout = (text) => {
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
  };
};

/** AWS's load balancers: client, target, three durations in seconds, their own status and the target's. */
const AWS =
  /:\d{1,5} (\S{1,60}) [\d.-]{1,12} ([\d.-]{1,12}) [\d.-]{1,12} (\d{3}) (\d{1,3}|-) \d{1,12} \d{1,12} "/;
const TARGET_GROUP = /:targetgroup\/([\w-]{1,32})\//;

const aws: RequestLayout = (text) => {
  const [, target, took, status, targetStatus] = AWS.exec(beforeRequest(text)) ?? [];
  if (target === undefined) return undefined;
  return {
    status: Number(status),
    service: TARGET_GROUP.exec(text)?.[1],
    upstream: firstServer(target),
    failure: targetStatus === status ? undefined : failureFromStatus(Number(status), target === '-'),
    durationMs: Number(took) < 0 ? undefined : Number(took) * 1_000,
  };
};

/** Bytes, referrer and user agent follow the status in the combined format. The client controls the last two. */
const COMBINED = /^[\d-]{1,12}(?: "[^"]{0,2000}" "[^"]{0,2000}")?/;
const TRAEFIK = /^ \d{1,12} "([^"]{1,200})" "([^"]{1,200})" (\d{1,9})ms/;
/** What nginx operators append, in any order: servers (several after a failure), seconds, ingress-nginx's service. */
const SERVERS = /(?<![\w.:-])((?:[\w.-]{1,100}\w|\[[\da-f:.]{3,45}\]):\d{2,5})(?![\w:.])(, [\w.[-])?/;
/** If no server of an upstream group is alive, nginx logs the name of the group instead. */
const GROUP = / (?:ua|upstream|upstream_addr)[=:] ?"?([a-z][\w.-]{0,100})/i;
const SECONDS = /(?<![\w.:])\d{1,5}\.\d{3}(?:\d{3})?(?![\w.])/;
const INGRESS = /^ \d{1,9} [\d.]{1,12} \[([\w.-]{1,200})\]/;
const FIRST_STATUS = /(?<![\w.])(5\d\d), \d{3}(?![\w.])/;

const combined: RequestLayout = (text) => {
  const head = STATUS.exec(text);
  if (!head) return undefined;
  const status = Number(head[1]);
  const added = text.slice(head.index + head[0].length).replace(COMBINED, '');
  const [, router, url, tookMs] = TRAEFIK.exec(added) ?? [];
  if (url !== undefined) {
    const service = router === '-' ? undefined : router;
    const upstream = firstServer(url);
    const failure = failureFromStatus(status, upstream === undefined);
    return { status, service, upstream, failure, durationMs: Number(tookMs) };
  }
  const service = INGRESS.exec(added)?.[1];
  const [, upstream, next] = SERVERS.exec(added) ?? GROUP.exec(added) ?? [];
  // If a second server was tried, the first one failed. Without a logged status for it, 502 is assumed.
  const first = next === undefined ? status : Number(FIRST_STATUS.exec(added)?.[1] ?? 502);
  const seconds = SECONDS.exec(added)?.[0];
  return {
    status,
    service,
    upstream,
    failure: failureFromStatus(first, service !== undefined && upstream === undefined),
    durationMs: seconds === undefined ? undefined : Number(seconds) * 1_000,
  };
};

/** A line up to its first quote. What follows is controlled by the client. */
function beforeRequest(text: string): string {
  return text.slice(0, text.indexOf('"') + 1);
}

/** The most specific first. */
const ACCESS_LAYOUTS: readonly RequestLayout[] = [envoy, haproxy, aws, combined];

/**
 * The layout of a line that logs a request: that of an HTTP client, a web framework or an access log (Envoy, Istio,
 * HAProxy, AWS, Traefik, or the combined format with nginx's additions).
 */
export function findLayout(text: string): RequestLayout | undefined {
  const reads = (layout: RequestLayout): boolean => layout(text) !== undefined;
  const accessLayout = text.includes('"') ? ACCESS_LAYOUTS.find(reads) : undefined;
  // Access logs take precedence, so that text in a path or a header cannot imitate another layout.
  if (accessLayout !== undefined && !isUrllib3Line(text)) return accessLayout;
  return CLIENT_LAYOUTS.find(reads) ?? FRAMEWORK_LAYOUTS.find(reads);
}

/** urllib3 writes the host just before the request line, where an access log has the time. */
function isUrllib3Line(text: string): boolean {
  // 280 characters hold the longest scheme, host name and port that the pattern accepts.
  return /https?:\/\/[\w.-]{1,253}:\d{1,5} "$/.test(beforeRequest(text).slice(-280));
}
