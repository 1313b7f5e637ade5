import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { rowSplitter } from '../../../src/input/tables/rows.ts';
import { NumberReader, plainNumber } from '../../../src/metrics/read/numbers.ts';

describe('plainNumber', () => {
  it('reads numbers as Number does', () => {
    const decimal = fc.stringMatching(/^-?\d{1,12}(\.\d{1,9})?(e-?\d)?$/);
    fc.assert(fc.property(decimal, (text) => Object.is(plainNumber(text), Number(text))));
    for (const text of ['', '-', '.', '1.2.3', '1x']) expect(plainNumber(text)).toBeNaN();
  });
});

describe('rowSplitter', () => {
  it('lets a stray quote spoil only its own row', () => {
    const split = [];
    const splitter = rowSplitter(',', (cells, line) => split.push([line, ...cells]));
    for (const [i, text] of ['1,"a', '2,b', '3,"c"', '4,"d', '5,e'].entries()) splitter.push(text, i + 1);
    splitter.end();
    expect(split).toEqual([...'abcde'].map((cell, i) => [i + 1, `${i + 1}`, cell]));
  });

  it('splits rows as they were written', () => {
    const table = fc.array(fc.array(fc.stringMatching(/^[a1,"\n]{0,4}$/), { minLength: 2 }), {
      minLength: 1,
    });
    fc.assert(
      fc.property(table, fc.boolean(), (rows, quotes) => {
        const split = [];
        const splitter = rowSplitter(',', (cells) => split.push(cells));
        const write = (cell) => (quotes || /[,"\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
        const lines = rows.flatMap((row) => row.map(write).join(',').split('\n'));
        for (const [i, text] of lines.entries()) splitter.push(text, i + 1);
        splitter.end();
        expect(split).toEqual(rows);
      }),
    );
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
