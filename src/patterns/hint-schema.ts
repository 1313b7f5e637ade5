import * as z from 'zod';
import { slug } from './signal-schema.ts';

const word = z
  .string()
  .regex(
    /^[a-z0-9]+(?: [a-z0-9]+)*[*$]?$/,
    'must be lower-case words; a trailing * matches any suffix, a $ the end of the message',
  );
const messages = z.array(z.string().trim().min(1)).min(1);

/** Content of `patterns/hints.yaml`. */
export const hintsFile = z
  .array(
    z.strictObject({
      signal: slug.describe('The signal that the keywords suggest'),
      words: z
        .array(z.array(word).min(1))
        .min(1)
        .describe('A record needs one word from each list, in any order'),
      unless: z.array(word).min(1).optional().describe('A record with any of these words does not match'),
      says: messages.describe('Messages that must match'),
      silent: messages.describe('Near misses that must not match'),
    }),
  )
  .min(1)
  .describe('Keyword heuristics for records that match no phrase; the first match wins');

export type HintEntry = z.infer<typeof hintsFile>[number];
