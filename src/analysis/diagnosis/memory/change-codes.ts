/**
 * Reads the failure codes, such as HTTP statuses and exit codes, that a fingerprint stores with a log line. A
 * fingerprint is what a memory keeps to recognize an incident. Its templates hide numbers, so only the codes
 * tell `exit 137` from `exit 1`.
 */

import { distinct, memoize } from '#common/collections';
import type { LogEvent } from '#formats/logs/event';
import { failureCodes } from '#formats/logs/failure-codes';
import { MAX_CODES } from '#formats/logs/templates/fingerprint';
import { quoteRecord } from '#telemetry/table/quote-record';
import { recordBody } from '#telemetry/table/record-body';
import type { Change } from '../changes/change.ts';
import type { Run } from '../run/run.ts';

/**
 * About this many records of a line are sampled. With more than `MAX_CODES` distinct values, the number is
 * taken for an id.
 */
const SAMPLES = 2 * MAX_CODES;
const ANY_STATUS = '500';
const MAX_READ_CHARS = 100_000;

/** Whether a record has a code, or would have one with other numbers. It spares quoting the records of most forms. */
function mayHaveCodes(event: LogEvent): boolean {
  if (event.rest !== undefined) return true;
  const text = recordBody(event).slice(0, MAX_READ_CHARS);
  return [text, text.replace(/\d+/g, ANY_STATUS)].some((spelling) => failureCodes(spelling).length > 0);
}

/** The codes that the records of one line have, each entry those of a record: `137`, `200 503`. */
export function codesOfChanges({ access }: Run, changes: readonly Change[]): string[] {
  const rows = changes.slice(0, SAMPLES).flatMap((change) => {
    const count = Math.min(change.rows.length, Math.ceil(SAMPLES / changes.length));
    return Array.from(
      { length: count },
      (_, i) => change.rows[Math.floor((i * change.rows.length) / count)] ?? 0,
    );
  });
  const hasCodes = memoize((sample: number) => mayHaveCodes(access.reader.event(sample)));
  const codesOf = (row: number): string =>
    hasCodes(access.sampleOf(row)) ? failureCodes(quoteRecord(access.reader.event(row))).join(' ') : '';
  const codes = distinct(rows.map(codesOf));
  return codes.length > MAX_CODES ? [] : codes.filter(Boolean).sort();
}
