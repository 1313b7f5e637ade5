/** Reads the status of a gRPC or Connect call, from an attribute of a span or a label of a metric. */

/** The names of gRPC's codes, by number, in lower case and without underscores. */
const NAMES = [
  'ok cancelled unknown invalidargument deadlineexceeded notfound alreadyexists permissiondenied resourceexhausted',
  'failedprecondition aborted outofrange unimplemented internal unavailable dataloss unauthenticated',
].flatMap((names) => names.split(' '));
const CODES = new Map([...NAMES.map((name, code) => [name, code] as const), ['canceled', 1]]);

/** The attributes of OpenTelemetry's old and current conventions, and those of gRPC's own instrumentation. */
export const RPC_STATUS_NAMES: readonly string[] = [
  'rpc.grpc.status_code',
  'rpc.response.status_code',
  'rpc.status_code',
  'rpc.connect_rpc.error_code',
  'grpc.status',
  'grpc.status_code',
  'grpc.code',
];
/** Prometheus writes underscores for dots. */
const SPELLINGS = new Set(RPC_STATUS_NAMES.flatMap((name) => [name, name.replaceAll('.', '_')]));

/** The codes that the conventions count as errors of the server. */
export const GRPC_SERVER_ERRORS: ReadonlySet<unknown> = new Set([2, 4, 12, 13, 14, 15]);
/** The codes that put the problem with the request: invalid, not found, exists, denied, and the like. */
export const GRPC_REJECTIONS: ReadonlySet<unknown> = new Set([3, 5, 6, 7, 9, 11, 16]);

/** The gRPC code that an attribute states. A number counts only under gRPC's name, since JSON-RPC has its own. */
export function grpcCodeOf(name: string, value: unknown): number | undefined {
  if (!SPELLINGS.has(name)) return undefined;
  if (name.includes('grpc') && NAMES[Number(value)] !== undefined) return Number(value);
  return CODES.get(String(value).toLowerCase().replaceAll('_', ''));
}
