/**
 * The interface through which this folder reads *request lines*: log lines that each report one request, as in an
 * access log. `diagnosis/run/request-lines.ts` implements it. A line is addressed by its row number in the table of log
 * records, and only a sample of the lines become `Request` objects.
 */

import type { Rows, Times } from '#common/time-order';
import type { Operation, Request, Trace } from '#telemetry/requests/request';
import type { SystemMap } from '#telemetry/system/map';

/** The properties that many request lines share. The texts are not masked. */
interface LineKind {
  /** The service that logged the lines, or the node if it has no replicas. Empty if unknown. */
  readonly writer: string;
  readonly node: string | undefined;
  /** The service that the requests were sent to. `upstream` is the server. */
  readonly called: string | undefined;
  readonly upstream: string | undefined;
  readonly outcome: Request['outcome'];
  readonly status: number | undefined;
}

/** What is known about the request of a row without parsing it. */
export interface Outline
  extends Pick<Request, 'operation' | 'outcome' | 'durationMs'>,
    Pick<LineKind, 'status' | 'node' | 'upstream'> {
  readonly weight: number;
  /** Whether the record is left unparsed, so that the request has no attributes from fields. */
  readonly isBare?: boolean;
}

export interface RequestLines {
  readonly table: Times;
  readonly map: SystemMap;
  /** The name of an operation is its route, and empty if that is unknown. */
  readonly byOperation: ReadonlyMap<Operation, Rows>;
  kindOf(row: number): LineKind;
  /** False also for a row that logs no request. */
  hasRoute(row: number): boolean;
  /** NaN if the duration is unknown. */
  durationOf(row: number): number;
  placeOf(row: number): Pick<Request, 'file' | 'line'>;
  /** Returns a reader of one field of the records. */
  field(name: string): (row: number) => string | undefined;
  /** The names of the fields of a row. */
  fieldNames(row: number): string[];
  /** The request of a row, which is a trace by itself. */
  traceOf(row: number, outline: Outline): Trace;
  serviceOf(node: string): string;
}

/** The names of the attributes for the node that logged a request, and for the server that it was sent to. */
export const NODE = 'instance';
export const UPSTREAM = 'upstream';
