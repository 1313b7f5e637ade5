import { describe, expect, it } from 'vitest';
import { diagnoseFiles } from '../analysis/diagnosis/diagnose-files.ts';
import { generate } from '../analysis/requests/telemetry/generate.ts';

/** `SEEDS=2,3,4` measures other seeds. */
const SEEDS = (process.env.SEEDS ?? '1').split(',').map(Number);

/** The scenarios whose origin the diagnosis finds. */
const FOUND = [
  'two-attributes',
  'partial-rollout',
  'partial-rollout-rollback',
  'fault-before-deploy',
  'slow-pod',
  'dead-service',
  'caller-timeout',
  'pool-saturation',
  'whole-hour-segment',
] as const;

describe.each(SEEDS)('generated telemetry, seed %i', (seed) => {
  it.each(FOUND)('%s', { timeout: 120_000 }, async (name) => {
    const { files, truth } = generate(name, { seed });
    const { suspects, page } = await diagnoseFiles(files, { symptom: truth.symptom });
    if (name === 'dead-service') expect(page).toContain('ECONNREFUSED');
    else expect(suspects?.[0]?.component).toContain(truth.service);
    for (const value of Object.values(truth.where ?? {}).flat()) expect(page).toContain(value);
  });
});
