/**
 * The interface that hides the differences between OTLP over HTTP and over gRPC from the receiver. An export is one
 * batch of telemetry, and its signal is traces, logs or metrics.
 */

import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import type { Http2ServerRequest } from 'node:http2';
import type { Writable } from 'node:stream';
import type { OtlpSignal } from '#formats/otlp/schema';
import type { Refusal } from './refusal.ts';

export type ExportRequest = IncomingMessage | Http2ServerRequest;
/** What the responses of HTTP/1 and HTTP/2 have in common. */
export type ExportResponse = {
  writeHead(status: number, headers: OutgoingHttpHeaders): Writable;
  addTrailers(trailers: OutgoingHttpHeaders): void;
} & Writable;

/** An export as it was sent. */
export interface Payload {
  readonly bytes: Buffer;
  readonly isJson: boolean;
  readonly isGzip: boolean;
}

export interface Protocol {
  /** The bytes of a body that are not part of its export. */
  readonly prefixBytes: number;
  /** @throws Refusal if the path, the method or a header is not that of an export */
  signalOf(request: ExportRequest): OtlpSignal;
  /** The size that the sender announces for its export, or NaN. @param start the first chunk of the body */
  declaredBytes(request: ExportRequest, start: Buffer): number;
  /** @throws Refusal if the body is not framed as the protocol requires */
  payloadOf(request: ExportRequest, body: Buffer): Payload;
  /** Acknowledges the export, unless there is a refusal. */
  reply(request: ExportRequest, response: ExportResponse, refusal?: Refusal): void;
  /** The status of a refusal as the sender sees it. */
  statusName(refusal: Refusal): string;
}

/** The Content-Type without its parameters. */
export function mediaType({ headers }: ExportRequest): string {
  return headers['content-type']?.split(';')[0]?.trim().toLowerCase() ?? '';
}
