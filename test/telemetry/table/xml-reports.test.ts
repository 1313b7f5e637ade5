import { describe, expect, it } from 'vitest';
import { diagnoseFiles } from '../../analysis/diagnosis/diagnose-files.ts';
import { readTable } from './read-table.ts';

/** The number of the first line and the lines of each record, but for that of the root. */
async function recordsOf(lines: string[]): Promise<(string | number)[][]> {
  const { access, rows } = await readTable({ 'output.xml': `${lines.join('\n')}\n` });
  return rows.slice(1).map((row) => {
    const { raw, rest = [] } = access.reader.linesOf(row);
    expect(access.reader.event(row).rest ?? []).toEqual(rest);
    return [access.reader.event(row).line, raw, ...rest];
  });
}

const message = (text: string): string => `<msg timestamp="20261103 08:00:01.000" level="INFO">${text}`;

describe('the markup of a test report', () => {
  it('is in no record, and leaves the numbers of the other lines as they are', async () => {
    const step = (n: number): string[] => [
      '<kw name="Should Not Contain">',
      '<doc>Fails if the text has the error.</doc>',
      '  <arg>Connection refused</arg>',
      message(`sent ${n} bytes</msg>`),
      message(`reply ${n}`),
      'no block is free</msg>',
      '<status status="PASS"></status>',
      '</kw>',
    ];
    const steps = Array.from({ length: 40 }, (_, n) => step(n));
    expect(await recordsOf(['<robot>', ...steps.flat(), '</robot>'])).toEqual(
      steps.flatMap((lines, n) => [
        [8 * n + 5, lines[3]],
        [8 * n + 6, lines[4], lines[5]],
      ]),
    );
  });

  it('does not include the tags that a test printed, or its failure', async () => {
    const printed = ['2026-11-03 08:00:01 ERROR bad reply', '<Error>', '<Denied/>', '</Error>'];
    const failure = '<failure message="denied"/>';
    const records = await recordsOf([
      '<testsuite>',
      '<testcase name="a">',
      '<system-out><![CDATA[',
      ...printed,
      ']]></system-out>',
      '</testcase>',
      '<testcase name="b">',
      failure,
      '</testcase>',
    ]);
    expect(records).toEqual([
      [3, '<system-out><![CDATA['],
      [4, ...printed, ']]></system-out>'],
      [11, failure],
    ]);
  });

  it.each([
    ['on the line of its tags', '<system-out><![CDATA[', 'cannot cast to List<String> in handler'],
    ['on a line of its own', '<system-err><![CDATA[\n', 'disk full <x>'],
    [
      'after another record',
      '<system-out><![CDATA[2026-11-03 08:00:00 INFO up\n',
      'bad reply <Denied/> &amp; more',
    ],
  ])('is not removed from a message in character data %s', async (_, start, text) => {
    const output = `${start}2026-11-03 08:00:01,000 ERROR ${text}\n]]></system-out>`;
    const report = `<testsuite>\n<testcase name="a">\n${output}\n</testcase>\n</testsuite>\n`;
    expect((await diagnoseFiles({ 'report.xml': report })).page).toContain(`error: ${text}  report.xml:`);
  });

  it('is not looked for in other XML', async () => {
    expect(await recordsOf(['<config>', '<retries count="3"/>'])).toEqual([[2, '<retries count="3"/>']]);
  });
});
