/**
 * The schema of the answer of `query_logs`. An answer lists records, short lines or groups with counts. A *kind* is the
 * records with the same template, level, HTTP failure status and cause.
 */

import { z } from 'zod';
import {
  freeForm,
  number,
  omissions,
  optionalNumber,
  optionalString,
  place,
  type RowOf,
  rows,
  secondary,
  string,
  strings,
  table,
  text,
} from '#common/answer-fields';

/** The distribution of a numeric field. Percentiles are by nearest rank. */
const distribution = {
  /** Records that have a numeric value in the field. */
  count: number,
  p50: number,
  p95: number,
  p99: number,
  max: number,
};

export const queryLogsOutput = z.object({
  /** Says that the answer is partial or stale. This field is shown first. */
  notice: optionalString,
  root: string,
  records: table({
    ...place,
    time: optionalString,
    node: optionalString,
    level: optionalString,
    /** Absent when `fields` were asked for. */
    text: optionalString,
    fields: freeForm.optional(),
    /** Describes the similar messages between replicas that this record stands for. */
    folded: optionalString,
    ...secondary({
      /** How many further lines the record has (a stack trace); `around` shows them. */
      more_lines: optionalNumber,
      /** Where the `text` filter matched, if the quoted start of the record does not show it. */
      matches: rows({ line: number, text }),
      more_matches: optionalNumber,
    }),
  }),
  date: string.describe('UTC date of the times in lines').optional(),
  lines: strings,
  groups: rows({
    /** The template, kind, node, level, file or field value, or the start of the time bucket. */
    key: text,
    count: number,
    /** The group's earliest record. For a file without records, its first line. */
    first: z.object(place),
    start: optionalString,
    end: optionalString,
    stats: z.object(distribution).optional(),
    ...secondary({
      /** Of a kind: the counts by a word that has two to four values, such as `db-3 31x, db-1 11x`. */
      words: optionalString,
      /** Of a file: its size, and what it was taken as or why it was skipped. */
      bytes: optionalNumber,
      taken_as: optionalString,
      skipped: optionalString,
    }),
  }),
  /** Over all matching records. The unit applies to the groups too. */
  stats: z.object({ field: string, unit: optionalString, ...distribution }).optional(),
  /** The number of matching records on all pages. A multi-line record counts once. */
  total: number,
  next_cursor: optionalString,
  /** Why an empty answer is empty and what to try. */
  hint: optionalString,
  warnings: strings,
  omissions,
});

export type QueryAnswer = z.output<typeof queryLogsOutput>;
export type RecordRow = RowOf<QueryAnswer['records']>;
export type Matches = Pick<RecordRow, 'matches' | 'more_matches'>;
export type GroupRow = RowOf<QueryAnswer['groups']>;
export type StatsRow = NonNullable<GroupRow['stats']>;
export type OverallStats = NonNullable<QueryAnswer['stats']>;
