/**
 * OTLP over HTTP, for the receiver that records telemetry: checks a request, which may be JSON or protobuf, with or
 * without gzip, and writes the reply.
 */

import { finished, type Readable } from 'node:stream';
import { encodeStatus } from '#formats/otlp/protobuf';
import { SIGNALS } from '#formats/otlp/schema';
import { type ExportRequest, mediaType, type Protocol } from './protocol.ts';
import { Refusal } from './refusal.ts';

const JSON_TYPE = 'application/json';
const PROTOBUF_TYPE = 'application/x-protobuf';
const EXTRA_HEADERS: Readonly<Record<number, object>> = {
  405: { allow: 'POST' },
  429: { 'retry-after': '1' },
  503: { 'retry-after': '5' },
};

export const HTTP: Protocol = {
  prefixBytes: 0,

  signalOf(request) {
    const { url = '', method, headers } = request;
    // Browsers send `Origin` with every POST, even from a page whose host name was made to resolve to this machine.
    if (headers.origin !== undefined)
      throw new Refusal(403, 'requests from web pages are not accepted. Send them through a collector.');
    const signal = SIGNALS.find((each) => url.split('?')[0] === `/v1/${each}`);
    if (signal === undefined)
      throw new Refusal(404, 'unknown path. Post to /v1/traces, /v1/logs or /v1/metrics.');
    if (method !== 'POST') throw new Refusal(405, `${method} is not supported. Use POST.`);
    if (![JSON_TYPE, PROTOBUF_TYPE].includes(mediaType(request)))
      throw new Refusal(415, `unsupported Content-Type. Send ${PROTOBUF_TYPE} or ${JSON_TYPE}.`);
    if (!['gzip', 'identity'].includes(encodingOf(request)))
      throw new Refusal(415, 'unsupported Content-Encoding. Send the body with gzip, or uncompressed.');
    return signal;
  },

  declaredBytes: ({ headers }) => Number(headers['content-length']),

  payloadOf: (request, bytes) => ({
    bytes,
    isJson: mediaType(request) === JSON_TYPE,
    isGzip: encodingOf(request) === 'gzip',
  }),

  reply(request, response, refusal) {
    const { status = 200, message } = refusal ?? {};
    const isJson = mediaType(request) !== PROTOBUF_TYPE;
    const body = isJson ? JSON.stringify({ message }) : message === undefined ? '' : encodeStatus(message);
    const writable = response.writeHead(status, {
      'content-type': isJson ? JSON_TYPE : PROTOBUF_TYPE,
      'content-length': Buffer.byteLength(body),
      ...EXTRA_HEADERS[status],
    });
    writable.write(body);
    // The rest of a refused body is discarded first, so that the sender gets the answer and not a reset.
    const readable: Readable = request;
    finished(readable.resume(), () => writable.end());
  },

  statusName: ({ status }) => String(status),
};

/**
 * Whether a request to an unknown path may still be an export. An exporter whose endpoint is set in code posts to
 * that exact address, without adding a path such as `/v1/traces`.
 */
export function looksLikeExport(request: ExportRequest): boolean {
  return request.method === 'POST' && [JSON_TYPE, PROTOBUF_TYPE].includes(mediaType(request));
}

function encodingOf({ headers }: ExportRequest): string {
  return headers['content-encoding']?.toLowerCase() || 'identity';
}
