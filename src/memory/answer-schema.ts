/**
 * The schemas of the memory tools' answers. A *memory* is a stored note from an investigation, and a *module* is a
 * source path that memories can be linked to.
 */

import { z } from 'zod';
import {
  freeForm,
  number,
  omissions,
  optionalBoolean,
  optionalNumber,
  optionalString,
  type RowOf,
  rows,
  secondary,
  string,
  strings,
  table,
  text,
  texts,
} from '#common/answer-fields';

/** `shared` is set if a memory has a file in a repository, which others may have written. */
const named = { id: string, title: string, ...secondary({ shared: optionalBoolean }) };
const header = { ...named, type: string, status: string, outcome: optionalString };
const feedback = { helped: optionalNumber, misled: optionalNumber };
const link = { rel: string, to: text };
const overview = {
  ...header,
  importance: number,
  tags: texts,
  created_at: string,
  ...secondary({ system: optionalString, ...feedback, superseded_by: optionalString }),
};

export const memorySearchOutput = z.object({
  notice: optionalString,
  results: table({
    ...overview,
    score: optionalNumber,
    weak: optionalBoolean,
    why: text,
    snippet: text,
    ...secondary({ links: table(link), expired: optionalBoolean }),
  }),
  total: number,
  hint: optionalString,
  warnings: strings,
  omissions,
});

/** `memories` answers a request by id; `module` and the fields after it, a request by module. */
export const memoryGetOutput = z.object({
  notice: optionalString,
  memories: rows({
    ...overview,
    /** An object if the content is JSON and not truncated. */
    content: z.union([string, freeForm]).optional(),
    symptoms: strings,
    ruled_out: strings,
    /** The faults that together reproduce the bug, each as `--fault` takes it. */
    fault: strings,
    evidence: rows({ file: optionalString, line: optionalNumber, text: optionalString }),
    links: rows({ ...link, title: optionalString }),
    ...secondary({
      expected: strings,
      baseline: optionalBoolean,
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
        /** The previous values of the changed fields. */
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

export const memoryCreateOutput = z.object({
  id: string,
  title: string,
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
  shared: optionalBoolean,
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

const counts = z.record(string, number).optional();
const group = {
  memories: optionalNumber,
  ...secondary({ sessions: optionalNumber, unresolved: optionalNumber }),
};
const rated = rows({ ...named, ...secondary({ helped: number, misled: number }) });

export const memoryStatsOutput = z.object({
  notice: optionalString,
  total: number,
  expired: optionalNumber,
  superseded: optionalNumber,
  hint: optionalString,
  by_type: counts,
  by_status: counts,
  by_outcome: counts,
  by_system: counts,
  by_tag: counts,
  by_pattern: rows({ pattern: string, ...group, ...secondary({ last: string, recurring: optionalBoolean }) }),
  by_module: rows({ module: optionalString, ...group, ...secondary({ last: string }) }),
  by_month: rows({ month: string, ...group, ...secondary(feedback) }),
  time_to_resolution: z.object({ sessions: number, median_ms: number, p90_ms: number }).optional(),
  helped: rated,
  misled: rated,
  unresolved: rows({ ...named, ...secondary({ created_at: string }) }),
  store: z
    .object({
      path: string,
      ...secondary({ bytes: number, journal_mode: string, read_only: optionalString }),
    })
    .optional(),
  warnings: strings,
});

export type NameView = z.output<z.ZodObject<typeof named>>;
export type HeaderView = z.output<z.ZodObject<typeof header>>;
export type SearchResults = z.output<typeof memorySearchOutput>;
/** A search result: enough of a memory to decide whether to read it. */
export type HitView = RowOf<SearchResults['results']>;
export type GetAnswer = z.output<typeof memoryGetOutput>;
/** A memory in full. */
export type DetailView = RowOf<GetAnswer['memories']>;
export type HistoryView = RowOf<DetailView['history']>;
/** A one-line summary of a memory in a module's answer. */
export type SessionView = RowOf<GetAnswer['sessions']>;
export type StatsAnswer = z.output<typeof memoryStatsOutput>;
