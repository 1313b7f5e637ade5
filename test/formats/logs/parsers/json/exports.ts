// The same records as log stores, collectors and command lines export them.

const START_MS = Date.parse('2026-03-04T09:00:00.250Z');

/** Two instances on one machine, with six errors late in the log. */
export const RECORDS = Array.from({ length: 42 }, (_, i) => {
  const isError = i >= 30 && i < 36;
  const ms = START_MS + i * 5_000;
  const service = i % 2 === 0 ? 'cart' : 'stock';
  const level = isError ? 'error' : 'info';
  const message = isError ? `basket ${100 + i} has "no" <owner>` : `basket ${100 + i} priced`;
  const time = new Date(ms).toISOString();
  const line = `${time} ${level.toUpperCase()} ${message}`;
  return { ms, ns: `${ms}000000`, time, service, pod: `${service}-0`, level, message, line };
});

const byPod = (toStream) =>
  ['cart-0', 'stock-0'].map((pod) =>
    toStream(
      pod,
      RECORDS.filter((one) => one.pod === pod),
    ),
  );

const keyValues = (object) =>
  Object.entries(object).map(([key, value]) => ({
    key,
    value: typeof value === 'number' ? { intValue: String(value) } : { stringValue: value },
  }));

/** An OTLP export with one resource for each record. */
export const otlp = (records) => ({
  resourceLogs: records.map(({ resource, ns, level, message, attributes = {}, traceId }) => ({
    resource: { attributes: keyValues(resource) },
    scopeLogs: [
      {
        logRecords: [
          {
            timeUnixNano: ns,
            severityText: level,
            body: { stringValue: message },
            attributes: keyValues(attributes),
            traceId,
          },
        ],
      },
    ],
  })),
});

export const inPod = (one) => ({
  ...one,
  resource: {
    'service.name': one.service,
    'host.name': 'pool-7',
    'k8s.pod.name': one.pod,
    'cloud.region': 'ENVELOPE',
  },
});

const snakeCase = (value) =>
  JSON.parse(
    JSON.stringify(value).replace(/"\w+":/g, (key) => key.replace(/[A-Z]/g, (c) => `_${c.toLowerCase()}`)),
  );

/** Whole documents. No answer may show the value `ENVELOPE`. */
export const DOCUMENTS = {
  OTLP: otlp(RECORDS.map(inPod)),
  'OTLP in snake case': snakeCase(otlp(RECORDS.map(inPod))),
  'OTLP with whole lines as bodies': otlp(
    RECORDS.map((one) =>
      inPod({ ...one, level: undefined, message: one.line, attributes: { tag: 'ENVELOPE' } }),
    ),
  ),
  'CloudWatch Insights': {
    results: RECORDS.toReversed().map(({ time, pod, line }) =>
      Object.entries({ '@timestamp': time, '@logStream': pod, '@message': line, '@ptr': 'ENVELOPE' }).map(
        ([field, value]) => ({ field, value }),
      ),
    ),
    status: 'Complete',
  },
  "Grafana's download": RECORDS.toReversed().map(({ ns, pod, level, message }) => ({
    line: `level=${level} msg=${JSON.stringify(message)}`,
    timestamp: ns,
    fields: { pod, namespace: 'ENVELOPE' },
  })),
  Loki: {
    status: 'success',
    data: {
      result: byPod((pod, own) => ({
        stream: { pod, job: 'ENVELOPE' },
        values: own.map(({ ns, line }) => [ns, line]),
      })),
    },
  },
  'Azure Monitor': {
    tables: [
      {
        name: 'PrimaryResult',
        columns: ['TimeGenerated', 'Computer', 'PodName', 'LogMessage', 'TenantId'].map((name) => ({ name })),
        rows: RECORDS.map(({ time, pod, line }) => [time, 'pool-7', pod, line, 'ENVELOPE']),
      },
    ],
  },
  "Datadog's API": {
    data: RECORDS.map(({ time, pod, level, message }) => ({
      id: 'ENVELOPE',
      type: 'log',
      attributes: {
        timestamp: time,
        host: 'pool-7',
        tags: ['env:ENVELOPE', `pod_name:${pod}`],
        status: level,
        message,
      },
    })),
  },
  'Google Cloud': RECORDS.map(({ time, pod, level, message }) => ({
    insertId: 'ENVELOPE',
    jsonPayload: { message },
    resource: { type: 'k8s_container', labels: { pod_name: pod, container_name: 'app' } },
    labels: { 'compute.googleapis.com/resource_name': 'pool-7' },
    severity: level.toUpperCase(),
    timestamp: time,
  })),
  'a response with a message and a time of its own': {
    message: 'ok',
    timestamp: '2026-03-05T00:00:00Z',
    page: {
      cursor: 'ENVELOPE',
      rows: RECORDS.map(({ ms, pod, level, message }) => ({
        EventTime: ms,
        'Pod-Name': pod,
        LOG_LEVEL: level,
        Text: message,
      })),
    },
  },
  'rows of names and values alone': RECORDS.toReversed().map(({ time, pod, line }) =>
    Object.entries({ time, pod, line }).map(([name, value]) => ({ name, value })),
  ),
  "Elasticsearch's fields": {
    hits: {
      hits: RECORDS.map(({ time, pod, level, message }) => ({
        _id: 'ENVELOPE',
        fields: { '@timestamp': [time], 'host.name': [pod], 'log.level': [level], message: [message] },
      })),
    },
  },
  'Application Insights': RECORDS.map(({ time, pod, level, message }) => ({
    TimeGenerated: time,
    AppRoleInstance: pod,
    SeverityLevel: level === 'info' ? 1 : 3,
    Message: message,
  })),
  'records inside wrappers': {
    found: RECORDS.map(({ time, pod, line }) => ({
      index: 'ENVELOPE',
      entry: { timestamp: time, hostname: pod, message: line },
    })),
  },
  'a line under an unknown key': {
    items: RECORDS.map(({ time, pod, line }) => ({ id: 'ENVELOPE', createdAt: time, pod, payload: line })),
  },
  'lines by pod': {
    pods: byPod((pod, own) => ({ pod, uid: 'ENVELOPE', output: own.map(({ line }) => line) })),
  },
};

const METADATA = Object.fromEntries(Array.from({ length: 50 }, (_, i) => [`label${i}`, 'ENVELOPE']));

/** One object for each record. */
export const OBJECTS = {
  'ECS behind long metadata': ({ time, pod, service, level, message }) => ({
    '@timestamp': time,
    ecs: { version: '8.0.0' },
    agent: { name: 'ENVELOPE' },
    host: { name: 'pool-7' },
    kubernetes: { pod: { name: pod }, labels: METADATA },
    service: { name: service },
    log: { level },
    message,
  }),
  'Fluent Bit': ({ ms, pod, line }) => ({
    date: ms / 1000,
    kubernetes: { pod_name: pod, host: 'pool-7', annotations: METADATA },
    log: line,
  }),
  stern: ({ time, pod, level, message }) => ({
    message: JSON.stringify({ level, time, msg: message }),
    nodeName: 'pool-7',
    namespace: 'ENVELOPE',
    podName: pod,
    containerName: 'app',
  }),
  'rows of an OpenTelemetry table': (one) => ({
    Timestamp: one.time,
    SeverityText: one.level,
    Body: one.message,
    ResourceAttributes: inPod(one).resource,
    LogAttributes: { 'log.file.path': 'ENVELOPE' },
  }),
  'a nested message and level': ({ time, pod, level, message }) => ({
    time,
    pod,
    level: { name: level },
    payload: { message },
  }),
  'keys behind a prefix': ({ time, pod, level, message }) => ({
    'entry.timestamp': time,
    'entry.host': pod,
    'entry.level': level,
    'entry.message': message,
    'db.host': 'pg1',
  }),
};

export const jsonLines = (objects) => `${objects.map((one) => JSON.stringify(one)).join('\n')}\n`;

export const csv = (rows) =>
  `${[Object.keys(rows[0]), ...rows.map(Object.values)].map((cells) => cells.map((cell) => `"${String(cell).replaceAll('"', '""')}"`).join()).join('\n')}\n`;

/** One row for each record. */
export const ROWS = {
  'Google Cloud, with two message columns': ({ time, pod, service, line }) => ({
    insertId: 'ENVELOPE',
    'jsonPayload.message': service === 'cart' ? line : '',
    'resource.labels.pod_name': pod,
    'sourceLocation.line': 12,
    textPayload: service === 'cart' ? '' : line,
    timestamp: time,
  }),
  Kibana: ({ time, pod, level, message }) => ({
    _id: 'ENVELOPE',
    '_source.@timestamp': time,
    '_source.host.name': 'pool-7',
    '_source.kubernetes.pod.name': pod,
    '_source.log.level': level,
    '_source.message': message,
  }),
  'unknown prefixes': ({ time, pod, level, message }) => ({
    'Meta.TimeStamp': time,
    'Peer.HostName': 'ENVELOPE',
    'Meta.HostName': pod,
    'Data.LogLevel': level,
    'Data.Message': message,
  }),
};
