import type { LogEvent } from '../event.ts';
import { isObject } from '../formats/json.ts';
import { memberOf } from '../glimpsed-event.ts';
import { layoutOf } from './request-in-text.ts';
import {
  failureOfFlags,
  failureOfStatus,
  firstServerOf,
  type ServedRequest,
  targetIn,
} from './served-request.ts';

/** Reads what a record says of the request that it is of. */
export type RequestReader = (event: LogEvent) => ServedRequest | undefined;

/** What reads records of the kind of this one, if they are of requests that were served: lines of an access log, or members. */
export function requestReaderOf(event: LogEvent): RequestReader | undefined {
  const layout = layoutOf((event.own ?? event).raw);
  if (layout === undefined) return event.fields && readerOfMembers(event.fields);
  return (each) => {
    const { raw } = each.own ?? each;
    const request = layout(raw);
    if (request !== undefined) request.target = targetIn(raw);
    return request;
  };
}

/** Where a value stands in a record: a key, and perhaps one below it. */
type Place = readonly [key: string, sub: string | undefined];

/** Names of members as proxies and their operators write them, in lower case and without `_`, `-` and `.`; the best first. */
const NAMES = {
  status: ['responsecode', 'downstreamstatus', 'status', 'statuscode', 'httpstatus', 'httpstatuscode'],
  method: ['method', 'requestmethod', 'httpmethod'],
  path: [
    'path',
    'requestpath',
    'uri',
    'requesturi',
    'url',
    'httpurl',
    'httppath',
    'httproute',
    'route',
    'request',
  ],
  upstream: ['upstreamaddr', 'upstreamaddress', 'upstreamhost', 'serviceaddr', 'upstream'],
  service: ['upstreamcluster', 'proxyupstreamname', 'upstreamname', 'routername'],
  ofUpstream: ['upstreamstatus'],
  flags: ['responseflags'],
};
/** Milliseconds to a unit of each. A bare `duration` has the unit of its proxy. */
const DURATIONS = { requesttime: 1_000, upstreamresponsetime: 1_000, durationms: 1 };
const TRAEFIK_MS = 1e-6;

function readerOfMembers(fields: Record<string, unknown>): RequestReader | undefined {
  const places = placesIn(fields);
  const placeOf = (names: readonly string[]): Place | undefined =>
    names.map((name) => places.get(name)).find((place) => place !== undefined);
  const status = placeOf(NAMES.status);
  const [method, path] = [NAMES.method, NAMES.path].map(placeOf);
  if (status === undefined || (method ?? path) === undefined) return undefined;
  const [upstream, service, ofUpstream, flags] = [
    NAMES.upstream,
    NAMES.service,
    NAMES.ofUpstream,
    NAMES.flags,
  ].map(placeOf);
  const bareMs = flags ? 1 : places.has('downstreamstatus') ? TRAEFIK_MS : Number.NaN;
  const [timed, unitMs] = Object.entries(DURATIONS).find(([name]) => places.has(name)) ?? [
    'duration',
    bareMs,
  ];
  const duration = places.get(timed);
  return (event) => {
    const code = Number(textAt(event, status) ?? Number.NaN);
    if (!(code < 600 && (code >= 100 || (code === 0 && flags)))) return undefined;
    const tried = textAt(event, upstream) ?? '';
    const server = firstServerOf(tried);
    const group = firstServerOf(textAt(event, service) ?? '');
    const tookMs = Number.parseFloat(textAt(event, duration) ?? '') * unitMs;
    const first = tried.includes(',') ? Number.parseInt(textAt(event, ofUpstream) ?? '502', 10) : code;
    return {
      status: code,
      target: path && targetIn(`${textAt(event, method) ?? ''} ${textAt(event, path)}`),
      service: group,
      upstream: server,
      failure: flags
        ? failureOfFlags(textAt(event, flags) ?? '-', tookMs)
        : failureOfStatus(first, group !== undefined && server === undefined),
      durationMs: Number.isNaN(tookMs) ? undefined : tookMs,
      isDatedAtEnd: flags === undefined,
    };
  };
}

/** Each member under its plain name; one level down under its own, where no other has that. */
function placesIn(fields: Record<string, unknown>): Map<string, Place> {
  const places = new Map<string, Place>();
  for (const key in fields) {
    const value = fields[key];
    if (!isObject(value)) places.set(plain(key), [key, undefined]);
    else for (const sub in value) if (!places.has(plain(sub))) places.set(plain(sub), [key, sub]);
  }
  return places;
}

function plain(name: string): string {
  return name.toLowerCase().replace(/[_.-]/g, '');
}

function textAt(event: LogEvent, place: Place | undefined): string | undefined {
  const value = place && memberOf(event, place[0], place[1]);
  return typeof value === 'string' ? value : typeof value === 'number' ? String(value) : undefined;
}
