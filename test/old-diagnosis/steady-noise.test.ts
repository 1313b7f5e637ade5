import { describe, expect, it } from 'vitest';
import { diagnoseLogs } from '../synthetic/diagnose-logs.ts';
import { every, log4j } from '../synthetic/write-log.ts';
import { analyzeFiles } from './analyze-files.ts';

const WORK = every(2, 0, 400, 'INFO handled a request');
const REJECTIONS = every(5, 1, 400, 'ERROR authentication failed for user report');
const BURST = every(0.2, 250, 260, 'ERROR ledger entry has no currency');

/** Thirty different errors, each logged once, from the start of the logs to their end. */
function rareErrors(): string {
  const things = ['thumbnail', 'invoice', 'avatar', 'receipt', 'banner', 'coupon'];
  const faults = [
    'is odd',
    'lacks a title',
    'has two owners now',
    'came with no usable size',
    'looks like it was never drawn',
  ];
  return every(12.5, 20, 395, (n) => `ERROR ${things[n % 6]} ${faults[n % 5]}`);
}

describe('steady noise', () => {
  it('still fits its pattern', () => {
    const [first] = diagnoseLogs({
      'api-1.log': log4j(WORK, REJECTIONS),
      'api-2.log': log4j(WORK, REJECTIONS),
    });
    expect(first).toMatchObject({ pattern: 'tls-auth-failure', role: 'root-cause' });
  });

  it('is background to a burst of a new error', async () => {
    const logs = { 'api-1.log': log4j(WORK, REJECTIONS), 'api-2.log': log4j(WORK, REJECTIONS, BURST) };
    expect((await analyzeFiles(logs)).findings).toMatchObject([
      { pattern: 'program-error', culprits: ['api-2'] },
      { pattern: 'tls-auth-failure', role: 'background' },
    ]);
  });

  it.each([
    ['accounts for a burst soon after its start', 1_250, []],
    ['does not account for a burst half an hour later', 3_000, [['api-2']]],
  ])('of a long fault %s', async (_, second, unexplained) => {
    const work = every(2, 0, 4_000, 'INFO handled a request');
    const fault = every(5, 1_200, 4_000, 'ERROR authentication failed for user report');
    const burst = every(0.2, second, second + 10, 'ERROR ledger entry has no currency');
    const analysis = await analyzeFiles({
      'api-1.log': log4j(work, fault),
      'api-2.log': log4j(work, fault, burst),
    });
    expect(
      analysis.findings.filter(({ pattern }) => pattern === 'program-error').map(({ culprits }) => culprits),
    ).toEqual(unexplained);
  });

  it('of rare errors does not bury a burst', async () => {
    const analysis = await analyzeFiles({
      'api-1.log': log4j(WORK, rareErrors()),
      'api-2.log': log4j(WORK, BURST),
    });
    expect(analysis.changes[0]?.row.text).toContain('no currency');
    expect(analysis.episodes.map(({ row }) => row.nodes)).toEqual([['api-2']]);
  });

  it('of rare errors is still listed without a burst', async () => {
    const analysis = await analyzeFiles({ 'api-1.log': log4j(WORK, rareErrors()) });
    expect(analysis.changes.length).toBeGreaterThanOrEqual(20);
  });
});
