import { describe, expect, it } from 'vitest';
import { loadCatalog } from '../../../../src/catalog/patterns/load-catalog.ts';
import { DETECTORS } from '../../../../src/old-diagnosis/causes/detectors/registry.ts';

const { patterns } = loadCatalog();
const detected = new Set(DETECTORS.flatMap((detector) => detector.patterns));

describe('the detectors', () => {
  it('have distinct ids', () => {
    expect(new Set(DETECTORS.map(({ id }) => id)).size).toBe(DETECTORS.length);
  });

  it('report exactly the patterns that have messages', () => {
    const withMessages = [...patterns.values()].filter(({ findings }) => Object.keys(findings).length > 0);
    // Ranking reports unexplained errors.
    expect(new Set(withMessages.map(({ id }) => id))).toEqual(new Set([...detected, 'program-error']));
  });

  it('report only patterns that have advice', () => {
    expect([...detected].filter((id) => patterns.get(id)?.advice === undefined)).toEqual([]);
  });
});
