/**
 * OTLP over gRPC. An export is a unary call: one message after a prefix of five bytes, and a status in the trailers.
 * It needs only Node's HTTP/2. The server of `@grpc/grpc-js` does not fit: it refuses a large message without telling
 * its handler, so the recording would pass for complete, and it has no limit on all messages that are arriving.
 */

import type { OtlpSignal } from '#formats/otlp/schema';
import { type ExportRequest, mediaType, type Protocol } from './protocol.ts';
import { Refusal } from './refusal.ts';

/** One byte that is 1 for a compressed message, and four with its length. */
const PREFIX_BYTES = 5;
/** An empty response, which means that all of the export was accepted. */
const ACCEPTED = Buffer.alloc(PREFIX_BYTES);
const SIGNAL_OF_METHOD: ReadonlyMap<string, OtlpSignal> = new Map([
  ['/opentelemetry.proto.collector.trace.v1.TraceService/Export', 'traces'],
  ['/opentelemetry.proto.collector.logs.v1.LogsService/Export', 'logs'],
  ['/opentelemetry.proto.collector.metrics.v1.MetricsService/Export', 'metrics'],
]);
const CODES = {
  INVALID_ARGUMENT: 3,
  RESOURCE_EXHAUSTED: 8,
  UNIMPLEMENTED: 12,
  INTERNAL: 13,
  UNAVAILABLE: 14,
};
/** By OTLP's specification, senders retry after UNAVAILABLE, and not after RESOURCE_EXHAUSTED without a `RetryInfo`. */
const CODE_OF_STATUS: Readonly<Record<number, keyof typeof CODES>> = {
  400: 'INVALID_ARGUMENT',
  404: 'UNIMPLEMENTED',
  413: 'RESOURCE_EXHAUSTED',
  415: 'UNIMPLEMENTED',
  429: 'UNAVAILABLE',
  503: 'UNAVAILABLE',
};

/** Browsers speak HTTP/2 only over TLS, so no web page can make such a call. */
export function isGrpc(request: ExportRequest): boolean {
  return request.httpVersionMajor === 2 && /^application\/grpc(?:\+|$)/.test(mediaType(request));
}

export const GRPC: Protocol = {
  prefixBytes: PREFIX_BYTES,

  signalOf(request) {
    const signal = SIGNAL_OF_METHOD.get(request.url ?? '');
    if (signal === undefined)
      throw new Refusal(404, 'unknown method. Call Export of TraceService, LogsService or MetricsService.');
    if (!['application/grpc', 'application/grpc+proto'].includes(mediaType(request)))
      throw new Refusal(415, 'unsupported Content-Type. Send protobuf as application/grpc.');
    return signal;
  },

  declaredBytes: (_, start) => (start.length < PREFIX_BYTES ? Number.NaN : start.readUInt32BE(1)),

  payloadOf(request, body) {
    if (GRPC.declaredBytes(request, body) !== body.length - PREFIX_BYTES)
      throw new Refusal(
        400,
        'the call does not have exactly one whole message. Use an OTLP exporter for gRPC.',
      );
    const isGzip = body[0] !== 0;
    if (isGzip && request.headers['grpc-encoding'] !== 'gzip')
      throw new Refusal(415, 'unsupported grpc-encoding. Send the message with gzip, or uncompressed.');
    return { bytes: body.subarray(PREFIX_BYTES), isJson: false, isGzip };
  },

  reply(request, response, refusal) {
    request.resume();
    response.writeHead(200, { 'content-type': 'application/grpc', 'grpc-accept-encoding': 'identity,gzip' });
    response.addTrailers(
      refusal
        ? { 'grpc-status': CODES[codeOf(refusal)], 'grpc-message': encodeURI(refusal.message) }
        : { 'grpc-status': 0 },
    );
    response.end(refusal ? '' : ACCEPTED);
  },

  statusName: codeOf,
};

function codeOf({ status }: Refusal): keyof typeof CODES {
  return CODE_OF_STATUS[status] ?? 'INTERNAL';
}
