import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../../../src/old-diagnosis/analyze-logs.ts';
import type { Analysis } from '../../../../src/old-diagnosis/answer/types.ts';
import { type Logs, REQUEST } from '../../../synthetic/diagnose-logs.ts';
import { every, service } from '../../../synthetic/write-log.ts';

const root = mkdtempSync(join(tmpdir(), 'dsdebug-tailed-'));
afterAll(() => rmSync(root, { recursive: true }));

async function analyze(logs: Logs): Promise<Analysis> {
  const folder = mkdtempSync(join(root, 'logs-'));
  for (const [name, text] of Object.entries(logs)) writeFileSync(join(folder, name), `${text.trimEnd()}\n`);
  return (await analyzeLogs({ ...REQUEST, paths: [folder] }, { baseFolder: root })).analysis;
}

const tail = (text: string, lines: number): string => text.trimEnd().split('\n').slice(-lines).join('\n');
const work = (from: number, to: number, step = 1): string =>
  every(step, from, to, 'info "profile kept" "n":#');
const truncationWarning = ({ warnings }: Analysis): string | undefined =>
  warnings?.find((text) => text.includes('suggests tail'));

describe('logs truncated to their last lines', () => {
  const [busy, quiet] = [service('d1')(work(0, 200, 0.5)), service('d2')(work(0, 200))];

  it('are reported, with the time from which all are complete', async () => {
    const analysis = await analyze({ 'd1.log': tail(busy, 50), 'd2.log': tail(quiet, 50) });
    expect(truncationWarning(analysis)).toMatch(
      /^d1 and d2: exactly 50 lines, .* Lines before \S+:02:5\d\S* may be missing/,
    );
  });
  it('are reported if they share a file', async () => {
    const lines = [tail(busy, 50), tail(quiet, 50)].flatMap((text, i) =>
      text.split('\n').map((line) => `d${i + 1}  | ${line}`),
    );
    expect(truncationWarning(await analyze({ 'compose.log': lines.join('\n') }))).toContain(
      'exactly 50 lines',
    );
  });
  it('are not assumed for a length that is not round', async () => {
    expect(
      truncationWarning(await analyze({ 'd1.log': tail(busy, 53), 'd2.log': tail(quiet, 53) })),
    ).toBeUndefined();
  });
  it('are not assumed for a round number of exports', async () => {
    const exportOf = (n: number) => {
      const logRecords = [0, 1].map((i) => ({
        timeUnixNano: `${1_790_000_000 + 2 * n + i}000000000`,
        body: { stringValue: 'profile kept' },
      }));
      return JSON.stringify({ resourceLogs: [{ scopeLogs: [{ logRecords }] }] });
    };
    const exports = Array.from({ length: 1_000 }, (_, n) => exportOf(n)).join('\n');
    expect(truncationWarning(await analyze({ 'logs.jsonl': exports }))).toBeUndefined();
  });
  it('are not assumed next to a longer log', async () => {
    expect(
      truncationWarning(await analyze({ 'd1.log': tail(busy, 100), 'd2.log': tail(quiet, 137) })),
    ).toBeUndefined();
  });
  it('are not assumed if they begin with a startup', async () => {
    const whole = service('d1')(`0 info "server starting"\n${work(1, 200)}`)
      .split('\n')
      .slice(0, 100);
    expect(truncationWarning(await analyze({ 'd1.log': whole.join('\n') }))).toBeUndefined();
  });
});

describe('a node that was unreachable before its log begins', () => {
  const caller = (name: string): string =>
    service(name)(
      `${work(0, 30, 2)}\n${every(2, 31, 49, 'warn "peer d1 is unreachable"')}\n${work(51, 90, 4)}`,
    );
  const first = async (lines: number) => {
    const own = service('d1')(
      `50 warn "session closed" "err":"read ECONNRESET"\n${work(50.1, 90, 0.25)}`,
    ).split('\n');
    const logs = { 'd1.log': own.slice(0, lines).join('\n'), 'd2.log': caller('d2'), 'd3.log': caller('d3') };
    return (await analyze(logs)).findings[0];
  };

  it.each([100, 103])('is blamed, but raises no alarm, if its log has %i lines', async (lines) => {
    expect(await first(lines)).toMatchObject({ culprits: ['d1'], severity: 'medium' });
  });
});
