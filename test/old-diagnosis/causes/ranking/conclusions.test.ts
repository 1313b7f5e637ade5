import { describe, expect, it } from 'vitest';
import { alternativesOf } from '../../../../src/old-diagnosis/answer/explain/alternatives.ts';
import { conclude, PARTIAL_CONFIDENCE } from '../../../../src/old-diagnosis/causes/ranking/conclusions.ts';
import { candidate, ranking } from '../../../synthetic/candidates.ts';
import { nodeOf } from '../../../synthetic/observations.ts';

const db1 = nodeOf('db1');
const full = candidate('disk-full', db1, [10, 20]);
const { findings } = ranking([full, candidate('network-partition', db1, [10, 20])]);

describe('conclusions', () => {
  it('name the first root cause apart only if it is out of scope', () => {
    expect(conclude(findings).excludedCause).toBeUndefined();
    expect(conclude(findings, { check: ['performance'] }).excludedCause).toBeUndefined();
    const { shown, excludedCause } = conclude(findings, { check: ['network-partition'] });
    expect(excludedCause?.ranked).toBe(findings[0]);
    expect(shown).toMatchObject([{ id: 'F1', role: 'root-cause', causeId: undefined }]);
  });

  it('count the findings beyond the limit', () => {
    const { shown, selected } = conclude(findings, { maxFindings: 1 });
    expect([shown.length, selected.length]).toEqual([1, 2]);
  });

  it('have a limited confidence only after the time budget ended', () => {
    const confidence = (isOutOfTime: boolean) => conclude(findings, { isOutOfTime }).shown[0]?.confidence;
    expect(confidence(false)).toBeGreaterThan(PARTIAL_CONFIDENCE);
    expect(confidence(true)).toBe(PARTIAL_CONFIDENCE);
  });
});

describe('an analysis that ran out of time', () => {
  it('rules no alternative out', () => {
    const rivals = [
      candidate('process-pause', db1, [10, 40], 0.8),
      candidate('node-crash', db1, [10, 40], 0.1),
    ];
    const [crash] = alternativesOf(ranking(rivals, { exclusive: true }).findings, true);
    expect(crash).toMatchObject({
      pattern: 'node-crash',
      status: 'open',
      why: 'less likely in what was analyzed: no connection to db1 was refused',
    });
  });
});
