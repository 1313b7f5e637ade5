/**
 * The schema of `patterns/runners.yaml`, which describes the output of test runners such as pytest. Each regular
 * expression gives a line a *role*, such as `fail` or `totals`. `catalog/tests/runner-reader.ts` acts on the roles.
 */

import * as z from 'zod';
import { regexEntry } from './product-schema.ts';

const role = z.enum([
  'begin',
  'progress',
  'start',
  'output',
  'pass',
  'skip',
  'fail',
  'rerun',
  'list',
  'listed',
  'cut_off',
  'suite_fail',
  'build_pass',
  'build_fail',
  'run_fail',
  'abort',
  'reason',
  'group',
  'package_pass',
  'package_fail',
  'job_fail',
  'message',
  'more',
  'log',
  'source',
  'counts',
  'totals',
  'plan',
  'end',
  'noise',
]);

/** Content of `patterns/runners.yaml`. */
export const runnersFile = z
  .array(
    z.strictObject({
      name: z.string().min(1),
      marker: regexEntry.describe('Text that shows that this runner wrote the output'),
      streams: z.boolean().default(false).describe('Whether output directly precedes the failure'),
      flaky_apart: z
        .boolean()
        .default(false)
        .describe('Whether its count of passed tests leaves out flaky ones'),
      suites_as_tests: z
        .boolean()
        .default(false)
        .describe('Whether its count of failed tests includes failed suites'),
      wraps: z.string().optional().describe('The runner whose lines are part of the output of its tests'),
      dialect: z.enum(['ava', 'mocha']).optional().describe('The code that reads its lines in their context'),
      fallback: z
        .boolean()
        .default(false)
        .describe('Whether it counts only if no other runner reports a test'),
      names: z
        .array(z.partialRecord(z.enum(['passed', 'skipped']), regexEntry))
        .default([])
        .describe('The lines that name a test which did not fail'),
      lines: z
        .array(z.partialRecord(role, regexEntry))
        .describe('The first that matches gives a line its role'),
    }),
  )
  .describe('The lines of test runners and CI jobs');

export type RunnerEntry = z.infer<typeof runnersFile>[number];
