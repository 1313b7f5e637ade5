/** What a memory keeps of an analysis. It is made of templates, so it holds in another run on other hosts. */

import { z } from 'zod';

export const MAX_INCIDENT_LINES = 24;
export const MAX_SYSTEM_LINES = 40;
export const MAX_BASELINE_LINES = 3_000;
export const MAX_BASELINE_DURATIONS = 200;
export const MAX_DURATION_VALUES = 50;
export const MAX_TEMPLATE_CHARS = 2_000;

const template = z.string().max(MAX_TEMPLATE_CHARS);
const name = z.string().max(200);
const count = z.number().nonnegative();

/** Identifies an incident, and the system that had it. */
export const fingerprintSchema = z.object({
  /** Its changes, the most telling first. `logged` is new or more frequent; `weight` is relative to the others. */
  incident: z
    .array(z.object({ change: z.enum(['logged', 'stopped', 'value']), template, weight: count }))
    .max(MAX_INCIDENT_LINES),
  /** The system's usual templates, the most frequent first. */
  system: z.array(template).max(MAX_SYSTEM_LINES),
});
export type Fingerprint = z.infer<typeof fingerprintSchema>;

/** A healthy run, reduced to what a comparison needs. */
export const baselineSchema = z.object({
  /** One entry for each kind of line, with the place of its first record. */
  lines: z
    .array(
      z.object({
        template,
        level: name.optional(),
        /** The template of its error, and its status code. */
        detail: template.optional(),
        count,
        file: template,
        line: count,
        /** How it changed during the healthy run. `startup` is new only while its node started. */
        changes: z
          .array(z.object({ change: z.enum(['new', 'surge', 'stopped', 'value', 'startup']), count }))
          .max(5)
          .optional(),
      }),
    )
    .max(MAX_BASELINE_LINES),
  /** Evenly spaced quantiles of each logged duration, in milliseconds. */
  durations: z
    .array(z.object({ template, field: name, values: z.array(z.number()).max(MAX_DURATION_VALUES) }))
    .max(MAX_BASELINE_DURATIONS),
  /** The patterns that the healthy run shows too, each with one node that it blames. */
  faults: z.array(z.object({ pattern: name, node: name })).max(MAX_BASELINE_DURATIONS),
});
export type StoredBaseline = z.infer<typeof baselineSchema>;

const WORD = /[\p{L}\p{N}]+/gu;
const DIGIT = /\p{N}/u;

/** The words that stay the same from run to run: those without a digit, in lower case. */
export function constantWords(text: string): string[] {
  return (text.toLowerCase().match(WORD) ?? []).filter((word) => !DIGIT.test(word));
}
