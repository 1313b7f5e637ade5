import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import type { AnalyzeRequest } from '../../../src/diagnosis/arguments.ts';
import { analyzeLogs } from '../../../src/old-diagnosis/analyze-logs.ts';
import { temporaryFolder } from '../../input/files/temporary-folder.ts';
import { indexFolder } from '../../logs/indexing/compare-readings.ts';
import { REQUEST } from '../../synthetic/diagnose-logs.ts';
import { CRASH, FULL_DISK, PAUSE } from '../../synthetic/incidents.ts';
import { atSecond, etcd, every, log4j, service, skewed, syslog } from '../../synthetic/write-log.ts';

const start = (s: number): string => `${s} info "service starting"\n${s + 0.1} info "listening"`;
const work = (from: number, to: number): string =>
  every(
    0.5,
    from,
    to,
    (n) =>
      `info "item read from the catalog of the central warehouse" "itemId":"i-${n}","durationMs":${20 + (n % 9)}`,
  );
const refused = every(1, 301, 340, 'error "call failed" "err":"connect ECONNREFUSED store-1:8080"');

/** A shop calls a store, which is down from second 300 to 340. Each log has two blocks. */
const STORE = service('store-1')(start(0), work(1, 300), start(340), work(341, 500));
const SHOP = service('shop')(start(0), work(1, 500), refused);
const OUTAGE = { 'store-1.log': STORE, 'shop.log': SHOP };

const linesOf = (text: string): string[] => text.split(/(?<=\n)/);
const withShop = (edit: (lines: string[]) => string[]) => ({
  ...OUTAGE,
  'shop.log': edit(linesOf(SHOP)).join(''),
});

const elections = [
  every(1, 0.25, 480, 'info "applied request" "index":#'),
  ...[10, 170, 400].map((second, i) => `${second}.125 info "a1 became follower at term ${i + 2}"`),
].join('\n');

interface Case {
  logs: Record<string, string | Buffer>;
  request?: Partial<AnalyzeRequest>;
  /** Text in the answer that shows that the case is what it claims to be. */
  shows: string;
}

const CASES: Record<string, Case> = {
  'a crash': { logs: CRASH, shows: 'node-crash' },
  'a pause': { logs: PAUSE, shows: 'pause' },
  'a full disk': { logs: FULL_DISK, shows: 'disk-full' },
  'an outage': { logs: OUTAGE, shows: 'node-crash' },
  'a compressed log': { logs: { 'shop.log': SHOP, 'store-1.log.gz': gzipSync(STORE) }, shows: 'node-crash' },
  'concatenated logs': {
    logs: { 'all.log': [0, 1, 2].map((i) => log4j(every(0.5, i, 500, 'INFO handled request #'))).join('') },
    shows: 'separate files',
  },
  'doubled records': {
    logs: withShop((lines) => lines.flatMap((line) => [line, line])),
    shows: 'appear twice',
  },
  'a reversed log': { logs: withShop((lines) => lines.toReversed()), shows: 'node-crash' },
  'an unordered log': {
    logs: withShop((lines) => lines.map((_, i) => lines[(i * 7_919) % lines.length] ?? '')),
    shows: 'order',
  },
  'rotated files that overlap': {
    logs: {
      ...withShop((lines) => lines.slice(600)),
      'shop.log.1': linesOf(SHOP).slice(0, 630).join(''),
    },
    shows: 'overlaps the previous file',
  },
  'co-located programs': {
    logs: {
      syslog: syslog('web1')(
        every(0.25, 0, 300, 'shop[40]: sold order # to a customer'),
        every(0.25, 400, 700, 'shop[51]: sold order # to a customer'),
        every(20, 0, 700, 'CRON[#]: (root) CMD (run-parts)'),
        '300.1 kernel: Out of memory: Killed process 40 (shop) total-vm:900000kB',
      ),
    },
    shows: 'Out of memory',
  },
  'a wrong clock': {
    logs: {
      'etcd1.log': etcd(elections),
      'etcd2.log': etcd(elections.replaceAll('applied request', 'applied entry')),
      'etcd3.log': etcd(
        skewed(7, `${elections}\n${every(4, 300.5, 320, 'warn "slow fdatasync" "took":"2.5s"')}`),
      ),
    },
    shows: 'its clock is 7 s ahead',
  },
  'a time range': {
    logs: OUTAGE,
    request: { sinceMs: atSecond(310), untilMs: atSecond(330), aroundMs: 30_000 },
    shows: 'beyond the requested time',
  },
  'a time range after the fault': {
    logs: OUTAGE,
    request: { sinceMs: atSecond(400) },
    shows: '"events": 400',
  },
  'errors before an exit': {
    logs: {
      'broker.log': log4j(
        every(10, 0, 60, 'INFO Registered kafka:type=kafka.Log4jController MBean'),
        every(10, 1, 60, 'ERROR Fatal error during KafkaServer startup. Prepare to shutdown'),
      ).replaceAll(
        'shutdown\n',
        'shutdown\njava.lang.RuntimeException: No\nCaused by: java.io.IOException: No epoch\n',
      ),
    },
    shows: 'error before exit',
  },
  'a slow spell': {
    logs: {
      'press.log': service('press')(
        every(
          0.25,
          0,
          900,
          (n) => `info "printed" "durationMs":${n > 2_400 && n < 2_600 ? 900 : 30 + (n % 9)}`,
        ),
      ),
    },
    shows: 'latency-spike',
  },
};

describe('an analysis is the same with and without an index', () => {
  it.each(Object.entries(CASES))('for %s', async (_, { logs, request, shows }) => {
    const baseFolder = temporaryFolder(logs);
    const given = { ...REQUEST, paths: ['.'], ...request };
    const analyze = async (minIndexedBytes: number) =>
      JSON.stringify((await analyzeLogs(given, { baseFolder, minIndexedBytes })).analysis, null, 1).replace(
        /an-[0-9a-f]{8}/g,
        'id',
      );
    const expected = await analyze(Number.POSITIVE_INFINITY);
    expect(expected).toContain(shows);
    expect(await analyze(1)).toBe(expected);
    expect([...(await indexFolder(baseFolder)).byName.keys()].sort()).toEqual(Object.keys(logs).sort());
  });
});
