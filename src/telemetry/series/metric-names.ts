/**
 * What the name and unit of a metric say about it. Only generic words of monitoring count, no product's names. The role
 * of a metric is what it measures, such as errors or latency. A series is one metric of one owner, which is a service
 * or an instance.
 */

import { GRPC_REJECTIONS, GRPC_SERVER_ERRORS, grpcCodeOf } from '../requests/rpc-status.ts';
import type { Series } from './series.ts';

/**
 * The signals of the RED (rate, errors, duration) and USE (utilization, saturation, errors) methods. `success` is
 * better when higher.
 */
export type Role = 'resource' | 'errors' | 'success' | 'latency' | 'traffic' | 'other';

const anyWord = (words: string): RegExp => new RegExp(` (?:${words.replaceAll(' ', '|')})s? `);

/** The first match decides, so that `disk_write_latency` is a latency and `request_errors` are errors. */
const ROLES: readonly (readonly [Role, RegExp])[] = [
  [
    'errors',
    anyWord('err error fail failed failure timeout dropped drop rejected retry retries restart oom 5xx loss'),
  ],
  ['resource', anyWord('retrans retans retransmit retransmitted retransmission pending waiting')],
  ['success', anyWord('success availability available up healthy health ready hit idle free avail')],
  ['resource', anyWord('gc eventloop loop cfs throttled throttling')],
  ['latency', anyWord('latency latencies lat duration delay rtt rt elapsed')],
  [
    'resource',
    anyWord(
      'cpu mem memory heap rss swap disk diskio fs filesystem iowait gc throttled thread goroutine fd socket connection conn pool queue backlog listener util utilization',
    ),
  ],
  ['other', anyWord('interval uptime since')],
  ['traffic', / (?:data|bit) ?rate /],
  ['latency', anyWord('lag ms p50 p90 p95 p99 time wait')],
  [
    'traffic',
    anyWord(
      'request req rps qps tps bps pps op throughput workload load traffic network net rx tx sent received receive transmit packet message call syscall',
    ),
  ],
];

/** Words of a current level, which can fall, as opposed to a running total. */
const LEVEL = anyWord(
  'heap mem memory rss size length depth open active current pending inflight queue backlog pool thread goroutine listener used usage free capacity limit rate ratio percent pct per rps avg mean max lag history',
);
/** Words of things that are counted, either in total or per interval. */
const EVENTS = anyWord(
  'request error failure timeout retries restart sent received processed completed served handled packet hit misses',
);
/** Words of a position that only advances. */
const POSITION = anyWord('counter cumulative uptime timestamp index offset revision sequence seq lsn');
const ACCUMULATED_UNIT =
  / (?:seconds|ms|milliseconds|duration|latency) (?:total|sum|count|bucket) $| bytes (?:sum|count|bucket) $/;

/** The words of a name in lower case, each between spaces: `heapUsed_MB` gives ` heap used mb `. */
function wordsOf(name: string): string {
  return ` ${name
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/(?<![a-z])(p\d\d)(?=[a-z])/i, '$1 ')
    .toLowerCase()
    .replace(/[^a-z0-9%]+/g, ' ')
    .trim()} `;
}

export function roleOf(metric: string): Role {
  const words = wordsOf(metric);
  return ROLES.find(([, pattern]) => pattern.test(words))?.[0] ?? 'other';
}

const STATUS_LABEL = /status|code/i;
const ERROR_LABEL = /^(?:error|exception)(?:[._]type)?$/i;

/** The role of a series. A count of requests with a server's error status counts errors. */
export function roleOfSeries({ metric, labels, derived }: Series): Role {
  const role = roleOf(metric);
  const code = grpcCodeAmong(labels);
  const hasErrorLabel = Object.entries(labels).some(([name, value]) =>
    STATUS_LABEL.test(name)
      ? /^5(?:\d\d|xx)$|error/i.test(value)
      : ERROR_LABEL.test(name) && !/^(?:none|false|4\d\d)$/i.test(value),
  );
  const isOfErrors = GRPC_SERVER_ERRORS.has(code) || (hasErrorLabel && !GRPC_REJECTIONS.has(code));
  const isCount = !derived && (role === 'traffic' || role === 'other' || metric.endsWith('_count'));
  return isCount && isOfErrors ? 'errors' : isCount && role === 'latency' ? 'traffic' : role;
}

function grpcCodeAmong(labels: Series['labels']): number | undefined {
  return Object.entries(labels).flatMap(([name, value]) => grpcCodeOf(name, value) ?? [])[0];
}

/** The names of an SDK's own metrics, in OpenTelemetry's conventions and in older Java SDKs. */
const SDK_METRIC = /^(?:otel[._]sdk|otlp[._]exporter)[._]|^processed(?:Spans|Logs)/;

/** Whether a series is what an OpenTelemetry SDK counts about itself, which says nothing about the service. */
export function isOfSdk({ metric, labels }: Series): boolean {
  return SDK_METRIC.test(metric) || (metric.startsWith('queueSize') && 'processorType' in labels);
}

/** What a resource metric measures. `waiting`: work that is held up, in a queue, for a pool or for the network. */
export type Resource = 'throttling' | 'waiting' | 'pauses' | 'cpu' | 'memory' | 'other';

const RESOURCES: readonly (readonly [Resource, RegExp])[] = [
  ['throttling', anyWord('cfs throttled throttling')],
  [
    'waiting',
    anyWord(
      'pending waiting queue queued backlog lag delay iowait retrans retans retransmit retransmitted retransmission',
    ),
  ],
  ['pauses', anyWord('gc pause')],
  ['cpu', anyWord('cpu eventloop loop')],
  ['memory', anyWord('mem memory heap rss swap')],
];

export function resourceOf(metric: string): Resource {
  const words = wordsOf(metric);
  return RESOURCES.find(([, pattern]) => pattern.test(words))?.[0] ?? 'other';
}

/**
 * The share of the requests that lie above a series' percentile, relative to the half that lies above a median: 0.02
 * for p99, and 1 for a median or a mean.
 */
export function tailOf({ metric, labels }: Series): number {
  const percent = / p(9\d)\d? /.exec(wordsOf(metric))?.[1];
  const quantile = percent === undefined ? Number(labels.quantile) : Number(percent) / 100;
  return quantile > 0.5 && quantile < 1 ? 2 * (1 - quantile) : 1;
}

/** Whether a series shows how the requests of its owner are doing. */
export const measuresHarm = (series: Series): boolean =>
  ['latency', 'errors', 'success'].includes(roleOfSeries(series));

/** Whether a series is about requests that were rejected. Their latency harms nobody. */
export function isOfRejections({ labels }: Series): boolean {
  return (
    GRPC_REJECTIONS.has(grpcCodeAmong(labels)) ||
    Object.entries(labels).some(([name, value]) => STATUS_LABEL.test(name) && /^4(?:\d\d|xx)$/.test(value))
  );
}

const HEADROOM = anyWord('free avail available idle');

/** Whether a metric that is better when higher tells how much of a resource is left. */
export const isHeadroom = (metric: string): boolean =>
  HEADROOM.test(wordsOf(metric)) && !wordsOf(metric).includes(' replica');

const REQUESTS = anyWord('request req rps qps op throughput workload call');

/** Whether a metric of traffic counts requests, and not bytes or packets. */
export const countsRequests = (metric: string): boolean => REQUESTS.test(wordsOf(metric));

/** Whether a metric describes the machine that its owner runs on. */
export const isOfMachine = (metric: string): boolean => /^ (?:node|host) /.test(wordsOf(metric));

/**
 * Whether a name is that of a running total (`requests_total`), or may be (`requests`, which could also count each
 * interval). The values must confirm it.
 */
export function counterHintOf(metric: string): 'likely' | 'possible' | undefined {
  const words = wordsOf(metric);
  if (ACCUMULATED_UNIT.test(words)) return 'likely';
  if (LEVEL.test(words) || roleOf(metric) === 'latency') return undefined;
  if (words.includes(' total ') || POSITION.test(words)) return 'likely';
  return EVENTS.test(words) ? 'possible' : undefined;
}

const SINCE = anyWord('uptime time since elapsed second tick');
/** Words of metrics that rise with the clock only when something is stuck, so that their rise must not be ignored. */
const STUCK = anyWord('lag delay behind oldest age wait latency success');

/** Whether a name may be that of the time since a start or another ordinary event. */
export const isTimeSince = (metric: string): boolean =>
  SINCE.test(wordsOf(metric)) && !STUCK.test(wordsOf(metric));

const OUTGOING = anyWord('client outbound outgoing upstream egress');

/** Whether a metric describes the calls that its owner makes, and not those that it serves. */
export const isOutgoing = (metric: string): boolean => OUTGOING.test(wordsOf(metric));

const RESTARTS = / restarts? (?:total |count )?$/;
const MOMENT = anyWord(
  'time timestamp ts epoch unixtime date at last created updated start boot expiry expiration',
);
/** The years 2001 to 2096 since the epoch, in seconds down to nanoseconds. */
const isEpoch = (value: number): boolean =>
  [1, 1e3, 1e6, 1e9].some((unit) => value >= 1e9 * unit && value < 4e9 * unit);

/** Whether name and values are those of a running count of restarts, or of points in time, where 0 means never. */
export function meaningOf(
  { metric, kind }: Series,
  values: Float64Array,
): 'restarts' | 'timestamp' | undefined {
  if (kind === 'delta') return undefined;
  const words = wordsOf(metric);
  const isCount = (value: number, i: number): boolean =>
    Number.isInteger(value) && value >= (values[i - 1] ?? 0);
  if (RESTARTS.test(words) && !words.includes(' since ') && values.every(isCount)) return 'restarts';
  const isMoment =
    MOMENT.test(words) && !words.includes(' bytes ') && !words.includes(' total ') && kind !== 'counter';
  return isMoment && values.some(isEpoch) && values.every((value) => value === 0 || isEpoch(value))
    ? 'timestamp'
    : undefined;
}

const PERCENT = /%| (?:percent|percentage|pct) /;
const SHARE = anyWord('ratio fraction util utilization cpu success availability');
const ABSOLUTE_UNIT = anyWord('core millicore second ms byte mb mib total count');

/** The value that means "all of it": 100 for a percentage, 1 for a ratio. Undefined for other quantities. */
export function fullScaleOf({ metric, unit }: Series, max: number): number | undefined {
  const words = wordsOf(`${metric} ${unit ?? ''}`);
  if (PERCENT.test(words)) return 100;
  if (!SHARE.test(words) || ABSOLUTE_UNIT.test(words) || max > 100) return undefined;
  return max <= 1 ? 1 : 100;
}

/** The unit that the file gives, or else the last word of the name, which may be one. */
export function unitWordOf({ metric, unit }: Series): string {
  return unit ?? wordsOf(metric).trim().split(' ').at(-1) ?? '';
}
