import { describe, expect, it } from 'vitest';
import { baseName } from '#telemetry/system/names';

describe('baseName', () => {
  it('is the same for the pods of a workload and for numbered members', () => {
    expect(baseName('web-7f9c8d6b5-x2k4q')).toBe(baseName('web-7f9c8d6b5-b8w9z'));
    expect(baseName('redis1-7f9c8d6b5-x2k4q')).toBe(baseName('redis2-5d4f9c7b8-b8w9z'));
  });

  it('keeps services apart', () => {
    expect(baseName('web-7f9c8d6b5-x2k4q')).not.toBe(baseName('orders-7f9c8d6b5-x2k4q'));
  });
});
