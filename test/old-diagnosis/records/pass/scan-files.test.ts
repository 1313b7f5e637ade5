import { describe, expect, it } from 'vitest';
import { findFiles } from '../../../../src/logs/find-files.ts';
import { groupWarnings } from '../../../../src/logs/group-warnings.ts';
import { scanFiles } from '../../../../src/old-diagnosis/records/pass/scan-files.ts';
import { temporaryFolder } from '../../../input/files/temporary-folder.ts';
import { REQUEST, realVocabulary } from '../../../synthetic/diagnose-logs.ts';

const RECORDS = 6_000;

/** The syslog of a service. `other` may replace a record with another program's. */
function syslog(other: (record: number) => string | undefined): string {
  return Array.from({ length: RECORDS }, (_, i) => {
    const time = new Date(Date.UTC(2026, 0, 1) + i * 1_000).toISOString();
    return `${time} web1 ${other(i) ?? `shop[40]: sold order ${i} to a customer`}\n`;
  }).join('');
}

const cron = (i: number) => (i % 60 === 0 ? 'CRON[7]: (root) CMD (run-parts)' : undefined);

describe.each([
  ['in sequence', Number.POSITIVE_INFINITY, 0],
  ['through an index', 1, 1],
])('a long syslog that is read %s', (_, minIndexedBytes, indexes) => {
  const stopping = (i: number) => (i % 10 === 5 && i < 3_000 ? 'billing[41]: tick' : cron(i));

  it.each<[string, number, (i: number) => string | undefined]>([
    ['only the service logs', 0, () => undefined],
    ['its beginning shows them', 100, cron],
    ['a further system program appears', 101, (i) => (i === 5_001 ? 'logrotate[9]: done' : cron(i))],
    ['the first appears late', 50, (i) => (i >= 3_000 ? cron(i) : undefined)],
    [
      'one that seemed co-located stops',
      100,
      (i) => (i === 1 ? 'shop[40]: connection refused' : stopping(i)),
    ],
  ])('has its co-located programs apart, and counts once, if %s', async (_, colocated, other) => {
    const { files } = await findFiles(['.'], { baseFolder: temporaryFolder({ syslog: syslog(other) }) });
    let progress = 0;
    const onProgress = (doneBytes: number, totalBytes: number): void => {
      progress = doneBytes / totalBytes;
    };
    const context = { baseFolder: '.', onProgress, minIndexedBytes };
    const pass = await scanFiles(files, REQUEST, context, realVocabulary());
    const streams = [...pass.scan.streams.values()];
    expect({
      indexes: pass.indexes.size,
      colocated: streams[0]?.colocatedStats?.activity.total ?? 0,
      records: streams.reduce((sum, { records }) => sum + records, 0),
      templateCounts: pass.scan.miner.templates().reduce((sum, { count }) => sum + count, 0),
      progress,
    }).toEqual({ indexes, colocated, records: RECORDS, templateCounts: RECORDS, progress: 1 });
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
