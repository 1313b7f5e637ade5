import { mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { findFiles } from '#formats/logs/find-files';
import { inferTimeZones } from '#formats/logs/times/time-zones';
import { readRecords } from '../read-records.ts';

const MINUTE_MS = 60_000;
const BEGIN_MS = Date.UTC(2026, 10, 22, 16, 32, 5);

/** Two minutes of a log whose clock is some minutes ahead; its times end with `zone`. */
function lines(aheadMinutes: number, zone = ''): string {
  const times = Array.from({ length: 25 }, (_, i) => BEGIN_MS + aheadMinutes * MINUTE_MS + i * 5_000);
  return times
    .map((ms) => `${new Date(ms).toISOString().replace('T', ' ').slice(0, 23)}${zone} INFO beat\n`)
    .join('');
}

/** Hours of a log that ends at `BEGIN_MS`, by a clock that is some minutes ahead. */
function hours(count: number, aheadMinutes: number, zone = ''): string {
  return Array.from({ length: count * 6 }, (_, i) => lines(aheadMinutes - 10 * i, zone))
    .reverse()
    .join('');
}

describe('time zones of logs without one', () => {
  let folder = '';
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'zones-'));
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  /** The proven zone of each file, or with a `?` the one that would fit. `written` is its modification time in minutes after the start; default now. */
  async function zonesOf(
    name: string,
    files: Record<string, string>,
    written: Record<string, number> = {},
  ): Promise<unknown[]> {
    const paths = Object.entries(files).map(([file, text]) => {
      const path = join(folder, `${name}-${file}.log`);
      writeFileSync(path, text.replaceAll('beat', `beat of ${file}`));
      const minutes = written[file];
      if (minutes !== undefined) utimesSync(path, 0, BEGIN_MS / 1000 + minutes * 60);
      return path;
    });
    const found = await findFiles(paths, { baseFolder: folder });
    return inferTimeZones(found.files).map(
      ({ timezone, fittingZone }) => timezone ?? (fittingZone && `${fittingZone}?`),
    );
  }

  it('are only suggested for logs that start and end a multiple of half an hour away', async () => {
    expect(await zonesOf('east', { a: lines(0), b: lines(0), c: lines(120) })).toEqual([
      undefined,
      undefined,
      'UTC+02:00?',
    ]);
    expect(await zonesOf('west', { a: lines(-210), b: lines(0, 'Z') })).toEqual(['UTC-03:30?', undefined]);
  });

  it('are inferred from the last write, if the log is ahead of it or in the zone of this machine', async () => {
    expect(await zonesOf('ahead', { a: lines(540), b: lines(0) }, { a: 2, b: 2 })).toEqual([
      'UTC+09:00',
      undefined,
    ]);
    vi.stubEnv('TZ', 'America/New_York');
    onTestFinished(() => void vi.unstubAllEnvs());
    expect(await zonesOf('local', { a: lines(-300) }, { a: 2.5 })).toEqual(['UTC-05:00']);
  });

  it('are not inferred from the time of a copy', async () => {
    expect(await zonesOf('copied', { a: lines(0) }, { a: 152 })).toEqual([undefined]);
    expect(await zonesOf('inexact', { a: lines(510) }, { a: 2.5 })).toEqual([undefined]);
  });

  it('are suggested from the end alone if logs are longer than their zones are apart', async () => {
    expect(await zonesOf('long', { a: hours(9, 0), b: hours(7, 0), c: hours(5, 120) })).toEqual([
      undefined,
      undefined,
      'UTC+02:00?',
    ]);
  });

  it('apply to a quiet log if all busy logs share one zone', async () => {
    const logs = { app: hours(9, 0, 'Z'), busy: hours(8, -300), quiet: hours(4, -407) };
    expect(await zonesOf('quiet', logs)).toEqual([undefined, 'UTC-05:00?', 'UTC-05:00?']);
  });

  it('stay unknown for a quiet log if the busy logs have two zones', async () => {
    const logs = { app: hours(9, 0, 'Z'), here: hours(8, 0), there: hours(8, 60), unused: hours(4, -107) };
    expect(await zonesOf('mixed', logs)).toEqual([undefined, undefined, 'UTC+01:00?', undefined]);
  });

  it('stay unknown for a long log that ends about an hour early: its node may have crashed', async () => {
    const none = [undefined, undefined];
    expect(await zonesOf('crashed', { a: hours(9, 0), b: hours(5, -60.5) })).toEqual(none);
    expect(await zonesOf('dated', { a: hours(9, 0), b: hours(5, -60) }, { a: 2, b: -58 })).toEqual(none);
  });

  it('stay unknown for a log whose clock was set forward by an hour after it began with the others', async () => {
    const whole = lines(0) + lines(2);
    const zones = await zonesOf('stepped', { a: whole, b: whole, c: lines(0) + lines(62) });
    expect(zones).toEqual([undefined, undefined, undefined]);
  });

  /** A log with a message for each of its lines. */
  const saying = (log: string, message: (i: number) => string) => {
    let i = 0;
    return log.replaceAll('beat', () => message(i++));
  };
  const api = saying(lines(0, 'Z'), (i) => `accepted order ${700 + i}`);

  it('are only suggested by ids that another log has an hour earlier: the work may have been due then', async () => {
    const due = saying(lines(60), (i) => `packed order ${700 + i}`);
    expect(await zonesOf('ids', { api, b: due })).toEqual([undefined, 'UTC+01:00?']);
  });

  it('leave the times alone if they only fit, with a warning', async () => {
    await zonesOf('fits', { a: lines(0, 'Z'), b: lines(60) });
    const file = inferTimeZones(
      (await findFiles([join(folder, 'fits-*.log')], { baseFolder: folder })).files,
    )[1];
    const times: (number | undefined)[] = [];
    const report = await readRecords(file, ({ timeMs }) => void times.push(timeMs));
    expect(times[0]).toBe(BEGIN_MS + 60 * MINUTE_MS);
    expect(report.warnings.join()).toContain('read as UTC. As UTC+01:00 they would line up');
  });

  it('correct the times of the records, with a warning', async () => {
    await zonesOf('read', { a: api, b: lines(330) }, { a: 2, b: 2 });
    const found = await findFiles([join(folder, 'read-*.log')], { baseFolder: folder });
    const file = inferTimeZones(found.files)[1];
    const times: (number | undefined)[] = [];
    const report = file && (await readRecords(file, ({ timeMs }) => void times.push(timeMs)));
    expect(times[0]).toBe(BEGIN_MS);
    expect(report?.warnings.join()).toContain('UTC+05:30');
  });

  it('stay unknown for concurrent logs, odd offsets and explicit zones', async () => {
    const none = [undefined, undefined];
    expect(await zonesOf('one', { a: lines(0), b: lines(1) })).toEqual(none);
    expect(await zonesOf('odd', { a: lines(0), b: lines(100) })).toEqual(none);
    expect(await zonesOf('explicit', { a: lines(0, 'Z'), b: lines(120, '+00:00') })).toEqual(none);
  });

  it('stay unknown if the difference is real: rotated files, or distant modification times', async () => {
    const hour = Array.from({ length: 30 }, (_, i) => lines(i * 2)).join('');
    const next = Array.from({ length: 30 }, (_, i) => lines(60 + i * 2)).join('');
    expect(await zonesOf('pieces', { a: hour, b: next })).toEqual([undefined, undefined]);
    const apart = await zonesOf('runs', { a: lines(0), b: lines(60) }, { a: 2, b: 62 });
    expect(apart).toEqual([undefined, undefined]);
  });
});

describe('a log whose envelopes and records are in different zones', () => {
  const folder = mkdtempSync(join(tmpdir(), 'two-zones-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  async function read(...written: string[]): Promise<{ times: string[]; warnings: string[] }> {
    const path = join(mkdtempSync(join(folder, 'case-')), 'node.log');
    writeFileSync(path, `${written.join('\n')}\n`);
    utimesSync(path, 0, BEGIN_MS / 1000 + 86_400);
    const [file] = inferTimeZones((await findFiles([path], { baseFolder: folder })).files);
    if (file === undefined) throw new Error(`${path} was not found`);
    const times: string[] = [];
    const { warnings } = await readRecords(file, ({ timeMs = 0 }) => {
      times.push(new Date(timeMs).toISOString().slice(11, 23));
    });
    return { times, warnings };
  }

  it("is read in the zone of a container's runtime, with the program's own fractions", async () => {
    const { times, warnings } = await read(
      '2026-11-22T16:32:05.130000001Z stderr F 2026-11-23 00:32:05,120 INFO beat',
      '2026-11-22T16:32:09.000000001Z stderr F panic: no such table',
    );
    expect(times).toEqual(['16:32:05.120', '16:32:09.000']);
    expect(warnings).toEqual([]);
  });

  it('is read in the zone of the records if the journal has none', async () => {
    const { times, warnings } = await read(
      'Nov 22 18:32:04 db1 systemd[1]: Started etcd.service.',
      'Nov 22 18:32:05 db1 etcd[7]: {"level":"info","ts":"2026-11-22T16:32:05.120Z","msg":"beat"}',
    );
    expect(times).toEqual(['16:32:04.000', '16:32:05.120']);
    expect(warnings.join()).toContain('+02:00');
  });

  it('keeps the time of a record that was only forwarded late', async () => {
    const { times } = await read('2026-11-22T17:12:05.130000001Z stderr F 2026-11-22 16:32:05,120 INFO beat');
    expect(times).toEqual(['16:32:05.120']);
  });

  it("has the envelope's fraction if the record has only seconds", async () => {
    const { times } = await read('2026-11-22T16:32:05.730000001Z stderr F 2026/11/22 16:32:05 INFO: beat');
    expect(times).toEqual(['16:32:05.730']);
  });

  it('keeps it where both clocks agree', async () => {
    const { times } = await read('Nov 22 16:32:05 db1 app[7]: 2026-11-22 16:32:05,120 INFO beat');
    expect(times).toEqual(['16:32:05.120']);
  });
});
