/**
 * The schemas of the catalog's word lists, with which descriptions of symptoms and the wording of log lines are
 * understood.
 */

import * as z from 'zod';
import { slug } from './signal-schema.ts';

const term = z
  .string()
  .regex(
    /^(?:not )?[a-z0-9]+(?: [a-z0-9]+){0,4}$/,
    'must be one to five lower-case words, after "not " where the opposite is meant',
  );

const terms = z.array(term).min(1);

const wordStart = z.string().regex(/^[a-z' ]{3,40}$/, 'must be lower-case words');

const wording = z.string().regex(/^[a-z'{|} ]{3,300}$/, 'must be lower-case words, with choices as {a|b}');

/** Content of `patterns/words.yaml`. */
export const wordsFile = z
  .strictObject({
    negators: z.array(term).min(1).describe('Words that negate what follows'),
    fillers: z.array(term).min(1).describe('Stop words'),
    requests: z.array(term).min(1).describe('One or two words, as written, that begin a change request'),
    guesses: z.array(wording).min(1).describe('Words after which a user names a guess or an excluded cause'),
    dismissals: z
      .array(wording)
      .min(1)
      .describe('Words that make their whole clause a guess or an excluded cause'),
    telling: z.array(slug).describe('Concepts that are enough to indicate a failure'),
    failures: z
      .array(wordStart)
      .min(1)
      .describe('The starts of words by which a log line says that something failed'),
    settings: z
      .array(wordStart)
      .min(1)
      .describe('The starts of words by which a line says that it lists settings'),
    work: z
      .array(wordStart)
      .min(1)
      .describe('The starts of words for a unit of work, whose failure is never background'),
    outcomes: z
      .strictObject({
        failures: terms.describe('What a number counts, if any of them is a failure'),
        setbacks: terms.describe('What a number counts, if any service has a few'),
        codes: terms.describe('How the name of a code ends that is 0 on success'),
        names: terms.describe('How the name of an outcome ends'),
        failed: terms.describe('Outcomes that are a failure'),
        refused: terms.describe("Outcomes that may be the caller's doing"),
        successes: terms.describe('How the name of a flag ends that is true on success'),
        nothing: terms.describe('What stands for no error'),
        settings: terms.describe('Words that make a value a setting, a condition or a matter of the past'),
        routine: terms.describe('Words of a line that may always have the value of a failure'),
        reports: terms.describe('How the name of a value ends that tells what happened'),
      })
      .partial()
      .describe('The words of values that say how something went'),
    concepts: z
      .record(slug, z.array(term).min(1, 'needs at least one word'))
      .describe('Meaning → the words people use for it; a word may have several meanings'),
  })
  .describe('The vocabulary of symptom descriptions and of failures in log lines');

/** Content of `patterns/ordinary.yaml`. */
export const ordinaryFile = z
  .array(
    z.strictObject({
      id: slug,
      summary: z.string().trim().min(1).describe('What it is'),
      symptoms: z.array(z.string().trim().min(1)).min(1).describe('Short phrases people use'),
      accounts: z
        .array(z.string().trim().min(1))
        .default([])
        .describe('Longer descriptions, a sentence or two each'),
    }),
  )
  .min(1)
  .describe('Descriptions that are not distributed system failures');

export type WordsEntry = z.infer<typeof wordsFile>;
export type OrdinaryEntry = z.infer<typeof ordinaryFile>[number];
