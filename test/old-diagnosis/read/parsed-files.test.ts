import { afterEach, expect, it, vi } from 'vitest';
import { RecordLines } from '../../../src/logs/record-lines.ts';
import { analyzeLogs } from '../../../src/old-diagnosis/analyze-logs.ts';
import { ParsedFiles } from '../../../src/old-diagnosis/read/parsed-files.ts';
import { LogScan } from '../../../src/old-diagnosis/records/pass/log-scan.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';
import { REQUEST } from '../../synthetic/diagnose-logs.ts';
import { atSecond, etcd, every, service, skewed } from '../../synthetic/write-log.ts';

afterEach(() => vi.restoreAllMocks());

/** Far enough from both ends of a file for no probe to read it. */
const LINE = 1_500;

/** How often each file is parsed and scanned. */
async function analyze(logs: Record<string, string>, range = {}) {
  const [parse, scan] = [vi.spyOn(RecordLines.prototype, 'push'), vi.spyOn(LogScan.prototype, 'add')];
  const { analysis } = await analyzeLogs(
    { ...REQUEST, paths: ['.'], ...range },
    { baseFolder: temporaryFolder(logs) },
  );
  const files = Object.keys(logs).length;
  return {
    parses: parse.mock.calls.filter(([, line]) => line === LINE).length / files,
    scans: scan.mock.calls.filter(([, , { line }]) => line === LINE).length / files,
    analysis,
  };
}

const lines = (second: (i: number) => number, text = (_: number) => 'INFO item read'): string =>
  Array.from({ length: 3_000 }, (_, i) => `${new Date(atSecond(second(i))).toISOString()} ${text(i)}\n`).join(
    '',
  );
const UNORDERED = lines((i) => (i * 1_237) % 3_000);
const WORK = every(0.125, 1, 480, 'info "item read" "n":#');

it.each([
  ['a time range', lines(Number), { sinceMs: atSecond(1_400), untilMs: atSecond(1_600) }],
  ['unordered records', UNORDERED, {}],
  ['concatenated logs', lines((i) => i % 1_000), {}],
  [
    'co-located programs',
    lines(Number, (i) => (i % 60 ? 'web1 shop[40]: sold' : 'web1 CRON[7]: (root) CMD (run-parts)')),
    {},
  ],
])('parses and scans once for %s', async (_, log, range) =>
  expect(await analyze({ 'shop.log': log }, range)).toMatchObject({ parses: 1, scans: 1 }),
);

it('reads an unordered file again if there is no room for it', async () => {
  vi.spyOn(ParsedFiles.prototype, 'fits').mockReturnValue(false);
  expect(await analyze({ 'shop.log': UNORDERED })).toMatchObject({
    parses: 2,
    analysis: { summary: { events: 3_000 } },
  });
});

it('corrects a clock from the held records', async () => {
  const log = [
    WORK,
    ...[10, 170, 400].map((s, i) => `${s}.2 info "a1 became follower at term ${i + 2}"`),
  ].join('\n');
  const logs = {
    'etcd1.log': etcd(log),
    'etcd2.log': etcd(log.replaceAll('item', 'key')),
    'etcd3.log': etcd(skewed(7, log)),
  };
  expect(await analyze(logs)).toMatchObject({ parses: 1, scans: 2 });
});

it.each([true, false])('finds an exit error without reading again (records held: %s)', async (isHeld) => {
  vi.spyOn(ParsedFiles.prototype, 'fits').mockReturnValue(isHeld);
  const { parses, analysis } = await analyze({
    'store-1.log': service('store-1')(
      WORK,
      '480.2 error "ledger page has an odd owner"',
      '480.3 fatal "exiting"',
      '520 info "service starting"',
    ),
    'shop.log': service('shop')(
      WORK,
      every(1, 481, 520, 'error "call failed" "err":"connect ECONNREFUSED store-1:8080"'),
    ),
  });
  expect(parses).toBe(1);
  expect(JSON.stringify(analysis.findings.find(({ pattern }) => pattern === 'node-crash'))).toContain(
    'odd owner',
  );
});
