/** One trace of three spans in three services, in each format that is read. */

export const TRACE_ID = '4bf92f3577b34da6a3ce929d0e0e4736';
const START_US = 1_793_710_770_000_000;

const SPANS = ['gateway', 'orders', 'zahlung-ü'].map((service, i) => ({
  service,
  id: `00f067aa0ba902a${i + 1}`,
  parentId: i === 0 ? undefined : `00f067aa0ba902a${i}`,
  startUs: START_US + i * 1000,
  durationUs: 120_000 - i * 5000,
  failed: i === 2,
}));

type Tags = Record<string, unknown>;

const entries = (tags: Tags) => Object.entries(tags).map(([key, value]) => ({ key, value }));

export const zipkin = (tags: Tags = {}) =>
  SPANS.map(({ service, id, parentId, startUs, durationUs, failed }) => ({
    traceId: TRACE_ID,
    id,
    parentId,
    name: 'handle',
    kind: 'SERVER',
    timestamp: startUs,
    duration: durationUs,
    localEndpoint: { serviceName: service },
    tags: { ...tags, ...(failed && { error: 'refused' }) },
  }));

export const jaeger = (tags: Tags = {}) => ({
  data: [
    {
      traceID: TRACE_ID,
      spans: SPANS.map(({ service, id, parentId, startUs, durationUs, failed }) => ({
        traceID: TRACE_ID,
        spanID: id,
        operationName: 'handle',
        references:
          parentId === undefined ? [] : [{ refType: 'CHILD_OF', traceID: TRACE_ID, spanID: parentId }],
        startTime: startUs,
        duration: durationUs,
        processID: service,
        tags: entries({ ...tags, error: failed }),
      })),
      processes: Object.fromEntries(SPANS.map(({ service }) => [service, { serviceName: service }])),
    },
  ],
});

const resourceOf = (service: string) => ({
  attributes: entries({ 'service.name': { stringValue: service } }),
});

export const otlp = (tags: Tags = {}) => ({
  resourceSpans: SPANS.map(({ service, id, parentId, startUs, durationUs, failed }) => ({
    resource: resourceOf(service),
    scopeSpans: [
      {
        spans: [
          {
            traceId: TRACE_ID,
            spanId: id,
            parentSpanId: parentId,
            name: 'handle',
            startTimeUnixNano: `${startUs}000`,
            endTimeUnixNano: `${startUs + durationUs}000`,
            attributes: entries(tags),
            status: { code: failed ? 2 : 0 },
          },
        ],
      },
    ],
  })),
});

export const tempo = (tags: Tags = {}) => ({ batches: otlp(tags).resourceSpans });

export const otlpLog = (traceId: string) => ({
  resourceLogs: [
    {
      resource: resourceOf('mailer'),
      scopeLogs: [
        { logRecords: [{ timeUnixNano: `${START_US}000`, traceId, body: { stringValue: 'sent' } }] },
      ],
    },
  ],
});

export const logRecords = (extra: Tags = {}) =>
  SPANS.map(({ service, id, parentId, startUs }) => ({
    ...extra,
    time: new Date(startUs / 1000).toISOString(),
    level: 'info',
    service,
    trace_id: TRACE_ID,
    span_id: id,
    parent_span_id: parentId,
    msg: 'handled',
  }));

export const jsonLines = (documents: readonly unknown[]): string =>
  documents.map((document) => `${JSON.stringify(document)}\n`).join('');
