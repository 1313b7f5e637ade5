import * as z from 'zod';

/** Content of `patterns/calibration.yaml`, which `npm run eval:calibration -- --write` writes. */
export const calibrationFile = z
  .strictObject({
    findings: z.int().positive().describe('Number of labeled findings used for the fit'),
    systems: z.array(z.string()).min(1).describe('Systems that these findings come from'),
    bias: z.number().describe('Log odds of a finding whose features are all 0'),
    weights: z.record(z.string(), z.number()).describe('Log odds added per unit of each feature'),
  })
  .describe('The confidence model: a logistic regression on the features of a finding');

export type Calibration = z.infer<typeof calibrationFile>;
