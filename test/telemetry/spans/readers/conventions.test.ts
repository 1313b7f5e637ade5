import { describe, expect, it } from 'vitest';
import { findTraceIds } from '#formats/logs/fields/trace-ids';
import { readOtlpSpan } from '#telemetry/spans/readers/otlp';

const base64 = (hex: string) => Buffer.from(hex, 'hex').toString('base64');

describe('ids in base64', () => {
  // In base64 these contain slashes, which otherwise end a prefix.
  const [traceId, spanId] = ['4bffffff77b34da6a3ce929d0e0e4736', '00ffffff0ba902b7'];
  const fields = { traceId: base64(traceId), spanId: base64(spanId) };

  it('are the same in a log record and a span', () => {
    expect(findTraceIds({ raw: '', fields })).toMatchObject({ traceId, spanId });
    const span = readOtlpSpan({ ...fields, parentSpanId: base64('0'.repeat(16)) }, () => {});
    expect(span).toMatchObject({ traceId, spanId, parentId: undefined });
  });

  it('are not assumed for the id of a request', () => {
    expect(findTraceIds({ raw: '', fields: { request_id: 'c29tZXRoaW4=' } }).traceId).toBe('c29tZXRoaW4=');
  });
});

it.each([
  ['peer.service', 'bank'],
  ['service.peer.name', 'bank'],
  ['service.peer.namespace', undefined],
])('reads the peer of a span with %s', (key, peer) => {
  expect(readOtlpSpan({ traceId: 'a', spanId: 'b', attributes: { [key]: 'bank' } }, () => {}).peer).toBe(
    peer,
  );
});
