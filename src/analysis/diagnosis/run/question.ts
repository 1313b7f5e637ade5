/**
 * The arguments that focus a diagnosis: the symptom, the time in question, and a healthy run to compare with.
 */

import type { Period } from '#common/interval';
import type { RequestCounts } from '#telemetry/table/requests/request-counts';
import type { Telemetry } from '#telemetry/telemetry';

/** What the caller asked about. */
export interface Question {
  /** Empty if there is none. It orders rows and brings errors that match it to the front, and hides nothing. */
  readonly symptom: string;
  /** The time in question. All records are read regardless, since those around it show what is normal. */
  readonly period: Period;
  /** How a time of day was given its date, if there was a choice. */
  readonly warnings?: readonly string[];
  readonly timezone: string | undefined;
  /** The input of a healthy run. */
  readonly baseline: Telemetry | undefined;
  /** The request lines of that run. */
  readonly baselineRequests: RequestCounts | undefined;
}
