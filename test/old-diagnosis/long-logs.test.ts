import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../src/old-diagnosis/analyze-logs.ts';
import { evidenceOf, type Logs, REQUEST } from '../synthetic/diagnose-logs.ts';
import { atSecond, every, service } from '../synthetic/write-log.ts';

// The logs are synthetic: three hours of a print shop, with a fault of half a minute in the third.

const END_S = 10_800;
const FAULT_S = 9_000;
const STEP_S = 0.25;
const top = mkdtempSync(join(tmpdir(), 'dsdebug-hours-'));
afterAll(() => rmSync(top, { recursive: true }));

async function analyze(logs: Logs, range = {}) {
  const folder = mkdtempSync(join(top, 'case-'));
  for (const [name, text] of Object.entries(logs))
    writeFileSync(join(folder, name), name.endsWith('.gz') ? gzipSync(text) : text);
  return (await analyzeLogs({ ...REQUEST, ...range, paths: [folder] }, { baseFolder: top })).analysis;
}

const isInFault = (n: number): boolean => n * STEP_S >= FAULT_S && n * STEP_S < FAULT_S + 30;
const secondsOff = (start: string | undefined): number =>
  Math.abs(Date.parse(start ?? '') - atSecond(FAULT_S)) / 1_000;

describe('durations', () => {
  const press = (isSlow: (n: number) => boolean): string =>
    service('press')(
      every(STEP_S, 0, END_S, (n) => `info "sheet printed" "durationMs":${isSlow(n) ? 900 : 30 + (n % 9)}`),
    );

  it.each(['press.log', 'press.log.gz'])('reports ten minutes of slowness in %s', async (name) => {
    const [first] = (
      await analyze({ [name]: press((n) => n * STEP_S >= FAULT_S && n * STEP_S < FAULT_S + 600) })
    ).findings;
    expect(first).toMatchObject({ pattern: 'latency-spike', culprits: ['press'] });
    expect(secondsOff(first?.start)).toBeLessThan(60);
  });

  it('reports half a minute of slowness in a requested time', async () => {
    const range = { sinceMs: atSecond(FAULT_S - 300), untilMs: atSecond(FAULT_S + 300) };
    const [first] = (await analyze({ 'press.log': press(isInFault) }, range)).findings;
    expect(first).toMatchObject({ pattern: 'latency-spike', culprits: ['press'] });
    expect(secondsOff(first?.start)).toBeLessThan(5);
  });

  it('stays quiet when single operations are slow now and then', async () => {
    expect((await analyze({ 'press.log': press((n) => n % 997 === 0) })).findings).toEqual([]);
  });
});

describe('messages', () => {
  const shop = (isLost: (n: number) => boolean): Logs => ({
    'desk.log': service('desk')(every(STEP_S, 0, END_S, 'info "job sent" "messageId":"m-#"')),
    'press.log': service('press')(
      every(STEP_S, 0.1, END_S, (n) =>
        isLost(n) ? 'debug "idle"' : `info "job handled" "messageId":"m-${n}"`,
      ),
    ),
  });

  it('counts lost messages exactly, and quotes them with their line numbers', async () => {
    const { findings, root } = await analyze(shop((n) => isInFault(n) && n % 4 !== 0));
    const [first] = findings;
    expect(first?.title).toMatch(/\bpress were lost .*\b90\b/);
    expect(first?.evidence.length).toBeGreaterThan(2);
    for (const { file, line, text } of first?.evidence ?? [])
      expect(readFileSync(join(root, file), 'utf8').split('\n')[line - 1]).toBe(text);
  });

  it('stays quiet when all arrive', async () => {
    expect((await analyze(shop(() => false))).findings).toEqual([]);
  });
});

describe('errors of one template', () => {
  const refused = (fromS: number, toS: number): string =>
    every(0.2, fromS, toS, 'error "connect ECONNREFUSED 10.0.0.7:5432"');
  const keptSince = (fromS: number, ...blocks: string[]): number =>
    evidenceOf({
      'desk.log': service('desk')('0 info "up"', ...blocks, `${END_S} info "idle"`),
    }).observations.filter(
      ({ signal, timeMs }) => signal === 'connection-refused' && timeMs >= atSecond(fromS),
    ).length;

  it('are all kept for a short outage hours after a long one', () => {
    expect(keptSince(FAULT_S, refused(100, 2_100), refused(FAULT_S, FAULT_S + 6))).toBe(30);
  });

  it('are sampled during a long outage', () => {
    expect(keptSince(2_100, refused(100, 2_106))).toBeLessThan(3);
  });
});
