/** The keys of a system file. */

import * as z from 'zod';
import { ACTIONS } from '#common/fault';
import { MAX_SECONDS } from '../arguments.ts';
import { timedFaultSchema } from '../faults/actions.ts';
import { MAX_PORT, parseTap, SERVICE_NAME } from './spec.ts';

const line = z.string().trim().min(1, 'is empty');
const seconds = z.number().positive().max(MAX_SECONDS);
const either = <A extends z.ZodType, B extends z.ZodType>(a: A, b: B, expected: string): z.ZodUnion<[A, B]> =>
  z.union([a, b], { error: `expected ${expected}` });
const TAP_FORM = 'a port, or "PORT:TO_PORT"';
const command = either(line, z.array(z.string()).min(1), 'a line for the shell').optional();
const env = z
  .record(
    z.string().regex(/^[^=\0]+$/, 'is no name of a variable'),
    z
      .union([z.string(), z.number(), z.boolean()], { error: 'expected a text or a number' })
      .transform(String),
  )
  .optional();

export const serviceSchema = z.strictObject({
  run: line.optional(),
  ready: either(z.int().min(1).max(MAX_PORT), line, 'a port, or a text that the service prints').optional(),
  tap: either(z.number(), z.string(), TAP_FORM)
    .transform((value) => parseTap(String(value)))
    .refine((tap) => tap !== undefined, `expected ${TAP_FORM}`)
    .optional(),
  env,
  cwd: line.optional(),
  stop_timeout: seconds.optional(),
});

export const systemSchema = z.strictObject({
  services: z
    .record(z.string().regex(SERVICE_NAME, 'must have only letters, digits, "_", "-" and "."'), serviceSchema)
    .optional(),
  command,
  setup: command,
  reset: command,
  check: command,
  env,
  cwd: line.optional(),
  instrument: z.boolean().optional(),
  fresh: z.boolean().optional(),
  faults: z.array(timedFaultSchema).optional(),
  follow: either(line, z.array(line), 'a file, or a list of files').optional(),
  timeout: seconds.optional(),
  ready_timeout: seconds.optional(),
  actions: z.array(z.enum(ACTIONS)).optional(),
});
