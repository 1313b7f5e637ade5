import { describe, expect, it } from 'vitest';
import { runCommand } from '../../app/run-command.ts';
import { at, compareReadings, logOf } from '../../telemetry/table/compare-readings.ts';
import { temporaryFolder } from '../files/temporary-folder.ts';

const HEADER = `${at(0)} INFO started\n`;
const FULL = 'write failed: No space left on device';
const list = (count, itemOf) => Array.from({ length: count }, (_, i) => itemOf(i));
const tuples = (count, text = 'saved') => logOf(count, (i) => `entry('${at(i)}', '${text}')`);
const misreadOf = async (text) => (await compareReadings(text)).report.misread;

describe('a file', () => {
  it.each([
    ['lines that are joined to one record', HEADER + tuples(40), /40 or more timestamps/],
    ['the same many times', logOf(300, () => HEADER + tuples(20)), /read as 300 records/],
    ['records on one line', list(40, (i) => `${at(i)} INFO saved`).join('\\n'), /read as 1 record/],
    [
      'columns in JSON',
      JSON.stringify({ a: list(40, at), b: list(40, () => 'saved') }, null, 2),
      /read as 1 record/,
    ],
    [
      'a list in YAML',
      `entries:\n${logOf(40, (i) => [`  - when: ${at(i)}`, '    what: saved'])}`,
      /40 or more/,
    ],
    [
      'a list in YAML without indentation',
      logOf(40, (i) => ['- what: saved', `  when: ${at(i)}`]),
      /in 40 of 40/,
    ],
    ['a table without a header', logOf(40, (i) => `id${i},"x","${at(i)}",saved`), /in 40 of 40 records/],
    ['an unknown layout with levels', logOf(40, (i) => `~${i}~ERROR~not saved`), /in 40 of 40 records/],
    ['one encoded block', 'QUJD'.repeat(10_000), /40 kB were read as 1 record/],
  ])('is not understood if it has %s', async (_, text, reason) => {
    expect(await misreadOf(text)).toMatchObject({ reason: expect.stringMatching(reason) });
  });

  it.each([
    ['no header on any line', logOf(40, (i) => `saved order ${i}`)],
    [
      'levels under an unknown key after the message',
      logOf(40, (i) => JSON.stringify({ time: at(i), msg: 'x', stufe: 'ERROR' })),
    ],
  ])('is not understood either if it has %s', async (_, text) => {
    expect(await misreadOf(text)).toMatchObject({ reason: expect.stringContaining('40 of 40 records') });
  });

  it.each([
    [
      'a long stack trace',
      `java.lang.StackOverflowError\n${logOf(900, (i) => `\tat shop.Cart.add(Cart.java:${i})`)}`,
    ],
    [
      'a dump of goroutines',
      `panic: boom\n\n${logOf(900, (i) => [`goroutine ${i} [select]:`, 'main.run()', '\t/app/a.go:1 +0x1', ''])}`,
    ],
    [
      'a dump of settings',
      HEADER + logOf(90, (i) => [`logger.a${i} = INFO, file`, `job${i}.start = 10:00:00`]),
    ],
    ['a printed table', HEADER + logOf(40, (i) => `| ${i} | ${at(i)} | paid |`)],
    [
      'records with many times',
      logOf(20, (i) => JSON.stringify({ time: at(i), msg: 'slots', slots: list(30, at) })),
    ],
    ['long records', logOf(3, (i) => `${at(i)} INFO prompt ${'word '.repeat(8_000)}`)],
    ['a few unknown lines', tuples(5)],
    ['a few among many known', tuples(15) + HEADER.repeat(100)],
    ['levels and no times', logOf(50, (i) => `INFO:app:saved ${i}`)],
  ])('is understood if it has %s', async (_, text) => {
    expect(await misreadOf(text)).toBeUndefined();
  });
});

describe('with a file that was not understood', () => {
  const run = async (command, files) =>
    JSON.parse(
      (await runCommand([command, '--logs', '.', '--json'], { cwd: temporaryFolder(files) })).stdout,
    );

  it('the verdict says so first and gives no all-clear', async () => {
    const { verdict } = await run('analyze', { 'a.log': HEADER, 'b.log': tuples(40) });
    expect(verdict).toMatch(/^Partial result: not understood: b\.log \(/);
    expect(verdict).not.toContain('No failure');
  });

  it('its lines are still shown', async () => {
    const answer = await run('analyze', { 'b.log': tuples(40, FULL) });
    expect(answer.verdict).toMatch(/^Partial result/);
    expect(JSON.stringify(answer)).toContain(FULL);
  });

  it('an error of another file is still in the verdict', async () => {
    const log = HEADER + logOf(9, (i) => `${at(100 + i)} ERROR ${FULL}`);
    const { verdict } = await run('analyze', { 'a.log': log, 'b.log': tuples(40) });
    expect(verdict).toMatch(/^Partial result: .*b\.log.*(?:space|disk)/);
  });

  it('a query warns', async () => {
    const { warnings } = await run('query', { 'b.log': tuples(40) });
    expect(warnings[0]).toMatch(/^b\.log: not understood/);
  });
});
