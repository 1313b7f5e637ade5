/** Defines the arguments of the tool `compare_state`. */

import { z } from 'zod';
import { maxBytesParam } from '#common/arguments';
import { flag } from '#common/flags';
import { pathsParam } from '#formats/logs/arguments';

export const compareStateInput = z.strictObject({
  paths: pathsParam.describe('One snapshot per node: files, folders, archives or globs'),
  key: z
    .string()
    .min(1)
    .describe('Id fields of list rows, comma-separated; default inferred')
    .optional()
    .register(flag, {
      value: 'FIELD,...',
      help: 'Fields that identify the rows of a list (default: inferred)',
    }),
  ignore: z
    .array(z.string().min(1).max(500))
    .max(100)
    .describe('Paths to skip, such as users[*].seen or cache.**')
    .optional()
    .register(flag, { value: 'PATH', help: "Paths to skip, such as 'users[*].seen' or 'cache.**'" }),
  limit: z.int().min(1).max(1000).default(20).describe('Differences to list'),
  offset: z.int().min(0).max(100_000).default(0).describe('Differences to skip'),
  max_bytes: maxBytesParam,
});

export type StateArguments = z.output<typeof compareStateInput>;
