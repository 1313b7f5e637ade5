import { describe, expect, it } from 'vitest';
import { iso } from '../../../src/common/iso.ts';
import type { AnalyzeRequest } from '../../../src/diagnosis/arguments.ts';
import { eventsOfText } from '../../../src/logs/read-events.ts';
import { analyzeLogs } from '../../../src/old-diagnosis/analyze-logs.ts';
import type { Analysis } from '../../../src/old-diagnosis/answer/types.ts';
import { withinTime } from '../../../src/old-diagnosis/read/time-filters.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';
import { REQUEST } from '../../synthetic/diagnose-logs.ts';
import { atSecond, etcd, every, hashicorp, service, skewed } from '../../synthetic/write-log.ts';

/** A shop calls a store for half an hour. The store is down from second 900 to 940. */
function logs(lastLine: string): Record<string, string> {
  const work = (from: number, to: number): string => every(0.25, from, to, 'info "item read" "n":#');
  const start = (s: number): string => `${s} info "service starting"\n${s + 0.1} info "listening"`;
  return {
    'store-1.log': service('store-1')(start(0), work(1, 900), lastLine, start(940), work(941, 1_800)),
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
  lastLine = '',
  more: Partial<AnalyzeRequest> = {},
): Promise<Analysis> {
  const request = { ...REQUEST, paths: ['.'], sinceMs: atSecond(from), untilMs: atSecond(to), ...more };
  return (await analyzeLogs(request, { baseFolder: temporaryFolder(logs(lastLine)) })).analysis;
}

const SHUTDOWN = '900 info "received SIGTERM, shutting down"';

describe('since and until', () => {
  it('report an earlier fault from its start, with a warning', async () => {
    const { findings, warnings } = await between(910, 930);
    expect(findings[0]).toMatchObject({ pattern: 'node-crash', culprits: ['store-1'] });
    expect(Date.parse(findings[0]?.start ?? '')).toBeLessThanOrEqual(atSecond(901));
    expect(warnings).toContainEqual(
      expect.stringMatching(/^Evidence for F1 extends beyond the requested time/),
    );
  });

  it('limit the counts to the range', async () => {
    const { summary } = await between(910, 930);
    expect(summary).toMatchObject({ start: iso(atSecond(910)), end: iso(atSecond(930)), events: 102 });
  });

  it('do not take a graceful shutdown that began before them for a crash', async () => {
    expect((await between(910, 935, SHUTDOWN)).findings.map(({ pattern }) => pattern)).toEqual([
      'program-error',
    ]);
  });

  it('read no context if `aroundMs` is 0', async () => {
    expect((await between(960, 1_100, '', { aroundMs: 0 })).warnings).toBeUndefined();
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

  it('report errors that began earlier and continue into the range', async () => {
    const lookups = every(7, 60, 96, 'error "call failed" "err":"getaddrinfo ENOTFOUND pay.internal"');
    const log = service('shop')(every(1, 0, 104, 'info "item read" "n":#'), lookups);
    const request = { ...REQUEST, paths: ['.'], sinceMs: atSecond(88) };
    const { analysis } = await analyzeLogs(request, { baseFolder: temporaryFolder({ 'shop.log': log }) });
    expect(analysis.findings.map(({ pattern }) => pattern)).toEqual(['dns-failure']);
  });
});

const ELECTIONS = [10, 170, 400];

/** Three members log the same elections. `third` edits the lines of the last, whose disk is slow from second 300. */
async function analyze(
  third: (lines: string) => string,
  elections = ELECTIONS,
  range = {},
): Promise<Analysis> {
  const lines = [
    every(1, 0.25, 480, 'info "applied request" "index":#'),
    ...elections.map((second, i) => `${second}.125 info "a1 became follower at term ${i + 2}"`),
  ].join('\n');
  const slow = every(4, 300.5, 320, 'warn "slow fdatasync" "took":"2.5s"');
  const baseFolder = temporaryFolder({
    'etcd1.log': etcd(lines),
    'etcd2.log': etcd(lines.replaceAll('applied request', 'applied entry')),
    'etcd3.log': etcd(third(`${lines}\n${slow}`)),
  });
  return (await analyzeLogs({ ...REQUEST, paths: ['.'], ...range }, { baseFolder })).analysis;
}

const clockWarnings = ({ warnings = [] }: Analysis): string[] =>
  warnings.filter((text) => text.includes('its clock'));

describe('a constant clock offset', () => {
  it.each([
    [7, '7 s ahead of'],
    [-45, '45 s behind'],
    [0.8, '800 ms ahead of'],
  ])('of %d s is corrected and reported', async (offS, offset) => {
    const analysis = await analyze((lines) => skewed(offS, lines));
    expect(analysis.findings.map(({ role, pattern, culprits }) => `${role} ${pattern} ${culprits}`)).toEqual([
      'root-cause slow-disk etcd3',
      'background clock-skew etcd3',
    ]);
    expect(analysis.findings[0]?.evidence[0]).toMatchObject({
      time: iso(atSecond(300.5)),
      text: expect.stringContaining(iso(atSecond(300.5 + offS))),
    });
    expect(clockWarnings(analysis)).toEqual([
      expect.stringContaining(`etcd3: its clock is ${offset} the others'`),
    ]);
  });

  it('is found from events outside the requested time', async () => {
    const range = { sinceMs: atSecond(290), untilMs: atSecond(330) };
    const analysis = await analyze((lines) => skewed(7, lines), ELECTIONS, range);
    expect(analysis.findings[0]?.evidence[0]?.time).toBe(iso(atSecond(300.5)));
    expect(clockWarnings(analysis)).toHaveLength(1);
  });

  it('is not assumed for a network delay', async () =>
    expect(clockWarnings(await analyze((lines) => skewed(0.2, lines)))).toEqual([]));

  it('is not assumed from a single event', async () =>
    expect(clockWarnings(await analyze((lines) => skewed(7, lines), [10]))).toEqual([]));

  it('is not assumed if the clock was stepped back later', async () => {
    const analysis = await analyze((lines) =>
      lines.replace(/^[\d.]+(?= )/gm, (second) => (Number(second) < 420 ? `${second}~45` : second)),
    );
    expect(clockWarnings(analysis)).toEqual([]);
    expect(analysis.findings).toContainEqual(
      expect.objectContaining({ pattern: 'clock-skew', role: 'root-cause' }),
    );
  });

  it('is not assumed if one event is on time', async () => {
    const analysis = await analyze((lines) => lines.replace(/^(170|400)\.125 /gm, '$1.125~7 '));
    expect(clockWarnings(analysis)).toEqual([]);
  });

  it('is not assumed if the delays differ', async () => {
    const analysis = await analyze((lines) =>
      lines.replace(/^(\d+)\.125 /gm, (_, second) => `${Math.round(Number(second) * 1.1)}.125 `),
    );
    expect(clockWarnings(analysis)).toEqual([]);
  });
});

const BANNER = '==> Starting Consul agent...\n';
const LOG = BANNER + hashicorp('10 [INFO]  agent: one', '20 [INFO]  agent: two', '30 [INFO]  agent: three');

function linesKept(text: string, sinceS: number, untilS: number): number[] {
  const lines: number[] = [];
  const { add, end } = withinTime(atSecond(sinceS), atSecond(untilS), ({ line }) => lines.push(line));
  for (const event of eventsOfText(text).events) add(event);
  end();
  return lines;
}

it('drops a banner if the records after it are out of range', () => {
  expect(linesKept(LOG, 15, 40)).toEqual([3, 4]);
});

it('keeps a banner in place if the records after it are in range', () => {
  expect(linesKept(LOG, 5, 25)).toEqual([1, 2, 3]);
});

it.each([3, 300])('keeps all %i lines of a log without times', (count) => {
  expect(linesKept('worker is ready\n'.repeat(count), 15, 40)).toHaveLength(count);
});
