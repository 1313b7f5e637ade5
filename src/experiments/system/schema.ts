/**
 * The schema of a system file: the YAML file that describes the services, commands and faults of a system under test.
 */

import * as z from 'zod';
import { ACTION_NAMES } from '#common/fault';
import { MAX_SECONDS } from '../arguments.ts';
import { timedFaultSchema } from '../faults/actions.ts';
import { MAX_PORT, parseTap, SERVICE_NAME } from './spec.ts';
import { RESERVED_NAMES } from './templates.ts';

const [MAX_REPLICAS, MAX_PORTS] = [32, 16];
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
  ports: z
    .array(
      z
        .string()
        .regex(/^[A-Za-z][\w-]{0,31}$/, 'must be a name, such as client. Its number is chosen for it')
        .refine((name) => !RESERVED_NAMES.includes(name), 'has another meaning in templates'),
      { error: 'expected a list of names, such as [client, peer]' },
    )
    .min(1)
    .max(MAX_PORTS)
    .refine((names) => new Set(names).size === names.length, 'has a name twice')
    .optional(),
  replicas: z.int().min(1).max(MAX_REPLICAS).optional(),
  env,
  cwd: line.optional(),
  stop_timeout: seconds.optional(),
});

const checkedService = serviceSchema.superRefine(({ ports, replicas, run, tap, cwd, ready }, context) => {
  const problems = ports
    ? {
        run: run === undefined && 'is missing',
        tap: tap !== undefined && 'is not for a service with "ports", each of which has a tap',
        cwd:
          cwd !== undefined &&
          'is not for a service with "ports", which runs in an empty folder. Use {{folder}}',
        ready: /^\d+$/.test(String(ready)) && 'must be a text, since the ports are chosen for each run',
      }
    : { replicas: replicas !== undefined && 'needs "ports", a list of names such as [client, peer]' };
  for (const [key, message] of Object.entries(problems))
    if (message) context.addIssue({ code: 'custom', path: [key], message });
});

export const systemSchema = z.strictObject({
  services: z
    .record(
      z.string().regex(SERVICE_NAME, 'must have only letters, digits, "_", "-" and "."'),
      checkedService,
    )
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
  actions: z.array(z.enum(ACTION_NAMES)).optional(),
});
