import { describe, expect, it } from 'vitest';
import { createRequestReader } from '#formats/logs/requests/request-reader';
import { eventsOfText } from '#formats/logs/text-events';
import { readTable } from '../../../../telemetry/table/read-table.ts';
import { readFile } from '../read-file.ts';

const IIS = [
  '#Software: Microsoft Internet Information Services 10.0',
  '#Version: 1.0',
  '#Date: 2024-01-15 10:30:00',
  '#Fields: date time s-ip cs-method cs-uri-stem cs-uri-query c-ip cs(Cookie) sc-status sc-substatus time-taken',
  '2024-01-15 10:30:45 10.0.0.1 GET /a - 10.0.0.2 sid=hunter2 200 0 15',
  '#Date: 2024-01-15 10:31:00',
  '#Fields: date time sc-status s-computername cs-method cs-uri-stem',
  '2024-01-15 10:31:02 503 WEB1 POST /b',
].join('\n');

describe('a W3C extended log', () => {
  it('is read by the latest #Fields directive, in UTC', async () => {
    const { events, report } = await readFile(IIS, { timezone: 'Asia/Tokyo' });
    expect(events).toMatchObject([
      {
        line: 5,
        timeMs: Date.parse('2024-01-15T10:30:45Z'),
        node: '10.0.0.1',
        level: 'info',
        message: 'GET /a',
        rest: undefined,
        fields: { status: 200, duration_ms: 15, client: '10.0.0.2', 'sc-substatus': '0' },
      },
      { line: 8, node: 'WEB1', level: 'error', message: 'POST /b', fields: { status: 503 } },
    ]);
    expect(report).toMatchObject({ unparsed: 0, warnings: [] });
    expect(JSON.stringify(events)).not.toContain('hunter2');
  });

  it('keeps each line with its directive when the newest comes first', async () => {
    const rows = (seconds: number[], cells: string): string[] =>
      seconds.map((s) => `2024-01-15 10:30:${s} ${cells}`);
    const lines = [
      '#Fields: date time cs-method cs-uri-stem sc-status',
      ...rows([59, 58, 57], 'GET /a 200'),
      '#Fields: date time sc-status cs-method cs-uri-stem',
      ...rows([56, 55, 54], '503 POST /b'),
    ];
    const { access, rows: read } = await readTable({ 'a.log': lines.join('\n') });
    expect(
      read.map((row) => access.reader.event(row)).map(({ line, message }) => `${line} ${message}`),
    ).toEqual(['8 POST /b', '7 POST /b', '6 POST /b', '4 GET /a', '3 GET /a', '2 GET /a']);
  });

  it("gives CloudFront's requests, with durations in milliseconds", () => {
    const [event] = eventsOfText(
      '#Version: 1.0\n#Fields: date time x-edge-location cs-method cs(Host) cs-uri-stem sc-status time-taken\n' +
        '2024-01-15\t10:30:45\tLAX1\tGET\td1.cloudfront.net\t/a\t504\t1.250',
    ).events;
    expect(event).toMatchObject({ node: 'd1.cloudfront.net', level: 'error', format: 'access-log' });
    expect(event && createRequestReader(event)?.(event)).toMatchObject({
      status: 504,
      target: 'GET /a',
      durationMs: 1_250,
    });
  });

  it('keeps a line that does not fit the directive', () => {
    const { events } = eventsOfText(`${IIS}\nERROR 2024-01-15 10:32:00 stopped`);
    expect(events.at(-1)).toMatchObject({ line: 9, level: 'error' });
  });
});
