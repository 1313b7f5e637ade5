import { describe, expect, it } from 'vitest';
import { groupWarnings } from '../../../src/analysis/reading/group-warnings.ts';
import { scanLog } from '../../../src/analysis/reading/scan-files.ts';
import { findFiles } from '../../../src/logs/files/find-files.ts';
import { loadCatalogue } from '../../../src/patterns/load-catalogue.ts';
import { LogScan, prepareVocabulary } from '../../../src/scan/log-scan.ts';
import { SignalMatcher } from '../../../src/signals/signal-matcher.ts';
import { temporaryFolder } from '../../logs/files/temporary-folder.ts';
import { REQUEST } from '../../synthetic/diagnose-logs.ts';

const RECORDS = 60_000;
const vocabulary = prepareVocabulary(new SignalMatcher(loadCatalogue()));

/** The syslog of a service. `other` may replace a record with another program's. */
function syslog(other: (record: number) => string | undefined): string {
  return Array.from({ length: RECORDS }, (_, i) => {
    const time = new Date(Date.UTC(2026, 0, 1) + i * 100).toISOString();
    return `${time} web1 ${other(i) ?? `shop[40]: sold order ${i} to a customer`}\n`;
  }).join('');
}

/** How often the log was read, how many records were co-located, and the share of bytes reported as progress. */
async function read(text: string) {
  const { files } = await findFiles(['.'], { baseFolder: temporaryFolder({ syslog: text }) });
  const scans: LogScan[] = [];
  let reportedBytes = 0;
  const onBytes = (bytes: number): void => {
    reportedBytes += bytes;
  };
  const [pass] = await scanLog(files, REQUEST, { baseFolder: '.', onBytes, indexes: undefined }, (roles) => {
    const scan = new LogScan(vocabulary, 0, roles);
    scans.push(scan);
    return scan;
  });
  const records = scans.flatMap(({ streams }) => [...streams.values()].map((stream) => stream.records));
  const [stream] = pass?.scan.streams.values() ?? [];
  return {
    readings: Math.round(records.reduce((sum, n) => sum + n, 0) / RECORDS),
    colocated: stream?.colocatedFacts?.activity.total ?? 0,
    progress: reportedBytes / text.length,
  };
}

const cron = (i: number) => (i % 600 === 0 ? 'CRON[7]: (root) CMD (run-parts)' : undefined);

describe('a long syslog', () => {
  it('is read once if only the service logs', async () => {
    expect(await read(syslog(() => undefined))).toEqual({ readings: 1, colocated: 0, progress: 1 });
  });

  it('is read about once if its beginning shows the co-located programs', async () => {
    expect(await read(syslog(cron))).toEqual({ readings: 1, colocated: 100, progress: 1 });
  });

  it('is not read again for a further system program', async () => {
    const text = syslog((i) => (i === 50_001 ? 'logrotate[9]: done' : cron(i)));
    expect(await read(text)).toEqual({ readings: 1, colocated: 101, progress: 1 });
  });

  it('is read again if the first co-located program appears late', async () => {
    const text = syslog((i) => (i >= 30_000 ? cron(i) : undefined));
    expect(await read(text)).toEqual({ readings: 2, colocated: 50, progress: 1 });
  });

  it('is read again if a program that seemed co-located stops logging', async () => {
    const beside = (i: number) => (i % 10 === 5 && i < 30_000 ? 'billing[41]: tick' : cron(i));
    const text = syslog((i) => (i === 1 ? 'shop[40]: connection refused' : beside(i)));
    expect(await read(text)).toEqual({ readings: 2, colocated: 100, progress: 1 });
  });
});

const zoneless = (name: string) => ({ name, warnings: [`${name}: times carry no zone`] });

describe('groupWarnings', () => {
  it('merges the same warning from many files, with their number and first names', () => {
    const files = ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => zoneless(`${name}.log`));
    expect(groupWarnings(files)).toEqual([
      'a.log: times carry no zone (6 files in total: also b.log, c.log, d.log and 2 more)',
    ]);
  });

  it('merges warnings that differ only in numbers', () => {
    const files = [7, 90].map((line) => ({
      name: `${line}.log`,
      warnings: [`${line}.log: line ${line} is cut`],
    }));
    expect(groupWarnings(files)).toEqual(['7.log: line 7 is cut (2 files in total: also 90.log)']);
  });

  it('keeps different problems, and those of one file, as they are', () => {
    const both = { name: 'a.log', warnings: ['a.log: times carry no zone', 'a.log is corrupt'] };
    expect(groupWarnings([both])).toEqual(both.warnings);
    expect(groupWarnings([both, { name: 'b.log', warnings: [] }])).toEqual(both.warnings);
    expect(groupWarnings([])).toEqual([]);
  });
});
