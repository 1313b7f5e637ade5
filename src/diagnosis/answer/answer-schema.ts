/** The answer of `analyze_logs`. With `format: "text"` it has the first three fields and `page`. */

import { z } from 'zod';
import {
  number,
  omissions,
  optionalNumber,
  optionalString,
  place,
  type RowOf,
  rows,
  string,
  strings,
  text,
  texts,
} from '../../common/answer-fields.ts';

const period = { start: optionalString, end: optionalString };
const comparisons = rows({ what: string, before: string, after: string });

export const diagnosisOutput = z.object({
  verdict: string,
  /** Absent for piped input. */
  analysis_id: optionalString,
  root: string.describe('Base folder of all file names'),
  page: optionalString,
  /** With `before_paths`: the signs of that run's incident in both runs, and what is new or more frequent. */
  verification: z
    .object({
      outcome: z.enum(['gone', 'reduced', 'still there', 'not exercised']),
      rows: comparisons,
      worse: comparisons,
    })
    .optional(),
  /** The components at fault, the likeliest first. `suffering` are those that only fail because of one. */
  suspects: rows({ component: string, why: texts, ...place, suffering: strings }),
  /** What is not in its desired state, the deepest first. */
  objects: rows({ object: string, problem: string, ...place }),
  /** The other rows of the page's facts. `topic` is the title of their section. */
  facts: rows({ topic: string, text: string, file: optionalString, line: optionalNumber }),
  /** Complaints that begin together, the most relevant first. `end` is null if they last until the end of the logs. */
  episodes: rows({
    id: string,
    start: optionalString,
    end: string.nullable().optional(),
    nodes: texts,
    summary: string,
  }),
  /** What differs from the system's own normal or from the baseline, in time order. */
  changes: rows({
    change: z.enum(['new', 'surge', 'stopped', 'value']),
    /** The first and last time. For `stopped`, the last record before the pause and the first after it. */
    time: optionalString,
    last: optionalString,
    nodes: texts,
    count: number,
    /** All records of the kind, if they are more than `count`. */
    total: optionalNumber,
    level: optionalString,
    ...place,
    text,
    /** For `value`: the number's label and its medians. */
    field: optionalString,
    before: optionalString,
    during: optionalString,
    after: optionalString,
    episode: optionalString,
  }),
  /** The complaints that are background, as rows of the page. */
  steady: strings,
  peers: rows({
    from: string,
    to: string,
    problem: string,
    count: number,
    time: optionalString,
    last: optionalString,
  }),
  timeline: rows({ time: string, node: text, event: text, ...place }),
  summary: z
    .object({
      files: number,
      lines: number,
      bytes: number,
      events: number,
      unparsed_lines: number,
      spans: optionalNumber,
      series: optionalNumber,
      objects: optionalNumber,
      dumps: optionalNumber,
      ...period,
      formats: rows({ format: string, files: number, lines: number }),
      nodes: rows({ node: string, files: texts, lines: number, errors: number, warnings: number, ...period }),
    })
    .optional(),
  warnings: strings,
  omissions,
});

export type DiagnosisAnswer = z.output<typeof diagnosisOutput>;
export type ChangeRow = RowOf<DiagnosisAnswer['changes']>;
export type Summary = NonNullable<DiagnosisAnswer['summary']>;
