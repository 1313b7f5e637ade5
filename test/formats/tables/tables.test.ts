import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { findDelimiter, splitHeader } from '#formats/tables/delimiter';
import { rowSplitter } from '#formats/tables/rows';

describe('rowSplitter', () => {
  it('lets a stray quote spoil only its own row', () => {
    const split = [];
    const splitter = rowSplitter(',', (cells, line) => split.push([line, ...cells]));
    for (const [i, text] of ['1,"a', '2,b', '3,"c"', '4,"d', '5,e'].entries()) splitter.push(text, i + 1);
    splitter.end();
    expect(split).toEqual([...'abcde'].map((cell, i) => [i + 1, `${i + 1}`, cell]));
  });

  it('splits rows as they were written', async () => {
    const table = fc.array(fc.array(fc.stringMatching(/^[a1,"\n]{0,4}$/), { minLength: 2 }), {
      minLength: 1,
    });
    await fc.assert(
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

describe('the delimiter', () => {
  it.each([
    ['1,5;2,5\n3,5;4,5', ';'],
    ['7,ann,a;b\n8,bob,c;d', ','],
    ['Load test, second run\ntime\tcpu\n1\t2', '\t'],
    ['id,tags\n1,"a;b;c"\n2,"d;e;f"', ','],
    ['sep=|\na,b|c\nd,e|f', '|'],
  ])('of the rows %j is %j', (text, delimiter) => {
    expect(findDelimiter(text.split('\n')).delimiter).toBe(delimiter);
  });

  it('is not found in a single column', () => {
    expect(findDelimiter(['cpu', '5'])).toMatchObject({ width: 1, share: 0 });
    expect(splitHeader('"cpu, total"')).toBeUndefined();
  });

  it('of a header gives the most names', () => {
    expect(splitHeader('time;cpu, total;"mem"')).toEqual({
      delimiter: ';',
      names: ['time', 'cpu, total', 'mem'],
    });
  });
});
