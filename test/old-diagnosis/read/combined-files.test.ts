import { describe, expect, it } from 'vitest';
import { eventsOfText } from '../../../src/logs/read-events.ts';
import { LogScan } from '../../../src/old-diagnosis/records/pass/log-scan.ts';
import { ShapeCatalog } from '../../../src/old-diagnosis/records/pass/shape-catalog.ts';
import { type Logs, realVocabulary } from '../../synthetic/diagnose-logs.ts';
import { every, redis, service } from '../../synthetic/write-log.ts';
import { analyzeFiles } from '../analyze-files.ts';

const WAYS = {
  tail: (logs: Logs) =>
    Object.entries(logs)
      .map(([name, text]) => `==> ${name} <==\n${text}\n`)
      .join(''),
  grep: (logs: Logs) =>
    Object.entries(logs)
      .map(([name, text]) => text.replace(/^(?=.)/gm, `${name}:`))
      .join(''),
};
const work = (fromS: number, toS: number): string => every(1, fromS, toS, 'info "sold" "n":#');
const namesIn = async (logs: Logs): Promise<string[]> =>
  (await analyzeFiles(logs)).summary.nodes.map(({ node }) => node).sort();

describe.each(Object.entries(WAYS))('logs combined by %s', (_, gather) => {
  it('are separate nodes, even with one service name, and raise no alarm', async () => {
    const logs = { 'web1.log': service('web')(work(30, 120)), 'web2.log': service('web')(work(0, 120)) };
    const { summary, findings, warnings = [] } = await analyzeFiles({ 'all.txt': gather(logs) });
    expect(summary.nodes.map(({ node }) => node).sort()).toEqual(['web1', 'web2']);
    expect([findings, warnings]).toEqual([[], []]);
  });

  it('are quoted with the line numbers of the combined file', async () => {
    const full = every(4, 50, 90, 'M # Write error saving DB on disk: No space left on device');
    const healthy = every(5, 0, 120, 'M * DB saved on disk');
    const text = gather({ 'cache1.log': redis(7)(healthy), 'cache2.log': redis(8)(healthy, full) });
    const [first] = (await analyzeFiles({ 'all.txt': text })).findings;
    expect(first).toMatchObject({ pattern: 'disk-full', culprits: ['cache2'] });
    expect(text.split('\n')[(first?.evidence[0]?.line ?? 0) - 1]).toContain('No space left');
  });

  it('are named after their machines if the paths are the same', async () => {
    const text = gather({ '/var/log/shop/server.log': service('shop')(work(0, 60)) });
    expect(await namesIn({ 'oak.txt': text, 'elm.txt': text.replaceAll('sold', 'lent') })).toEqual([
      'elm',
      'oak',
    ]);
  });

  it('are one node if the second is a rotation of the first, and show no clock fault', async () => {
    const logs = { 'web1.log': service('web')(work(60, 120)), 'web1.log.1': service('web')(work(0, 60)) };
    const { summary, findings } = await analyzeFiles({ 'all.txt': gather(logs) });
    expect([summary.nodes.length, findings]).toEqual([1, []]);
  });
});

it('limits the number of streams from file name prefixes', () => {
  const text = Array.from({ length: 2_100 }, (_, i) => `job${i}.log:2026-11-20T10:00:00Z INFO done\n`).join(
    '',
  );
  const scan = new LogScan(new ShapeCatalog(realVocabulary()));
  for (const event of eventsOfText(text).events) scan.add('all.txt', `all/${event.origin}`, event);
  expect(scan.streams.size).toBe(2_001);
});
