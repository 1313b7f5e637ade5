import type { LogEvent } from '../event.ts';
import { getField } from '../fast-path.ts';
import { isObject } from '../formats/json/parse.ts';
import { parseDurationMs } from '../quantity.ts';
import {
  failureOfFlags,
  failureOfStatus,
  firstServerOf,
  parseTarget,
  type RequestReader,
} from './served-request.ts';

/** Where a value stands in a record: its key, and those of the objects around it before that. */
export type Place = readonly string[];

const DEEPEST = 3;

/**
 * The members of a record by their names in lower case and without `_`, `-`, `@` and `.`: by their own, and by those of their whole
 * way (`http.response.status_code` is that, as one key or as three). Of two of one name the upper counts.
 */
export function memberPlaces(fields: Record<string, unknown>): Map<string, Place> {
  const places = new Map<string, Place>();
  const walk = (members: Record<string, unknown>, above: Place): void => {
    for (const key in members) {
      const [value, place] = [members[key], [...above, key]];
      if (isObject(value)) {
        if (place.length < DEEPEST) walk(value, place);
        continue;
      }
      for (const name of [plain(key), plain(place.join(''))])
        if (place.length < (places.get(name)?.length ?? Number.POSITIVE_INFINITY)) places.set(name, place);
    }
  };
  walk(fields, []);
  return places;
}

function plain(name: string): string {
  return name.toLowerCase().replace(/[_.@-]/g, '');
}

/** The text or the number that a record has in a place. */
export function textAt(event: Pick<LogEvent, 'fields'>, place: Place | undefined): string | undefined {
  const key = place?.[0];
  if (place === undefined || key === undefined) return undefined;
  const value = getField(event, key, place[1], place[2]);
  return typeof value === 'string' ? value : typeof value === 'number' ? String(value) : undefined;
}

type Places = ReadonlyMap<string, Place>;

const names = (list: string): string[] => list.split(' ');

/** Names of members as proxies, frameworks and their operators write them, made plain; the best first. */
const NAMES = {
  status: names(
    'responsecode downstreamstatus status statuscode httpstatus httpstatuscode httpresponsestatuscode edgeresponsestatus',
  ),
  method: names('method requestmethod httpmethod httprequestmethod clientrequestmethod'),
  path: names(
    'path requestpath uri requesturi url requesturl urlpath httpurl httppath httproute route resourcepath clientrequesturi request',
  ),
  upstream: names('upstreamaddr upstreamaddress upstreamhost serviceaddr upstream dyno'),
  service: names('upstreamcluster proxyupstreamname upstreamname routername'),
  ofUpstream: ['upstreamstatus'],
  flags: ['responseflags'],
  id: names('traceid ddtraceid tr trace correlationid xrequestid requestid reqid'),
  /** Durations that count where they bear their unit. `service` is Heroku's. */
  took: names('latencyhuman duration latency elapsed took responsetime service'),
};
/** Members that no proxy writes. */
const OF_FRAMEWORKS = names('responsetime elapsed elapsedmilliseconds controller latencyhuman');
/** Milliseconds to a unit of durations that are bare numbers. */
const UNITS_MS = {
  requesttime: 1_000,
  upstreamresponsetime: 1_000,
  durationms: 1,
  responsetime: 1,
  responsetimems: 1,
  responselatency: 1,
  latencyms: 1,
  elapsed: 1,
  elapsedms: 1,
  elapsedmilliseconds: 1,
  grpctimems: 1,
  grpctimens: 1e-6,
  eventduration: 1e-6,
};
/** The same of a bare `duration`, by a member that tells its writer: Envoy, Traefik, Caddy, lograge. */
const BARE_MS = { responseflags: 1, downstreamstatus: 1e-6, bytesread: 1_000, controller: 1 };

/** What reads structured records like one with these members, if they are of requests. */
export function readerOfMembers(fields: Record<string, unknown>): RequestReader | undefined {
  const places = memberPlaces(fields);
  const tookMs = timerOf(places, fields);
  return places.has('grpccode') ? readerOfGrpc(places, tookMs) : readerOfHttp(places, tookMs);
}

type Timer = ((event: LogEvent) => number | undefined) | undefined;

function timerOf(places: Places, fields: Record<string, unknown>): Timer {
  const first = (name: string): string => textAt({ fields }, places.get(name)) ?? '';
  const withUnit = NAMES.took.find((name) => parseDurationMs(first(name)) !== undefined);
  if (withUnit !== undefined) {
    const place = places.get(withUnit);
    return (event) => parseDurationMs(textAt(event, place) ?? '');
  }
  // API Gateway's `requestTime` is a date.
  const isBare = (name: string): boolean => places.has(name) && !first(name).includes('/');
  const ofWriter = Object.entries(BARE_MS).find(([name]) => places.has(name) && isBare('duration'))?.[1];
  const [name, unitMs] = Object.entries(UNITS_MS).find(([each]) => isBare(each)) ?? ['duration', ofWriter];
  const place = places.get(name);
  if (unitMs === undefined) return undefined;
  return (event) => {
    const number = Number.parseFloat(textAt(event, place) ?? '');
    return Number.isNaN(number) ? undefined : number * unitMs;
  };
}

function placeIn(places: Places, of: keyof typeof NAMES): Place | undefined {
  return NAMES[of].map((name) => places.get(name)).find((place) => place !== undefined);
}

function readerOfHttp(places: Places, tookMs: Timer): RequestReader | undefined {
  const placeOf = (of: keyof typeof NAMES): Place | undefined => placeIn(places, of);
  const id = tookMs && placeOf('id');
  const [status, method, path] = (['status', 'method', 'path'] as const).map(placeOf);
  // Fastify tells what was asked in an earlier record.
  if (status === undefined || !(method || path || places.has('responsetime'))) return undefined;
  // The record of an error tells of a request that has one of its own, or of a call that failed.
  if (tookMs === undefined && places.has('stack')) return undefined;
  const [upstream, service, ofUpstream, flags] = (
    ['upstream', 'service', 'ofUpstream', 'flags'] as const
  ).map(placeOf);
  // An application answers 502 when one that it called has answered with an error.
  const isOfApplication = !(upstream || service) && OF_FRAMEWORKS.some((name) => places.has(name));
  return (event) => {
    const code = Number(textAt(event, status) ?? Number.NaN);
    if (!(code < 600 && (code >= 100 || (code === 0 && flags)))) return undefined;
    const tried = textAt(event, upstream) ?? '';
    const server = firstServerOf(tried);
    const group = firstServerOf(textAt(event, service) ?? '');
    const durationMs = tookMs?.(event);
    const first = tried.includes(',') ? Number.parseInt(textAt(event, ofUpstream) ?? '502', 10) : code;
    return {
      status: code,
      id: textAt(event, id),
      target: path && parseTarget(`${textAt(event, method) ?? ''} ${textAt(event, path)}`),
      service: group,
      upstream: server,
      failure: flags
        ? failureOfFlags(textAt(event, flags) ?? '-', durationMs ?? Number.NaN)
        : isOfApplication
          ? undefined
          : failureOfStatus(first, group !== undefined && server === undefined),
      durationMs,
      isLoggedAtEnd: flags === undefined,
    };
  };
}

/** The HTTP status that `google/rpc/code.proto` gives to each of gRPC's codes. */
const GRPC_STATUS = new Map(
  Object.entries({
    200: 'ok',
    400: 'invalidargument failedprecondition outofrange',
    401: 'unauthenticated',
    403: 'permissiondenied',
    404: 'notfound',
    409: 'alreadyexists aborted',
    429: 'resourceexhausted',
    499: 'canceled cancelled',
    500: 'unknown internal dataloss',
    501: 'unimplemented',
    503: 'unavailable',
    504: 'deadlineexceeded',
  }).flatMap(([status, codes]) => names(codes).map((code) => [code, Number(status)] as const)),
);

/** The records of go-grpc-middleware's interceptors, of a server or of a client. A stream lasts as long as it is wanted. */
function readerOfGrpc(places: Places, tookMs: Timer): RequestReader {
  const [code, service, method, type] = names('grpccode grpcservice grpcmethod grpcmethodtype').map((name) =>
    places.get(name),
  );
  const id = placeIn(places, 'id');
  const side = places.get('grpccomponent') ?? places.get('spankind');
  return (event) => {
    const status = GRPC_STATUS.get((textAt(event, code) ?? '').toLowerCase().replaceAll('_', ''));
    if (status === undefined) return undefined;
    const name = (textAt(event, service) ?? '').split('.').at(-1);
    const isStream = textAt(event, type)?.includes('stream') ?? event.message.includes('streaming');
    return {
      status,
      id: textAt(event, id),
      target: `POST /${name}/${textAt(event, method) ?? ''}`,
      service: (textAt(event, side) === 'client' && name) || undefined,
      upstream: undefined,
      failure: undefined,
      durationMs: isStream ? undefined : tookMs?.(event),
      isLoggedAtEnd: true,
    };
  };
}
