/**
 * The schema of `patterns/products.yaml`: the names of known servers, and the log text from which an analysis
 * learns the addresses and ports of a log's *writer*, the process that wrote it.
 */

import * as z from 'zod';
import { parseRegexEntry, REGEX_ENTRY } from './regex-entry.ts';
import { slug } from './signal-schema.ts';

function compiles(entry: string): boolean {
  const parsed = parseRegexEntry(entry);
  try {
    if (parsed) RegExp(parsed.source, parsed.flags);
    return true;
  } catch {
    return false;
  }
}

const word = z.string().min(1);
const terms = z.array(word.refine(compiles, 'is not a valid regular expression'));

const server = z.strictObject({
  name: slug,
  prefixes: z.array(word).min(1).describe('How the names of its programs, units, logs and folders begin'),
  except: z.array(word).default([]).describe('Longer prefixes that belong to other programs'),
});

export const regexEntry = z
  .string()
  .regex(REGEX_ENTRY, 'must be written as /.../ or /.../i')
  .refine(compiles, 'is not a valid regular expression');

const phrase = z.strictObject({
  regex: regexEntry,
  examples: z.array(word).min(1).describe('Log text that it matches'),
});

/** Content of `patterns/products.yaml`. */
export const productsFile = z
  .strictObject({
    servers: z.array(server).default([]).describe('Known servers'),
    client_tools: terms
      .default([])
      .describe('Text in the name of a program that only uses the server that it is named after'),
    own_addresses: z
      .record(slug, z.array(phrase))
      .default({})
      .describe(
        "Phrases that capture the writer's own address. The addresses under each key are counted separately",
      ),
    listening_ports: z
      .array(phrase)
      .default([])
      .describe('Phrases that capture a port on which the writer listens'),
    incidental_names: z.array(phrase).default([]).describe('Text with names that the record is not about'),
  })
  .describe('Product names and the log phrases that identify nodes');

export type ProductsEntry = z.infer<typeof productsFile>;
