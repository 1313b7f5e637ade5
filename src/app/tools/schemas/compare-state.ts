import { z } from 'zod';
import {
  omissions,
  optionalBoolean,
  optionalNumber,
  optionalString,
  rows,
  secondary,
  string,
  strings,
} from '../answer-fields.ts';
import { anyOfParam, maxBytesParam, OBJECT } from '../schema.ts';

export const compareStateInput = z.strictObject({
  paths: z
    .array(z.string().min(1))
    .min(1)
    .describe('One snapshot per node: files, folders, archives or globs'),
  key: z.string().min(1).describe('Id fields of list rows, comma-separated; default inferred').optional(),
  ignore: z
    .array(z.string().min(1).max(500))
    .max(100)
    .describe('Paths to skip, such as users[*].seen or cache.**')
    .optional(),
  limit: z.int().min(1).max(1000).default(20).describe('Differences to list'),
  offset: z.int().min(0).max(100_000).default(0).describe('Differences to skip'),
  max_bytes: maxBytesParam,
});

const value = anyOfParam<string | number | boolean | object>(
  { type: 'string' },
  { type: 'number' },
  { type: 'boolean' },
  OBJECT,
);

export const compareStateOutput = z.object({
  verdict: z.enum(['equal', 'lagging', 'diverged', 'unknown']),
  summary: string,
  partial: optionalBoolean,
  root: string,
  nodes: strings,
  files: strings,
  groups: z.array(z.array(string)).optional(),
  totals: z
    .object({
      'same-version': optionalNumber,
      concurrent: optionalNumber,
      unknown: optionalNumber,
      behind: optionalNumber,
    })
    .optional(),
  differences: rows({
    path: string,
    relation: z.enum(['behind', 'concurrent', 'same-version', 'unknown']),
    behind: strings,
    values: rows({
      nodes: strings,
      value: value.optional(),
      missing: optionalBoolean,
      ...secondary({ version: optionalString, as_json: optionalBoolean, shortened: optionalString }),
    }),
    ...secondary({ judged_by: optionalString, version: optionalString, note: optionalString }),
  }),
  inferred_keys: strings,
  ignored: strings,
  warnings: strings,
  omissions,
});
