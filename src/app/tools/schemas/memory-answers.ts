import { z } from 'zod';
import {
  freeForm,
  number,
  omissions,
  optionalBoolean,
  optionalNumber,
  optionalString,
  rows,
  secondary,
  string,
  strings,
} from '../answer-fields.ts';

const named = { id: string, title: string };
const header = { ...named, type: string, status: string, outcome: optionalString };
const feedback = { helped: optionalNumber, misled: optionalNumber };
const link = { rel: string, to: optionalString };

export const memoryCreateOutput = z.object({
  ...named,
  type: string,
  status: string,
  created_at: string,
  expires_at: optionalString,
  superseded: strings,
  similar: rows({ ...named, score: number }),
  warnings: strings,
});

export const memoryUpdateOutput = z.object({
  ...header,
  ...feedback,
  changed: strings,
  updated_at: string,
  warnings: strings,
});

export const memoryDeleteOutput = z.object({
  deleted: string,
  title: string,
  links_dropped: number,
  warnings: strings,
});

const overview = {
  ...header,
  importance: number,
  tags: strings,
  created_at: string,
  ...secondary({ system: optionalString, ...feedback, superseded_by: optionalString }),
};

export const memorySearchOutput = z.object({
  results: rows({
    ...overview,
    score: optionalNumber,
    weak: optionalBoolean,
    why: optionalString,
    snippet: optionalString,
    ...secondary({ links: rows(link), expired: optionalBoolean }),
  }),
  total: number,
  hint: optionalString,
  warnings: strings,
  omissions,
});

/** `memories` answers a request by id; `module` and the fields after it, a request by module. */
export const memoryGetOutput = z.object({
  memories: rows({
    ...overview,
    content: z.union([string, freeForm]).optional(),
    symptoms: strings,
    ruled_out: strings,
    evidence: rows({ file: optionalString, line: optionalNumber, text: optionalString }),
    links: rows({ ...link, title: optionalString }),
    ...secondary({
      project: optionalString,
      linked_from: rows({ ...named, rel: string }),
      supersedes: strings,
      updated_at: optionalString,
      started_at: optionalString,
      ended_at: optionalString,
      expires_at: optionalString,
      history: rows({
        at: string,
        action: string,
        changed: strings,
        note: optionalString,
        by: optionalString,
        was: freeForm.optional(),
      }),
    }),
  }),
  module: optionalString,
  last_checked: optionalString,
  known_issues: rows({ issue: optionalString, state: optionalString, from: string }),
  metrics: freeForm.optional(),
  sessions: rows({ ...header, created_at: string, text: optionalString }),
  total: optionalNumber,
  warnings: strings,
  omissions,
});

const counts = z.record(string, number).optional();
const group = {
  memories: optionalNumber,
  ...secondary({ sessions: optionalNumber, unresolved: optionalNumber }),
};
const rated = rows({ ...named, ...secondary({ helped: number, misled: number }) });

export const memoryStatsOutput = z.object({
  total: number,
  expired: optionalNumber,
  superseded: optionalNumber,
  hint: optionalString,
  by_type: counts,
  by_status: counts,
  by_outcome: counts,
  by_system: counts,
  by_tag: counts,
  by_pattern: rows({ pattern: string, ...group, last: string, recurring: optionalBoolean }),
  by_module: rows({ module: optionalString, ...group, last: string }),
  by_month: rows({ month: string, ...group, ...feedback }),
  time_to_resolution: z.object({ sessions: number, median_ms: number, p90_ms: number }).optional(),
  helped: rated,
  misled: rated,
  unresolved: rows({ ...named, created_at: string }),
  store: z
    .object({ path: string, bytes: number, journal_mode: string, read_only: optionalString })
    .optional(),
  warnings: strings,
});
