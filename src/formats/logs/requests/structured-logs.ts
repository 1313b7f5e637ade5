/**
 * Extracts HTTP and gRPC requests from structured log records. The fields that hold the status, path and
 * duration are found once, in an example record, and the resulting reader is used for all similar records.
 */
import { parseDurationMs } from '#common/quantity';
import { plainKey } from '#common/writer-keys';
import type { LogEvent } from '../event.ts';
import { flattenFields, pathOf } from '../fields/attributes.ts';
import { getField } from '../fields/get-field.ts';
import { holdsMethod, holdsRequestLine, holdsStatus, holdsTarget } from '../parsers/json/content.ts';
import {
  failureFromFlags,
  failureFromStatus,
  firstServer,
  parseTarget,
  type ServedRequest,
} from './served-request.ts';

/** The keys that lead to a field of a record, outermost first. At most `MAX_DEPTH`. */
type FieldPath = readonly string[];

type Fielded = Pick<LogEvent, 'fields' | 'message'>;
type FieldReader = (event: Fielded) => ServedRequest | undefined;

const MAX_DEPTH = 3;
/** As in `503 Service Unavailable`. */
const REASON_PHRASE = /(?<=^\d{3}) [A-Za-z][\w '-]{0,60}$/;

/**
 * Indexes the fields of a record by key and by full path, both in lower case and without `_`, `-`, `@` and `.`. So
 * `http.response.status_code` is found whether it is one key or three. If names collide, the shallower field wins.
 */
function indexFields(fields: Record<string, unknown>): Map<string, FieldPath> {
  const paths = new Map<string, FieldPath>();
  for (const path of flattenFields(fields).map(pathOf))
    for (const name of [plainKey(path.at(-1) ?? ''), plainKey(path.join(''))])
      if (path.length < (paths.get(name)?.length ?? MAX_DEPTH + 1)) paths.set(name, path);
  return paths;
}

/** The string or number at a path, as a string. */
function fieldText(event: Pick<LogEvent, 'fields'>, path: FieldPath | undefined): string | undefined {
  const key = path?.[0];
  if (path === undefined || key === undefined) return undefined;
  const value = getField(event, key, path[1], path[2]);
  return typeof value === 'string' ? value : typeof value === 'number' ? String(value) : undefined;
}

type FieldPaths = ReadonlyMap<string, FieldPath>;

const names = (list: string): string[] => list.split(' ');

/** Normalized field names that proxies, frameworks and their operators use, in order of preference. */
const NAMES = {
  status: names(
    'responsecode downstreamstatus status statuscode httpstatus httpstatuscode httpresponsestatuscode',
  ),
  method: names('method requestmethod httpmethod'),
  path: names(
    'path requestpath uri requesturi url requesturl urlpath httpurl httppath httproute route resourcepath request',
  ),
  upstream: names('upstreamaddr upstreamaddress upstreamhost serviceaddr upstream dyno'),
  service: names('upstreamcluster proxyupstreamname upstreamname routername'),
  upstreamStatus: ['upstreamstatus'],
  flags: ['responseflags'],
  /** Durations that are used only if they have a unit. `service` is Heroku's. */
  took: names('latencyhuman duration latency elapsed took responsetime service'),
};
/** Fields that no proxy writes. */
const FRAMEWORK_FIELDS = names('responsetime elapsed elapsedmilliseconds controller latencyhuman');
/** Milliseconds per unit, for durations that are bare numbers. */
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
/**
 * Milliseconds per unit of a bare `duration`, by a field that identifies the writer: Envoy, Traefik, Caddy, lograge.
 */
const BARE_MS = { responseflags: 1, downstreamstatus: 1e-6, bytesread: 1_000, controller: 1 };

/** Creates a reader for structured records with these fields; undefined if they do not describe a request. */
export function createFieldReader(fields: Record<string, unknown>): FieldReader | undefined {
  if (!mayBeRequest(fields, 1)) return undefined;
  const paths = indexFields(fields);
  const readDurationMs = createDurationReader(paths, fields);
  return paths.has('grpccode')
    ? createGrpcReader(paths, readDurationMs)
    : createHttpReader(paths, fields, readDurationMs);
}

const REQUEST_KEY = /(?:status|code|method)[\s_.@-]{0,8}$/i;

/** Whether some field could be a status or a method. Most records have none, and need no index. */
function mayBeRequest(fields: object, depth: number): boolean {
  return Object.entries(fields).some(([key, value]: [string, unknown]) =>
    typeof value === 'object' && value !== null
      ? depth < MAX_DEPTH && mayBeRequest(value, depth + 1)
      : REQUEST_KEY.test(key) || holdsMethod(value) || holdsRequestLine(value),
  );
}

type DurationReader = ((event: Fielded) => number | undefined) | undefined;

function createDurationReader(paths: FieldPaths, fields: Record<string, unknown>): DurationReader {
  const first = (name: string): string => fieldText({ fields }, paths.get(name)) ?? '';
  const withUnit = NAMES.took.find((name) => parseDurationMs(first(name)) !== undefined);
  if (withUnit !== undefined) {
    const path = paths.get(withUnit);
    return (event) => parseDurationMs(fieldText(event, path) ?? '');
  }
  // API Gateway's `requestTime` is a date.
  const isBare = (name: string): boolean => paths.has(name) && !first(name).includes('/');
  const writerUnitMs = Object.entries(BARE_MS).find(([name]) => paths.has(name) && isBare('duration'))?.[1];
  const [name, unitMs] = Object.entries(UNITS_MS).find(([each]) => isBare(each)) ?? [
    'duration',
    writerUnitMs,
  ];
  const path = paths.get(name);
  if (unitMs === undefined) return undefined;
  return (event) => {
    const number = Number.parseFloat(fieldText(event, path) ?? '');
    return Number.isNaN(number) ? undefined : number * unitMs;
  };
}

function findField(paths: FieldPaths, of: keyof typeof NAMES): FieldPath | undefined {
  return NAMES[of].map((name) => paths.get(name)).find((path) => path !== undefined);
}

function createHttpReader(
  paths: FieldPaths,
  fields: Record<string, unknown>,
  readDurationMs: DurationReader,
): FieldReader | undefined {
  const fieldFor = (of: keyof typeof NAMES): FieldPath | undefined => findField(paths, of);
  const holding = (test: (key: string, value: unknown) => boolean): FieldPath | undefined =>
    paths.values().find((each) => test(each.at(-1) ?? '', fieldText({ fields }, each)));
  const method = fieldFor('method') ?? holding((_, value) => holdsMethod(value));
  // Without an HTTP method, a path may be a file and a code may be any program's.
  const request = holding((_, value) => holdsRequestLine(value));
  const isHttp = request !== undefined || holdsMethod(fieldText({ fields }, method));
  const path = fieldFor('path') ?? request ?? (isHttp ? holding(holdsTarget) : undefined);
  const status = fieldFor('status') ?? (isHttp ? holding(holdsStatus) : undefined);
  // Fastify logs the method and path in an earlier record.
  const isRequest = status ? method || path || paths.has('responsetime') : method && path && readDurationMs;
  if (!isRequest) return undefined;
  // An error record describes a request that is also logged separately, or a failed outgoing call.
  if (readDurationMs === undefined && paths.has('stack')) return undefined;
  const [upstream, service, upstreamStatus, flags] = (
    ['upstream', 'service', 'upstreamStatus', 'flags'] as const
  ).map(fieldFor);
  // An application returns 502 when a service that it called did respond, with an error.
  const isApplication = !(upstream || service) && FRAMEWORK_FIELDS.some((name) => paths.has(name));
  return (event) => {
    const code = Number(fieldText(event, status)?.replace(REASON_PHRASE, '') ?? Number.NaN);
    const target = path && parseTarget(`${fieldText(event, method) ?? ''} ${fieldText(event, path)}`);
    // An HTTP status is 100 to 599. Envoy, which writes `flags`, logs 0 if it sent no response.
    if (status ? !(code < 600 && (code >= 100 || (code === 0 && flags))) : !target) return undefined;
    const tried = fieldText(event, upstream) ?? '';
    const server = firstServer(tried);
    const group = firstServer(fieldText(event, service) ?? '');
    const durationMs = readDurationMs?.(event);
    const first = tried.includes(',') ? Number.parseInt(fieldText(event, upstreamStatus) ?? '502', 10) : code;
    return {
      status: status && code,
      target,
      service: group,
      upstream: server,
      failure: flags
        ? failureFromFlags(fieldText(event, flags) ?? '-', durationMs ?? Number.NaN)
        : isApplication
          ? undefined
          : failureFromStatus(first, group !== undefined && server === undefined),
      durationMs,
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

/**
 * Reads the server and client interceptors of go-grpc-middleware. Streams get no duration, since theirs is not latency.
 */
function createGrpcReader(paths: FieldPaths, readDurationMs: DurationReader): FieldReader {
  const [code, service, method, type] = names('grpccode grpcservice grpcmethod grpcmethodtype').map((name) =>
    paths.get(name),
  );
  const side = paths.get('grpccomponent') ?? paths.get('spankind');
  return (event) => {
    const status = GRPC_STATUS.get((fieldText(event, code) ?? '').toLowerCase().replaceAll('_', ''));
    if (status === undefined) return undefined;
    const name = (fieldText(event, service) ?? '').split('.').at(-1);
    const isStream = fieldText(event, type)?.includes('stream') ?? event.message.includes('streaming');
    return {
      status,
      target: `POST /${name}/${fieldText(event, method) ?? ''}`,
      service: (fieldText(event, side) === 'client' && name) || undefined,
      upstream: undefined,
      failure: undefined,
      durationMs: isStream ? undefined : readDurationMs?.(event),
    };
  };
}
