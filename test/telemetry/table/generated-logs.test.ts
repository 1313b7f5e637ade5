// Writes random records in many layouts, and compares what the table reads with what was written. Most lines take a
// shortcut that was learned from the first line of their form, so that line often has the least telling values.
import { utimesSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { queryLogs } from '#index';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

const LEVELS = ['debug', 'info', 'warn', 'error'];
/** Shortly before noon, the end of a month, and the end of a year. */
const STARTS = ['2026-11-09T11:58:00Z', '2026-09-30T23:58:00Z', '2025-12-31T23:58:00Z'].map(Date.parse);
const json = JSON.stringify;

const entries = fc.array(
  fc.record({
    waitSeconds: fc.integer({ min: 1, max: 9 }),
    millis: fc.oneof(fc.constantFrom(0, 0, 500, 20), fc.integer({ min: 0, max: 999 })),
    rank: fc.nat(3),
    host: fc.constantFrom('web-1', 'web-2', 'web-10'),
    wording: fc.constantFrom(
      'saved order N',
      'Zoë waits until 2031-04-1N 07:00:00',
      'peer 10.0.0.N:80 answered',
    ),
    number: fc.nat(9),
    status: fc.constantFrom(200, 200, 503),
    durationMs: fc.constantFrom(200, 200, 7, 1_500, 75_000),
  }),
  { minLength: 60, maxLength: 60 },
);

function recordsOf(list, startMs: number) {
  let secondMs = startMs;
  return list.map(({ waitSeconds, millis, rank, wording, number, ...others }) => {
    secondMs += 1_000 * waitSeconds;
    const date = new Date(secondMs + millis);
    const iso = date.toISOString();
    const [, day, month] = date.toUTCString().split(' ');
    return {
      ...others,
      iso,
      ms: date.getTime(),
      seconds: secondMs / 1_000,
      millis,
      level: LEVELS[rank],
      upper: LEVELS[rank].toUpperCase(),
      byLevel: (...values) => values[rank],
      message: wording.replace('N', number),
      local: iso.slice(0, 23).replace('T', ' '),
      // Go leaves out the zeros at the end of a fraction.
      trimmed: iso.replace(/\.?0*Z$/, (end) => (end.startsWith('.') || millis > 0 ? 'Z' : end)),
      day,
      month,
    };
  });
}

const LAYOUTS = {
  pino: (r) => json({ level: r.byLevel(20, 30, 40, 50), time: r.ms, hostname: r.host, msg: r.message }),
  zap: (r) => json({ level: r.level, ts: r.ms / 1_000, msg: r.message }),
  slog: (r) => json({ time: r.trimmed, level: r.upper, msg: r.message }),
  monolog: (r) =>
    json({ message: r.message, level: r.byLevel(100, 200, 300, 400), level_name: r.upper, datetime: r.iso }),
  log4j2: (r) =>
    json({
      instant: { epochSecond: r.seconds, nanoOfSecond: r.millis * 1e6 },
      level: r.upper,
      message: r.message,
    }),
  protobuf: (r) =>
    json({
      timestamp: { seconds: r.seconds, nanos: r.millis * 1e6 || undefined },
      severity: r.upper,
      message: r.message,
    }),
  mongo: (r) =>
    json({ t: { $date: r.iso }, s: r.byLevel('D2', 'I', 'W', 'E'), c: 'NETWORK', msg: r.message }),
  wrapped: (r) =>
    json({ level: 'info', ts: r.iso, msg: 'record', record: { level: r.upper, message: r.message } }),
  docker: (r) => json({ log: `${r.iso} ${r.upper} ${r.message}\n`, stream: 'stdout', time: r.iso }),
  logfmt: (r) => `ts=${r.trimmed} level=${r.level} host=${r.host} msg=${json(r.message)}`,
  compose: (r) => `${r.host}  | ${r.iso} ${r.upper} ${r.message}`,
  kubectl: (r) =>
    `[pod/${r.host}/app] ${json({ level: r.byLevel(20, 30, 40, 50), time: r.ms, msg: r.message })}`,
  syslog: (r) => `<${128 + r.byLevel(7, 6, 4, 3)}>1 ${r.trimmed} ${r.host} app 12 - - ${r.message}`,
  yearless: (r) => `${r.month} ${r.day} ${r.iso.slice(11, 23)} ${r.host} app[12]: ${r.upper} ${r.message}`,
  python: (r) => `${r.local.replace('.000', '')} ${r.upper} ${r.message}`,
  java: (r) =>
    `${r.local.replace('.', ',')} ${r.upper.padEnd(5)} [main] a.B - ${r.message}${r.byLevel('', '', '', '\njava.io.IOException: reset\n\tat a.B.run(B.java:7)')}`,
};

const goDuration = (ms) =>
  ms < 1_000 ? `${ms}ms` : ms < 60_000 ? `${ms / 1_000}s` : `1m${ms / 1_000 - 60}s`;
const REQUESTS = {
  json: (r) =>
    json({
      time: r.iso,
      level: 'info',
      msg: 'request',
      bytes: 200,
      status: r.status,
      duration_ms: r.durationMs,
    }),
  logfmt: (r) =>
    `time=${r.iso} level=info msg=request bytes=200 status=${r.status} duration=${goDuration(r.durationMs)}`,
  morgan: (r) => `${r.iso} GET /orders/200 ${r.status} ${r.durationMs.toFixed(3)} ms - 200`,
  nginx: (r) =>
    `10.0.0.1 - - [${r.day}/${r.month}/${r.iso.slice(0, 4)}:${r.iso.slice(11, 19)} +0000] "GET /orders/200 HTTP/1.1" ${r.status} 200 "-" "curl" ${(r.durationMs / 1_000).toFixed(3)}`,
};

/** Runs a check on the same few logs each time. */
function forSomeLogs(write, check) {
  const property = fc.asyncProperty(
    entries,
    fc.constantFrom(...STARTS),
    fc.constantFrom('\n', '\r\n'),
    (list, startMs, end) => {
      const records = recordsOf(list, startMs);
      const text = `${records.map(write).join('\n')}\n`.replaceAll('\n', end);
      const path = join(temporaryFolder({ 'app.log': text }), 'app.log');
      utimesSync(path, 0, records.at(-1).seconds + 700);
      return check([path], records);
    },
  );
  return fc.assert(property, { seed: 1, numRuns: 4, endOnFailure: true });
}

describe('a generated log is read as it was written', () => {
  it.each(Object.entries(LAYOUTS))('%s', (_, write) =>
    forSomeLogs(write, async (paths, written) => {
      const { records } = await queryLogs({ paths, limit: 200, max_bytes: 40_000 });
      const expected = written.map((record) => ({
        time: record.iso,
        level: record.level,
        ...(write(record).includes(record.host) && { node: expect.stringContaining(record.host) }),
      }));
      expect(records).toMatchObject(expected);
    }),
  );

  it.each(Object.entries(REQUESTS))('with the requests of %s', (name, write) =>
    forSomeLogs(write, async (paths, written) => {
      const count = async (condition) => (await queryLogs({ paths, where: [condition] })).total;
      expect([
        await count('status>=500'),
        await count(name === 'logfmt' ? 'duration>1s' : 'duration_ms>1000'),
      ]).toEqual([
        written.filter(({ status }) => status >= 500).length,
        written.filter(({ durationMs }) => durationMs > 1_000).length,
      ]);
    }),
  );
});
