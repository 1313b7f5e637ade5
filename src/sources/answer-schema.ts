/**
 * The schema of the answer of `fetch_telemetry`, the tool that copies logs, traces or metrics from a source (a
 * configured system such as Loki) into local files.
 */

import { z } from 'zod';
import {
  nextSteps,
  omissions,
  optionalBoolean,
  optionalNumber,
  optionalString,
  rows,
  secondary,
  string,
  strings,
  texts,
} from '#common/answer-fields';

const signal = z.enum(['logs', 'traces', 'metrics']);

/** The values of one label, or the scopes (namespaces, tables, indexes and the like) that a source offers. */
const listing = z.object({
  name: string,
  /** `checkout (1200)`, the commonest first. */
  values: texts,
  /** The number of known values that are not listed. */
  more: optionalNumber,
});

export const fetchTelemetryOutput = z.object({
  summary: string,
  path: optionalString,
  signal: signal.optional(),
  records: optionalNumber,
  complete: optionalBoolean,
  reduced: optionalBoolean,
  missing: rows({ what: string, why: string }),
  sources: rows({
    name: string,
    kind: string,
    signal,
    selector: string,
    ...secondary({ newest: optionalString, scopes: listing.optional(), labels: z.array(listing).optional() }),
  }),
  warnings: strings,
  next_steps: nextSteps,
  omissions,
});

export type FetchAnswer = z.output<typeof fetchTelemetryOutput>;
export type ListingRow = z.output<typeof listing>;
