/** The arguments and the answer of `run_experiment`. */

import { z } from 'zod';
import {
  nextSteps,
  number,
  omissions,
  optionalNumber,
  optionalString,
  rows,
  secondary,
  string,
  strings,
} from '#common/answer-fields';
import { ACTION_NAMES } from '#common/fault';
import { faultSchema, timedFaultSchema } from './faults/actions.ts';

export const MAX_RUNS = 10_000;
export const MAX_SECONDS = 86_400;

export const runExperimentInput = z.strictObject({
  system: z.string().min(1).describe('Name; omit to list').optional(),
  faults: z.array(timedFaultSchema).describe('For each run').optional(),
  repeat: z.int().min(1).max(MAX_RUNS).describe('Runs; default 6').optional(),
  search: z.boolean().describe('Find failing faults').optional(),
  actions: z.array(z.enum(ACTION_NAMES)).min(1).describe('For a search').optional(),
  fails_with: z.string().min(1).describe('Wanted failure text').optional(),
  seed: z.int().min(0).describe('Search order').optional(),
  max_time_s: z.number().positive().max(MAX_SECONDS).describe('Search; default 300').optional(),
  resume: z.string().min(1).describe('Search folder').optional(),
});

export type ExperimentArguments = z.output<typeof runExperimentInput>;

export const runExperimentOutput = z.object({
  verdict: string,
  /** Set for a search that has ended, unless it could not have shown anything. */
  outcome: z.enum(['found', 'nothing found', 'inconclusive']).optional(),
  root: optionalString,
  systems: rows({
    name: string,
    ...secondary({ file: string, services: strings, actions: strings, problem: optionalString }),
  }),
  seconds: optionalNumber,
  runs: optionalNumber,
  /** Set for a search. */
  points: z.object({ tried: number, total: number, untried: strings }).optional(),
  failures: rows({
    failure: string,
    failed: string,
    without: string,
    margin_ms: optionalNumber,
    test: optionalString,
    overtaken: z.boolean(),
    late: optionalString,
    order: optionalString,
    sequence: strings,
    folder: string,
    command: string,
    ...secondary({ faults: z.array(faultSchema).optional() }),
  }),
  unconfirmed: rows({
    failure: string,
    failed: string,
    folder: string,
    ...secondary({
      test: optionalString,
      command: optionalString,
      faults: z.array(faultSchema).optional(),
      more_faults: optionalNumber,
    }),
  }),
  intolerant: rows({
    action: string,
    failure: string,
    count: number,
    at_any_step: z.boolean().optional(),
    timer: optionalString,
    margin_ms: optionalNumber,
    test: optionalString,
  }),
  /** Set for repeated runs. */
  failed: optionalNumber,
  passed: optionalNumber,
  failed_with: strings,
  /** Whether and where each fault fired. */
  faults: strings,
  /** For each fault, whether it fired, and in how many runs. */
  injected: rows({ action: string, on: string, fired: z.boolean(), runs: number }),
  folder: optionalString,
  next_steps: nextSteps,
  warnings: strings,
  omissions,
});

export type ExperimentAnswer = z.input<typeof runExperimentOutput>;
