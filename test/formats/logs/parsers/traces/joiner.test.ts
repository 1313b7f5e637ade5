import { describe, expect, it } from 'vitest';
import type { LogEvent } from '#formats/logs/event';
import { errorLine } from '#formats/logs/stack-trace';
import { eventsOfText } from '#formats/logs/text-events';
import { at, compareReadings, logOf } from '../../../../telemetry/table/compare-readings.ts';

const TITLE = 'Traceback (most recent call last):';
const FRAME = '  File "/srv/mill/grind.py", line 12, in grind';
const PYTHON = [TITLE, FRAME, '    return sack["size"]', "KeyError: 'size'"];
const JAVA = [
  'java.lang.IllegalStateException: closed',
  '\tat com.mill.Stone.turn(Stone.java:12)',
  'Caused by: java.io.IOException: disk full',
  '\tat com.mill.Sack.fill(Sack.java:7)',
  '\t... 5 more',
];
const NODE = [
  'TypeError: turn is not a function',
  '    at grind (/srv/mill.js:3:9)',
  '    at node:internal/main:2:1',
];

type Header = (text: string, ms: number) => string;

const oslo: Header = (text) => `2026-03-01 10:00:00.100 77 ERROR mill.rpc.server ${text}`;
const celery: Header = (text, ms) => `[2026-03-01 10:00:00,${ms}: WARNING/ForkPoolWorker-2] ${text}`;
const HEADERS: Record<string, Header> = {
  'oslo.log': oslo,
  Celery: celery,
  Airflow: (text, ms) => `[2026-03-01T10:00:00.${ms}+0000] {logging_mixin.py:188} WARNING - ${text}`,
  gunicorn: (text) => `[2026-03-01 10:00:00 +0000] [12] [ERROR] ${text}`,
  WildFly: (text, ms) => `2026-03-01 10:00:00,${ms} ERROR [stderr] (default task-1) ${text}`,
  JSON: (msg, ms) => JSON.stringify({ time: `2026-03-01T10:00:00.${ms}Z`, level: 'error', msg }),
  'a container envelope': (text, ms) => `2026-03-01T10:00:00.${ms}000000Z stderr F ${oslo(text, ms)}`,
};

const under = (header: Header, texts: readonly string[]): string[] =>
  texts.map((text, i) => header(text, 100 + i));
const recordsOf = (lines: readonly string[]): LogEvent[] => eventsOfText(lines.join('\n')).events;
const firstLines = (lines: readonly string[]): number[] => recordsOf(lines).map(({ line }) => line);

describe.each(Object.entries(HEADERS))('a trace under the header of %s', (_name, header) => {
  it.each([
    ['Python', PYTHON],
    ['Java', JAVA],
    ['Node', NODE],
  ])('is one record with the error line above it: %s', (_runtime, trace) => {
    const lines = under(header, ['Grinding failed', ...trace, 'Trying the next sack']);
    const [record, ...others] = recordsOf(lines);
    expect(record?.message).toContain('Grinding failed');
    expect(record?.rest).toEqual(lines.slice(1, -1));
    expect(record?.own?.rest).toEqual(trace);
    expect(others.map(({ line }) => line)).toEqual([lines.length]);
  });

  it('shows its error to the functions that read traces', () => {
    const [record] = recordsOf(under(header, ['Grinding failed', ...PYTHON]));
    expect(record && errorLine(record)).toBe(4);
  });

  it('keeps chained tracebacks together and is named by the last error', () => {
    const link = 'During handling of the above exception, another exception occurred:';
    const lines = under(header, [...PYTHON, '', link, '', TITLE, FRAME, 'SackMissing: no sack']);
    expect(recordsOf(lines)).toMatchObject([{ line: 1, message: 'SackMissing: no sack' }]);
  });

  it('keeps two traces of one instant apart', () => {
    expect(firstLines(under(header, [...PYTHON, ...PYTHON]))).toEqual([1, 5]);
    expect(firstLines(under(header, [...JAVA, ...JAVA]))).toEqual([1, 6]);
  });
});

describe('a trace with a header on every line', () => {
  it('joins an error line that has a longer header', () => {
    const trace = PYTHON.map((text) => `[instance: 7f] ${text}`);
    const lines = under(oslo, ['[req-1 demo] [instance: 7f] Failed to spawn', ...trace]);
    expect(recordsOf(lines)).toMatchObject([{ own: { rest: PYTHON } }]);
  });

  it.each([
    ['process', oslo('Failed', 0).replace(' 77 ', ' 78 ')],
    ['logger', oslo('Failed', 0).replace('rpc', 'api')],
    ['level', oslo('Failed', 0).replace('ERROR', 'WARNING')],
    ['instant', oslo('Failed', 0).replace('10:00:00', '09:59:58')],
  ])('does not join the line above from another %s', (_what, above) => {
    expect(firstLines([above, ...under(oslo, PYTHON)])).toEqual([1, 2]);
  });

  it('does not take the lines of another worker', () => {
    const other = celery('  indented output', 102).replace('Worker-2', 'Worker-3');
    expect(firstLines([...under(celery, [TITLE, FRAME]), other])).toEqual([1, 3]);
  });

  it('takes further lines of the message only where a blank line ends them', () => {
    const more = ['Command: grind -f', 'Exit code: 1'];
    expect(firstLines(under(oslo, [...PYTHON, ...more, '', 'Next']))).toEqual([1, 8]);
    expect(firstLines(under(oslo, [...PYTHON, ...more]))).toEqual([1, 5, 6]);
  });

  it('needs no space behind the header', () => {
    const lines = PYTHON.map((text) => `ERROR:root:${text}`);
    expect(recordsOf(lines)).toMatchObject([{ own: { rest: PYTHON.slice(1) } }]);
  });

  it('restores indentation that the logger stripped', () => {
    const flat = PYTHON.map((text) => text.trim());
    expect(recordsOf(under(celery, flat))).toMatchObject([{ own: { rest: PYTHON.slice(1) } }]);
  });

  it('reads an exception group', () => {
    const group = [
      `  + Exception Group ${TITLE}`,
      `  | ${FRAME}`,
      '  | ExceptionGroup: two failed (2 sub-exceptions)',
      '  +------------------------------------',
    ];
    const [record, ...others] = recordsOf(under(oslo, [...group, 'Done']));
    expect(record?.own?.rest).toEqual(group.slice(1));
    expect(others).toHaveLength(1);
  });

  it.each([
    ['Slow call at com.mill.Stone.turn(Stone.java:12)'],
    ['at 10:00:01'],
    ['at least (3) sacks are left'],
    ['java.io.IOException: disk full'],
  ])('is not detected in repeats of "%s"', (text) => {
    expect(firstLines(under(oslo, [text, text, text]))).toEqual([1, 2, 3]);
  });

  it.each<[string, (time: string, level: string, text: string) => string]>([
    ['text', (time, level, text) => `${time} ${level} mill.rpc.server: ${text}`],
    ['JSON', (time, level, msg) => JSON.stringify({ time, level, msg })],
  ])('is joined in a long %s log, whose other lines skip the parsers', async (_format, write) => {
    // Each line of a trace also occurs alone, so the table has the chance to learn it.
    const log = logOf(3_000, (i) => {
      const traces = ['Grinding failed', ...PYTHON, 'Grinding failed', ...JAVA];
      if (i % 100 === 0) return traces.map((text) => write(at(i * 2), 'ERROR', text));
      const alone = i % 2 === 0 ? traces[(i % 100) / 2] : undefined;
      return write(at(i * 2), alone ? 'ERROR' : 'INFO', alone ?? 'Sack filled');
    });
    const { records, scannedShare } = await compareReadings(log);
    expect(scannedShare).toBeGreaterThan(0.5);
    expect(records.filter(({ rest }) => rest !== undefined)).toHaveLength(60);
  });
});

describe('a message with a whole trace', () => {
  it.each([[JAVA], [NODE]])('does not continue the record before it if it is on one line: %j', (trace) => {
    expect(firstLines(under(HEADERS.JSON, ['refused', trace.slice(0, 2).join('')]))).toEqual([1, 2]);
  });

  it.each([[JAVA], [PYTHON.slice(0, 2)], [NODE]])('does not continue the record before it: %j', (trace) => {
    const lines = under(HEADERS.JSON, ['connection refused', trace.slice(0, 2).join('\n'), 'closed']);
    expect(firstLines(lines)).toEqual([1, 2, 3]);
  });
});
