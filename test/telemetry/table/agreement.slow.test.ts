import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { toQuantity } from '#analysis/query/field-conditions';
import { FORMATS } from '#formats/logs/parsers/registry';
import { withVariants } from '../../formats/logs/parsers/variants.ts';
import { expectAgreement } from './expect-agreement.ts';
import { readTable } from './read-table.ts';

const SAMPLES = FORMATS.flatMap(({ name, samples }) => samples.map(({ text }) => ({ name, text })));
/** The first lines of a file always go to the parsers, which look for the header of a table there. */
const HEAD_LINES = 40;

const rounded = (value) =>
  toQuantity(value) && [toQuantity(value).value.toPrecision(14), toQuantity(value).unit];

const logOf = (text) => `${text}\n`.repeat(HEAD_LINES) + withVariants(text);

describe('the table and the parsers', () => {
  it.each(SAMPLES)('agree on a sample with any of its numbers changed: $name $text', async ({ text }) => {
    const { access, rows } = await expectAgreement(logOf(text));
    for (const name of new Set(rows.flatMap((row) => [...access.record(row).fieldNames()]))) {
      // A number that is out of range, such as the status 2007, takes a request's fields from the parsers only.
      const own = rows.filter((row) => access.record(row).field(name) !== undefined);
      const parsed = own.map((row) => access.record(row).field(name));
      const field = access.field(name);
      expect(
        own.map((row) => field.valueOf(row)),
        name,
      ).toEqual(parsed);
      expect(
        own.map((row) => rounded(field.quantityOf(row))),
        name,
      ).toEqual(parsed.map(rounded));
    }
  });

  it('agree on any mixture of the samples of all formats', async () => {
    const run = fc.tuple(fc.constantFrom(...SAMPLES), fc.integer({ min: 1, max: 4 }));
    const agrees = async (runs) => {
      const text = runs.map(([sample, times]) => `${sample.text}\n`.repeat(times)).join('');
      await expectAgreement(`${'2024-01-15T10:30:45.123Z INFO started\n'.repeat(HEAD_LINES)}${text}${text}`);
    };
    await fc.assert(fc.asyncProperty(fc.array(run, { minLength: 2, maxLength: 12 }), agrees), {
      seed: 1,
      numRuns: 100,
    });
  });

  it('agree on the stack traces of writers that take turns', async () => {
    const header = '2024-01-15 10:30:45,123';
    const records = [
      Array(30).fill(`${header} INFO served 7`),
      ['plain text', '  indented'],
      [`${header} ERROR boom`, 'a.FooException: x', '\tat a.B.c(B.java:1)', 'Caused by: a.BarException: y'],
      [
        `${header} WARN odd`,
        'Traceback (most recent call last):',
        '  File "a.py", line 1',
        '    g()',
        'Odd: 3',
      ],
      ['panic: nil map', '', 'goroutine 1 [running]:', 'main.f()', '\t/a.go:3'],
    ];
    const log = fc.array(fc.constantFrom(...records), { maxLength: 8 }).map((some) => some.flat());
    const turns = fc.array(fc.nat(2), { minLength: 300, maxLength: 400 });
    const agrees = async (written, order) => {
      const logs = written.map((lines) => [...lines]);
      const lines = order.map((n) => `web-${n}  | ${logs[n].shift() ?? `${header} INFO idle`}\n`);
      await expectAgreement(`web-0  | ${header} INFO up\n`.repeat(HEAD_LINES) + lines.join(''));
    };
    await fc.assert(fc.asyncProperty(fc.tuple(log, log, log), turns, agrees), { seed: 1, numRuns: 60 });
  });

  it('leave the further lines of most samples to the shortcuts', async () => {
    let scanned = 0;
    for (const { text } of SAMPLES) {
      const { table } = await readTable({ 'sample.log': `${text}\n`.repeat(3 * HEAD_LINES) });
      if (table.formOf(Math.max(0, table.rows - 5)).isScanned) scanned++;
    }
    expect(scanned / SAMPLES.length).toBeGreaterThan(0.6);
  });
});
