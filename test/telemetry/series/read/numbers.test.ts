import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { NumberReader, plainNumber } from '#telemetry/series/read/numbers';

describe('plainNumber', () => {
  it('reads numbers as Number does', async () => {
    const decimal = fc.stringMatching(/^-?\d{1,12}(\.\d{1,9})?(e-?\d)?$/);
    await fc.assert(fc.property(decimal, (text) => Object.is(plainNumber(text), Number(text))));
    for (const text of ['', '-', '.', '1.2.3', '1x']) expect(plainNumber(text)).toBeNaN();
  });
});

describe('NumberReader', () => {
  it.each(['10.0.0.1', '1.2.3', '2026-11-02', '10:00', '1,23,4', '3f2a9c', 'v12', '12 34'])(
    'rejects %s',
    (cell) => {
      expect(new NumberReader().read(cell, '.')).toBeUndefined();
    },
  );
});
