import fc from 'fast-check';
import { expect, it } from 'vitest';
import { retain } from '../../../../src/logs/lazy-event.ts';
import { readLogs } from '../../../../src/old-diagnosis/records/read-logs.ts';
import { hashWord } from '../../../../src/old-diagnosis/records/table/line-slots.ts';
import { readFields } from '../../../../src/old-diagnosis/records/table/row-fields.ts';
import { temporaryFolder } from '../../../input/files/temporary-folder.ts';
import { REQUEST } from '../../../synthetic/diagnose-logs.ts';

const at = (i) => new Date(Date.UTC(2026, 2, 1, 10) + i * 250).toISOString();

const LINES = {
  text: (i, a, b, word) =>
    `${at(i)} INFO job J-${b} took ${a}${i % 5 ? 'ms' : 's'} on 10.0.${a}.${b}:80 in ${word}`,
  logfmt: (i, a, b, word) =>
    `time=${at(i)} level=info msg=stored rows=${a} size=${b / 8}KiB lag=-${b} state=${word}`,
  json: (i, a, b, word) =>
    JSON.stringify({
      time: at(i),
      level: 'info',
      msg: 'request done',
      status: a < 2 ? 500 : 200,
      duration_ms: b / 4,
      retries: a,
      state: word,
      request_id: `req-${(b * 7919).toString(16)}`,
    }),
  access: (i, a, b, word) =>
    `10.0.0.${a} - - [01/Mar/2026:10:${at(i).slice(14, 19)} +0000] "GET /${word}/${b} HTTP/1.1" ${a < 2 ? 502 : 200} ${b} "-" "curl/8.5"`,
};

/** The values of each row, as the table holds them and as parsing its record gives them. */
async function valuesOf(text, minIndexedBytes) {
  const context = { baseFolder: temporaryFolder({ 'a.log': text }), minIndexedBytes };
  const { table } = (await readLogs({ ...REQUEST, paths: ['.'] }, context)).pass.scan;
  const rounded = (value) => (Number.isInteger(value) ? value + 0 : Number(value.toPrecision(10)));
  const rows = Array.from({ length: table.size }, (_, row) => row);
  const held = rows.map((row) =>
    table.formOf(row).fields.map(({ name }, i) => [name, rounded(table.valueAt(row, i))]),
  );
  const parsed = rows.map((row) => {
    const { fields, values } = readFields(retain(table.event(row)), table.formOf(row).readRequest);
    return fields.map(({ name, role }, i) => [
      name,
      rounded(
        typeof values[i] === 'number'
          ? values[i]
          : hashWord(values[i])[role === 'serial' ? 'serial' : 'hash'],
      ),
    ]);
  });
  return { held, parsed };
}

it.each(Object.keys(LINES))('holds the values that parsing gives for %s lines', async (format) => {
  // Small numbers are often equal or zero, so that a value fits several places in its line.
  const values = fc.tuple(
    fc.nat(6),
    fc.oneof(fc.nat(3), fc.nat(90_000)),
    fc.constantFrom('open', 'shut', 'v2'),
  );
  await fc.assert(
    fc.asyncProperty(
      fc.array(values, { minLength: 300, maxLength: 300 }),
      fc.boolean(),
      async (all, isIndexed) => {
        const text = all.map((one, i) => `${LINES[format](i, ...one)}\n`).join('');
        const { held, parsed } = await valuesOf(text, isIndexed ? 0 : Infinity);
        expect(held).toHaveLength(300);
        expect(held.flat().length).toBeGreaterThanOrEqual(300);
        expect(held).toEqual(parsed);
      },
    ),
    { numRuns: 8, seed: 1, endOnFailure: true },
  );
});
