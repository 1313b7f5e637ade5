import { describe, expect, it } from 'vitest';
import { diagnoseFiles } from '../diagnosis/diagnose-files.ts';
import { generate, SCENARIO_NAMES } from './telemetry/generate.ts';

/** `SEEDS=2,3,4` measures other seeds. */
const SEEDS = (process.env.SEEDS ?? '1').split(',').map(Number);

describe.each(SEEDS)('generated telemetry, seed %i', (seed) => {
  it.each(SCENARIO_NAMES)('%s', { timeout: 120_000 }, async (name) => {
    const { files, truth } = generate(name, { seed });
    const { verdict, suspects, findings = [], page } = await diagnoseFiles(files, { symptom: truth.symptom });
    if (truth.healthy) {
      expect(verdict).toMatch(/^No (?:failure|incident)/);
      expect(suspects).toBeUndefined();
      expect(findings.filter(({ role }) => role === 'root-cause')).toEqual([]);
      return;
    }
    if (name === 'dead-service') expect(page).toContain('ECONNREFUSED');
    else expect(suspects?.[0]?.component).toContain(truth.service);
    for (const value of Object.values(truth.where ?? {}).flat()) expect(page).toContain(value);
  });
});
