import * as z from 'zod';
import { slug } from './signal-schema.ts';

const word = z
  .string()
  .regex(
    /^[a-z0-9]+(?: [a-z0-9]+)*[*$]?$/,
    'must be lower-case words; a * at the end stands for any ending, a $ for the end of the message',
  );
const messages = z.array(z.string().trim().min(1)).min(1);

/** Content of `patterns/hints.yaml`. */
export const hintsFile = z
  .array(
    z.strictObject({
      signal: slug.describe('What the words hint at'),
      words: z
        .array(z.array(word).min(1))
        .min(1)
        .describe('A record needs one word of each list, in any order'),
      unless: z.array(word).min(1).optional().describe('A record with one of these does not give this hint'),
      says: messages.describe('Messages that give this hint'),
      silent: messages.describe('Near misses that do not'),
    }),
  )
  .min(1)
  .describe('What single words hint at in records that no phrase knows; the first that fits counts');

export type HintEntry = z.infer<typeof hintsFile>[number];
