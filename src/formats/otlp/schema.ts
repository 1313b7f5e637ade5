/**
 * The protobuf messages of OTLP 1.x, OpenTelemetry's protocol, with the names that its JSON encoding gives
 * their fields. `protobuf.ts` decodes by this table. A signal is traces, logs or metrics.
 */

export const SIGNALS = ['traces', 'logs', 'metrics'] as const;
export type OtlpSignal = (typeof SIGNALS)[number];

/** The three nested lists of an export: resources, scopes and items. */
export const LISTS: Readonly<Record<OtlpSignal, readonly [string, string, string]>> = {
  traces: ['resourceSpans', 'scopeSpans', 'spans'],
  logs: ['resourceLogs', 'scopeLogs', 'logRecords'],
  metrics: ['resourceMetrics', 'scopeMetrics', 'metrics'],
};

/** The signal whose resources a member of an export lists. Protobuf's JSON also allows the names in snake case. */
export const SIGNAL_OF_LIST: ReadonlyMap<string, OtlpSignal> = new Map(
  SIGNALS.flatMap((signal) => {
    const [name] = LISTS[signal];
    return [name, name.replace('resource', 'resource_').toLowerCase()].map((key) => [key, signal] as const);
  }),
);

const TIMES = '2 startTimeUnixNano fixed64, 3 timeUnixNano fixed64';
const TEMPORALITY = '2 aggregationTemporality uint32';

/**
 * The fields of each message as `NUMBER NAME TYPE`, where `*` marks a repeated field and `id` is bytes that are written
 * in hexadecimal. The message of a signal's resource is named after the signal.
 */
export const MESSAGES: Readonly<Record<string, string>> = {
  traces: '1 resource Resource, 2 scopeSpans *ScopeSpans, 3 schemaUrl string',
  logs: '1 resource Resource, 2 scopeLogs *ScopeLogs, 3 schemaUrl string',
  metrics: '1 resource Resource, 2 scopeMetrics *ScopeMetrics, 3 schemaUrl string',
  ScopeSpans: '1 scope Scope, 2 spans *Span, 3 schemaUrl string',
  ScopeLogs: '1 scope Scope, 2 logRecords *Log, 3 schemaUrl string',
  ScopeMetrics: '1 scope Scope, 2 metrics *Metric, 3 schemaUrl string',
  Resource: '1 attributes *Pair, 2 droppedAttributesCount uint32',
  Scope: '1 name string, 2 version string, 3 attributes *Pair, 4 droppedAttributesCount uint32',
  Pair: '1 key string, 2 value Value',
  Value: `1 stringValue string, 2 boolValue bool, 3 intValue int64, 4 doubleValue double, 5 arrayValue Values,
    6 kvlistValue Pairs, 7 bytesValue bytes`,
  Values: '1 values *Value',
  Pairs: '1 values *Pair',
  Span: `1 traceId id, 2 spanId id, 3 traceState string, 4 parentSpanId id, 5 name string, 6 kind uint32,
    7 startTimeUnixNano fixed64, 8 endTimeUnixNano fixed64, 9 attributes *Pair, 10 droppedAttributesCount uint32,
    11 events *Event, 12 droppedEventsCount uint32, 13 links *Link, 14 droppedLinksCount uint32, 15 status Status,
    16 flags fixed32`,
  Event: '1 timeUnixNano fixed64, 2 name string, 3 attributes *Pair, 4 droppedAttributesCount uint32',
  Link: `1 traceId id, 2 spanId id, 3 traceState string, 4 attributes *Pair, 5 droppedAttributesCount uint32,
    6 flags fixed32`,
  Status: '2 message string, 3 code uint32',
  Log: `1 timeUnixNano fixed64, 2 severityNumber uint32, 3 severityText string, 5 body Value, 6 attributes *Pair,
    7 droppedAttributesCount uint32, 8 flags fixed32, 9 traceId id, 10 spanId id, 11 observedTimeUnixNano fixed64,
    12 eventName string`,
  Metric: `1 name string, 2 description string, 3 unit string, 5 gauge Gauge, 7 sum Sum, 9 histogram Histogram,
    10 exponentialHistogram Exponential, 11 summary Summary, 12 metadata *Pair`,
  Gauge: '1 dataPoints *NumberPoint',
  Sum: `1 dataPoints *NumberPoint, ${TEMPORALITY}, 3 isMonotonic bool`,
  Histogram: `1 dataPoints *HistogramPoint, ${TEMPORALITY}`,
  Exponential: `1 dataPoints *ExponentialPoint, ${TEMPORALITY}`,
  Summary: '1 dataPoints *SummaryPoint',
  NumberPoint: `${TIMES}, 4 asDouble double, 5 exemplars *Exemplar, 6 asInt sfixed64, 7 attributes *Pair,
    8 flags uint32`,
  HistogramPoint: `${TIMES}, 4 count fixed64, 5 sum double, 6 bucketCounts *fixed64, 7 explicitBounds *double,
    8 exemplars *Exemplar, 9 attributes *Pair, 10 flags uint32, 11 min double, 12 max double`,
  ExponentialPoint: `1 attributes *Pair, ${TIMES}, 4 count fixed64, 5 sum double, 6 scale sint32, 7 zeroCount fixed64,
    8 positive Buckets, 9 negative Buckets, 10 flags uint32, 11 exemplars *Exemplar, 12 min double, 13 max double,
    14 zeroThreshold double`,
  Buckets: '1 offset sint32, 2 bucketCounts *uint64',
  SummaryPoint: `${TIMES}, 4 count fixed64, 5 sum double, 6 quantileValues *Quantile, 7 attributes *Pair,
    8 flags uint32`,
  Quantile: '1 quantile double, 2 value double',
  Exemplar: `2 timeUnixNano fixed64, 3 asDouble double, 4 spanId id, 5 traceId id, 6 asInt sfixed64,
    7 filteredAttributes *Pair`,
};
