import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../../src/analysis/analyze-logs.ts';
import type { Analysis, AnalyzeRequest } from '../../../src/analysis/finding.ts';
import { iso } from '../../../src/analysis/iso.ts';
import { temporaryFolder } from '../../logs/files/temporary-folder.ts';
import { REQUEST } from '../../synthetic/diagnose-logs.ts';
import { atSecond, every, service } from '../../synthetic/write-log.ts';

/** For half an hour a shop calls a store, which is away from second 900 to 940. */
function logs(lastWords: string): Record<string, string> {
  const work = (from: number, to: number): string => every(0.25, from, to, 'info "item read" "n":#');
  const start = (s: number): string => `${s} info "service starting"\n${s + 0.1} info "listening"`;
  return {
    'store-1.log': service('store-1')(start(0), work(1, 900), lastWords, start(940), work(941, 1_800)),
    'shop.log': service('shop')(
      start(0),
      work(1, 1_800),
      every(1, 901, 940, 'error "call failed" "err":"connect ECONNREFUSED store-1:8080"'),
    ),
  };
}

async function between(
  from: number,
  to: number,
  lastWords = '',
  more: Partial<AnalyzeRequest> = {},
): Promise<Analysis> {
  const request = { ...REQUEST, paths: ['.'], sinceMs: atSecond(from), untilMs: atSecond(to), ...more };
  return (await analyzeLogs(request, { baseFolder: temporaryFolder(logs(lastWords)) })).analysis;
}

const GOODBYE = '900 info "received SIGTERM, shutting down"';

describe('since and until', () => {
  it('tell a fault that began before them from its beginning, and warn of that', async () => {
    const { findings, warnings } = await between(910, 930);
    expect(findings[0]).toMatchObject({ pattern: 'node-crash', culprits: ['store-1'] });
    expect(Date.parse(findings[0]?.start ?? '')).toBeLessThanOrEqual(atSecond(901));
    expect(warnings).toContainEqual(
      expect.stringMatching(/^Evidence for F1 extends beyond the requested time/),
    );
  });

  it('count what is between them alone', async () => {
    const { summary } = await between(910, 930);
    expect(summary).toMatchObject({ start: iso(atSecond(910)), end: iso(atSecond(930)), events: 102 });
  });

  it('stay quiet about a stop whose goodbye came before them', async () => {
    expect((await between(910, 935, GOODBYE)).findings).toEqual([]);
  });

  it('take that stop for a fault where nothing around them is read', async () => {
    expect((await between(910, 935, GOODBYE, { aroundMs: 0 })).findings).not.toEqual([]);
  });

  it.each([
    ['was over before', 960, 1_100, /^Before the requested time, from .*: store-1 crashed/],
    ['began after', 700, 890, /^After the requested time/],
  ])('only warn of a fault that %s them', async (_, from, to, warning) => {
    const { findings, timeline, warnings } = await between(from, to);
    expect({ findings, timeline, warnings }).toEqual({
      findings: [],
      warnings: [expect.stringMatching(warning)],
    });
  });

  it.each([
    ['stay quiet about complaints that ceased before them', 96, []],
    ['tell complaints that go on into them', 88, ['dns-failure']],
  ])('%s, so shortly before the logs end that no end is known', async (_, from, patterns) => {
    const lookups = every(7, 60, 96, 'error "call failed" "err":"getaddrinfo ENOTFOUND pay.internal"');
    const log = service('shop')(every(1, 0, 104, 'info "item read" "n":#'), lookups);
    const request = { ...REQUEST, paths: ['.'], sinceMs: atSecond(from) };
    const { analysis } = await analyzeLogs(request, { baseFolder: temporaryFolder({ 'shop.log': log }) });
    expect(analysis.findings.map(({ pattern }) => pattern)).toEqual(patterns);
  });
});
