import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import type { LogEvent, LogFile } from '#formats/logs/event';
import { eventsOfText } from '#formats/logs/text-events';
import { readRecords } from './read-records.ts';

const folder = mkdtempSync(join(tmpdir(), 'read-records-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function fileOf(name: string, text: string, modified?: string): LogFile {
  const path = join(folder, name);
  writeFileSync(path, text);
  const stat = statSync(path);
  return { path, name, bytes: stat.size, modifiedMs: modified ? Date.parse(modified) : stat.mtimeMs };
}

async function timesOf(file: LogFile): Promise<(string | undefined)[]> {
  const times: (string | undefined)[] = [];
  await readRecords(file, (event: LogEvent) => {
    times.push(event.timeMs === undefined ? undefined : new Date(event.timeMs).toISOString());
  });
  return times;
}

describe('the records of a file', () => {
  it.each([
    ['the dated lines beside them, whenever the file was copied', '07:03:00', '2026-11-20'],
    ['a dated line that is hours before them', '01:00:00', '2026-11-20'],
  ])('gives times without a date the day of %s', async (_, clock, day) => {
    const dated = `[2026-11-20 ${clock} +0000] [12] [INFO] at work\n`;
    const text = `${dated.repeat(3)}${'07:04:10 [Q] INFO Enqueued 1\n'.repeat(3)}`;
    const times = await timesOf(fileOf('mixed.log', text, '2026-11-23T09:00:00Z'));
    expect(times.at(-1)).toBe(`${day}T07:04:10.000Z`);
  });

  it('puts times without a date on the day on which the log was written last', async () => {
    const day = async (text: string): Promise<(string | undefined)[]> =>
      (await timesOf(fileOf('clock.log', text, '2026-11-20T07:05:01Z'))).map((time) => time?.slice(0, 16));
    const lines = '07:03:54.787 [info] started\n07:05:01.255 [info] at work\n';
    expect(await day(lines)).toEqual(['2026-11-20T07:03', '2026-11-20T07:05']);
    expect(await day(`23:59:58.100 [info] started\n${lines}`)).toEqual([
      '2026-11-19T23:59',
      '2026-11-20T07:03',
      '2026-11-20T07:05',
    ]);
    // A clock that is eight hours ahead, and an end without any time.
    expect(await day('15:03:54.787 [info] started\n15:05:01.255 [info] at work\n')).toEqual([
      '2026-11-20T15:03',
      '2026-11-20T15:05',
    ]);
    expect(await day(`07:03:54.787 [info] started\n${'cannot read the settings\n'.repeat(9_000)}`)).toContain(
      '2026-11-20T07:03',
    );
  });

  it('treats a service that only some records name as a component of the writer', () => {
    const record = (more: string) => `time=2024-01-15T10:30:46Z level=info msg=started ${more}`;
    const nodesOf = (...lines: string[]) => eventsOfText(lines.join('\n')).events.map(({ node }) => node);
    expect(nodesOf(record('port=7233'), record('service=history'))).toEqual([undefined, undefined]);
    expect(nodesOf(record('service=orders'), record('service=stock'))).toEqual(['orders', 'stock']);
  });

  it('uses an ambiguous key as the log stream only if the first record has it', async () => {
    const nodesOf = async (lines: string[]) => {
      const nodes: (string | undefined)[] = [];
      await readRecords(fileOf('desk.log', `${lines.join('\n')}\n`), ({ node }) => {
        nodes.push(node);
      });
      return nodes;
    };
    const open = 'time=2024-01-15T10:30:45Z level=info msg="desk open"';
    const done = (press: number) => `time=2024-01-15T10:30:46Z level=info msg=done machine=press-${press}`;
    expect(await nodesOf([open, done(1), done(2)])).toEqual([undefined, undefined, undefined]);
    expect(await nodesOf([done(1), done(2)])).toEqual(['press-1', 'press-2']);
    const labelled = [open, done(1), done(2)].map((line) => line.replace('machine=', 'node='));
    expect(await nodesOf(labelled)).toEqual([undefined, 'press-1', 'press-2']);
  });

  it('gives the records of a file, as those of the same text', async () => {
    const text = '2024-01-15T10:30:45Z INFO a.b.C: one\n  more\n2024-01-15T10:30:46Z WARN a.b.C: two\n';
    const events: LogEvent[] = [];
    const report = await readRecords(fileOf('plain.log', text), (event) => {
      events.push(event);
    });
    expect(events).toEqual(eventsOfText(text).events);
    expect(report).toMatchObject({ lines: 3, events: 2, unparsed: 0, bytes: text.length, warnings: [] });
    expect([...report.formats]).toEqual([['text', 2]]);
  });

  it.each([
    ['one\ntw', true],
    ['one\ntwo\n', false],
    ['one\r\ntwo\r', false],
    ['one\n  ', false],
    ['one\n\0\0', false],
    ['', false],
  ])('reports whether %j ends mid-line', async (text, expected) => {
    expect((await readRecords(fileOf('end.log', text), () => {})).endsMidLine).toBe(expected);
  });

  it('yields no records for an empty file', async () => {
    const report = await readRecords(fileOf('empty.log', ''), () => {});
    expect(report).toMatchObject({ lines: 0, events: 0, unparsed: 0 });
  });

  it('warns once that times have no zone and no year', async () => {
    const text = 'Jan 15 10:30:45 web1 app[1]: x\n'.repeat(3);
    const { warnings } = await readRecords(fileOf('bare.log', text), () => {});
    expect(warnings).toHaveLength(2);
    expect(warnings.join(' ')).toMatch(/bare\.log.*no time zone.*UTC.*timezone.*bare\.log.*no year/);
  });

  it('keeps a log over the turn of the year in order', async () => {
    const text = 'Dec 31 23:59:58 web1 app[1]: a\nJan  1 00:00:02 web1 app[1]: b\n';
    expect(await timesOf(fileOf('turn.log', text, '2024-01-01T08:00:00Z'))).toEqual([
      '2023-12-31T23:59:58.000Z',
      '2024-01-01T00:00:02.000Z',
    ]);
  });

  it('places a log that was changed long after its end within one year', async () => {
    const text =
      'Nov  1 10:00:00 web1 app[1]: a\nNov 20 10:00:00 web1 app[1]: b\nNov 30 10:00:00 web1 app[1]: c\n';
    expect(await timesOf(fileOf('late.log', text, '2024-11-10T00:00:00Z'))).toEqual([
      '2023-11-01T10:00:00.000Z',
      '2023-11-20T10:00:00.000Z',
      '2023-11-30T10:00:00.000Z',
    ]);
  });

  it('takes the year from the envelope where it has one', () => {
    const text =
      '2021-02-16T07:25:30.441985957Z stderr F E0216 07:25:30.441762       1 run.go:74] "command failed"';
    const { events, report } = eventsOfText(text);
    expect(new Date(Math.floor(events[0]?.timeMs ?? 0)).toISOString()).toBe('2021-02-16T07:25:30.441Z');
    expect(report.warnings.join()).not.toContain('no year');
  });

  it('yields records for any text without throwing', async () => {
    const piece = fc.oneof(
      fc.string({ maxLength: 40 }),
      fc.constantFrom(
        '[',
        ']',
        '{',
        '}',
        '<14>',
        '2024-01-15 10:30:45',
        'ERROR',
        ' - ',
        '|',
        '":',
        'a=b',
        '\u001b[1m',
        '\t',
      ),
    );
    await fc.assert(
      fc.property(fc.array(piece, { maxLength: 12 }), (parts) => {
        const { events, report } = eventsOfText(parts.join(' '));
        expect(report.events).toBe(events.length);
        for (const event of events) expect(typeof event.message).toBe('string');
      }),
      { numRuns: 300 },
    );
  });
});

describe('a line that begins with a localized month', () => {
  it.each([
    ['nov. 03, 2026 13:00:04', '2026-11-03T13:00:04.000Z'],
    ['Mär 03 2026 13:00:04', '2026-03-03T13:00:04.000Z'],
  ])('has the time of %s', (time, expected) => {
    const [event] = eventsOfText(`${time} ERROR write failed\n`).events;
    expect(event).toMatchObject({ timeMs: Date.parse(expected), level: 'error' });
  });
});
