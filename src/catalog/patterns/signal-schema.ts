/**
 * The schema of `patterns/signals/*.yaml`. A *signal* is an event that logs report, such as `peer-unreachable`. Its
 * *phrases* are the wordings that systems use for it, in the syntax of `phrase.ts`.
 */

import * as z from 'zod';
import type { PatternId, Signal } from './names.ts';
import { expandPhrase, MAX_EXPANSION, PhraseError, parsePhrase } from './phrase.ts';

/** Names of signals, systems and patterns: lower-case words joined by hyphens. */
export const slug = z
  .string()
  .regex(
    /^[a-z0-9]+(?:-[a-z0-9]+)*$/,
    'must be lower-case words joined by hyphens, such as peer-unreachable',
  );

// Here validated text becomes a typed name. The types are generated from the catalog, and `checkReferences` rejects a
// name that it does not define.
export const signalName = slug as z.ZodType<Signal, string>;
export const patternName = slug as z.ZodType<PatternId, string>;

const text = z.string().trim().min(1, 'must not be empty');

const phrase = z.string().superRefine((source, context) => {
  const expanded = expandPhrase(source);
  if (expanded.length > MAX_EXPANSION)
    context.addIssue({
      code: 'custom',
      message: `phrase "${source}" expands to more than ${MAX_EXPANSION} phrases`,
    });
  try {
    for (const each of expanded) parsePhrase(each);
  } catch (error) {
    if (!(error instanceof PhraseError)) throw error;
    context.addIssue({ code: 'custom', message: error.message });
  }
});

const phrases = z.array(phrase).min(1, 'needs at least one phrase').transform(expandAll);

/** An event that logs report, and the phrases that systems use for it. */
const signalEntry = z
  .strictObject({
    signal: signalName.describe('Name of the signal, unique across all files'),
    summary: text.describe('What a matching record means'),
    tone: z.enum(['bad', 'good', 'neutral']).describe('Whether it indicates a problem, health, or neither'),
    about: z
      .enum(['self', 'peer', 'either'])
      .describe('Which node the signal applies to when the record names another node'),
    least_ms: z
      .literal([1, 10, 100, 1_000, 10_000])
      .optional()
      .describe('A phrase that captures a shorter duration matches only in a warning or an error'),
    phrases: z
      .record(slug, phrases)
      .refine(
        (bySystem) => Object.keys(bySystem).length > 0,
        'needs phrases for at least one system, such as any',
      )
      .describe('Phrases by system; `any` lists phrases that several systems share'),
    messages: z
      .array(z.string().regex(/^[a-z]+(?: [a-z]+){0,7}$/, 'must be lower-case words'))
      .default([])
      .describe('Whole messages, for words that mean the signal only if nothing else is said'),
    unless: z
      .array(phrase)
      .default([])
      .transform(expandAll)
      .describe('Phrases whose presence in the record cancels the match'),
    cases: z
      .strictObject({
        says: z.array(text).min(1, 'needs at least one record that matches the signal'),
        silent: z.array(text).min(1, 'needs at least one near miss'),
      })
      .describe('Records that match the signal, and near misses that do not'),
  })
  .describe('A signal');

/** Content of one file in `patterns/signals`. */
export const signalFile = z.array(signalEntry).min(1, 'needs at least one signal');

export type SignalEntry = z.infer<typeof signalEntry>;

function expandAll(sources: readonly string[]): string[] {
  return [...new Set(sources.flatMap(expandPhrase))];
}
