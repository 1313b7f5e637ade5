import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { iso } from '#common/iso';
import { checkTimezone } from '#formats/logs/times/parse-time';
import { runQuery } from '../../../analysis/query/run-query.ts';
import { runCommand } from '../../../app/run-command.ts';

const folder = mkdtempSync(join(tmpdir(), 'offsets-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const START_MS = Date.UTC(2025, 2, 16, 18);
const clock = (ms, hours) => iso(ms + hours * 3_600_000).slice(0, -1);

const ENVELOPES = {
  kubectl: (stamp, text) => `${stamp} ${text}`,
  cri: (stamp, text) => `${stamp} stdout F ${text}`,
  docker: (time, text) => JSON.stringify({ log: `${text}\n`, stream: 'stdout', time }),
  syslog: (stamp, text) => `${stamp} web-1 shop[7]: ${text}`,
};

describe.each(Object.entries(ENVELOPES))('the offset of a %s envelope', (name, wrap) => {
  it.each([
    ['+08:00', 8, 8, [0, 0, 0, 0]],
    ['+08:00', 8, 8, [40, 3_000, 0, 20]],
    ['+08:00', 8, 0, [40, 0, 3_000, 20]],
    ['-05:00', -5, -5, [40, 20, 0, 0]],
    ['+05:45', 5.75, 5.75, [0, 0, 20, 0]],
    ['Z', 0, 8, [40, 0, 20, 0]],
    ['Z', 0, -5, [0, 40, 0, 20]],
    ['Z', 0, 0, [7_300, 7_300, 40, 0]],
  ])('decides: %s (%d) around a clock at %d, stamped %j s later', async (zone, outer, inner, delays) => {
    const times = delays.map((_, i) => START_MS + i * 1_000 + 250);
    const lines = times.map((ms, i) =>
      wrap(
        `${clock(ms + delays[i] * 1_000, outer)}123456${zone}`,
        `${clock(ms, inner).replace('T', ' ')} INFO order ${i} saved`,
      ),
    );
    const path = join(mkdtempSync(join(folder, name)), 'shop.log');
    writeFileSync(path, `${lines.join('\n')}\n`);
    for (const minBytes of [0, Infinity]) {
      const context = { baseFolder: folder, indexing: { minBytes, threads: 0 } };
      const { records } = await runQuery({ paths: [path] }, context);
      expect(records.map(({ time }) => time)).toEqual(times.map(iso));
    }
  });
});

it('joins a stack trace behind the timestamps of kubectl in a local zone', async () => {
  const lines = [
    '2025-03-17 02:00:00.100 ERROR lookup failed',
    'java.io.IOException: db',
    '\tat a.B.c(B.java:1)',
  ];
  writeFileSync(
    join(folder, 'pod.log'),
    lines.map((text) => `2025-03-17T02:00:00.101123456+08:00 ${text}\n`).join(''),
  );
  const { records } = await runQuery({ paths: ['pod.log'] }, { baseFolder: folder });
  expect(records).toMatchObject([{ time: '2025-03-16T18:00:00.100Z', level: 'error', more_lines: 2 }]);
});

it('reads a file without envelopes in the zone that the rest of its log reveals', async () => {
  const logs = mkdtempSync(join(folder, 'pods'));
  writeFileSync(join(logs, 'a.previous.log'), '2025-03-17 01:51:00.000 ERROR failed\n');
  writeFileSync(join(logs, 'a.log'), '2025-03-16T18:00:00.101123456Z 2025-03-17 02:00:00.100 INFO started\n');
  writeFileSync(join(logs, 'b.log'), '2025-03-16 18:07:00.000 INFO another program\n');
  const { records } = await runQuery({ paths: [logs] }, { baseFolder: folder });
  expect(records.map(({ time }) => time.slice(8, 16))).toEqual(['16T17:51', '16T18:00', '16T18:07']);
});

describe('"timezone" as an offset', () => {
  it.each([
    ['+08:00', 'UTC+08:00'],
    ['-0530', 'UTC-05:30'],
    ['+8', 'UTC+08:00'],
    ['gmt-3', 'UTC-03:00'],
    ['UTC+05:45', 'UTC+05:45'],
    ['-00:00', 'UTC'],
    ['Z', 'UTC'],
    ['Etc/GMT+8', 'Etc/GMT+8'],
  ])('reads %s', (given, name) => expect(checkTimezone(given)).toBe(name));

  it.each(['+25:00', '+08:60', '8', '+'])('refuses %s', (given) =>
    expect(() => checkTimezone(given)).toThrow('is not an IANA zone or an offset'),
  );

  it.each([
    ['analyze', 'a.log', '--since', '10:00'],
    ['query', 'a.log', '--since', '10:00'],
    ['trace', 'a.log'],
    ['metrics', 'a.csv'],
  ])('works in dsdebug %s', async (...args) => {
    const record = {
      time: '2025-03-16 10:00:00',
      msg: 'paid',
      trace_id: 'ab'.repeat(16),
      span_id: 'cd'.repeat(8),
    };
    writeFileSync(join(folder, 'a.log'), `${JSON.stringify(record)}\n`);
    writeFileSync(join(folder, 'a.csv'), 'time,cpu\n2025-03-16 10:00:00,1\n2025-03-16 10:01:00,2\n');
    const { stdout } = await runCommand([...args, '--timezone', '-08:00', '--json'], { cwd: folder });
    expect(stdout).toContain('2025-03-16T18:00:00.000Z');
  });
});
