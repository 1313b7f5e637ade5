/**
 * Defines the counts file of a reduced capture. A capture is a folder of fetched logs, and a reduced capture
 * stores only some of the records. The counts file says how many records were omitted, by node, template (the
 * fixed words of a message) and time bucket. A step is one time interval of the fetch.
 */

import { z } from 'zod';
import { META_FOLDER } from '../files/capture-layout.ts';
import type { CaptureEntry } from './entry.ts';

export const COUNTS_FILE = 'counts.jsonl';

const count = z.number().int().nonnegative();

const seriesSchema = z.object({
  /**
   * Where the template's stored records start, counted from 0 for the step's first line. Empty if the series
   * mixes templates.
   */
  lines: z.array(count),
  firstMs: z.number(),
  lastMs: z.number(),
  /** The buckets with omitted records in ascending order, and the number of those records in each. */
  buckets: z.array(count),
  counts: z.array(count),
});

const stepSchema = z.object({
  /** The log, as in `CaptureEntry`. */
  file: z.array(z.string()),
  /** The number of lines that the step appended to the log. */
  lines: count,
  /** The start of bucket 0. All times are those that the source stores. */
  startMs: z.number(),
  bucketMs: z.number().positive(),
  /** The longest intervals without any record, in time order. The records at both ends are in the file. */
  gaps: z.array(z.tuple([z.number(), z.number()])),
  series: z.array(seriesSchema),
});

/** The omitted records of one template of a node. */
export type OmittedTemplate = z.infer<typeof seriesSchema>;

/** One line of the file: one node in one step of a fetch. The steps of a node are in time order. */
export type StepCounts = z.infer<typeof stepSchema>;

/**
 * The line of the counts file for a step. Append it in the same call as the step's records, so that neither
 * is stored alone.
 */
export function countsEntry(step: StepCounts): CaptureEntry {
  return { file: [META_FOLDER, COUNTS_FILE], text: JSON.stringify(step), records: 0 };
}

/** Parses a line of the file. Undefined if it is damaged. */
export function parseCounts(line: string): StepCounts | undefined {
  try {
    return stepSchema.parse(JSON.parse(line));
  } catch {
    return undefined;
  }
}
