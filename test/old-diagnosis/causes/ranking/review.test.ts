import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { every, log4j } from '../../../synthetic/write-log.ts';
import { answerFor, answerIn } from '../../changes/answer-for.ts';

const DEMO = fileURLToPath(new URL('../../../../sessions/etcd-leader-cut-off/logs', import.meta.url));
const work = (toS = 300) => every(1, 0, toS, 'INFO stored parcel #');
const alone = (...blocks: string[]) => answerFor({ 'store.log': log4j(work(), ...blocks) });
const FULL = every(2, 200.5, 230, 'ERROR write failed: No space left on device');
const SEVERE = ['high', 'critical'];

describe('an alarm', () => {
  it('is raised where errors show an effect', async () => {
    const [first] = (await alone(FULL)).findings;
    expect(first).toMatchObject({ pattern: 'disk-full', severity: 'critical' });
  });

  it.each([
    ['occurs throughout the run', every(5, 0.5, 300, 'ERROR write failed: No space left on device')],
    [
      'merely talks about a failure',
      every(2, 100.5, 130, 'INFO going to preempt a task due to lack of space'),
    ],
    ['leaves the work unharmed', '100.5 WARN write failed: No space left on device'],
  ])('is not raised by a line that %s', async (_, lines) => {
    const { findings } = await alone(lines);
    expect(findings.map(({ pattern }) => pattern)).toContain('disk-full');
    expect(findings.filter(({ severity }) => SEVERE.includes(severity))).toEqual([]);
  });

  it('is not raised against a node that reports the end of another process', async () => {
    const { findings } = await alone(
      every(10, 100.5, 150, 'INFO Container exited with a non-zero exit code 137'),
    );
    expect(findings.flatMap(({ culprits }) => culprits)).toEqual([]);
    expect(findings.filter(({ severity }) => SEVERE.includes(severity))).toEqual([]);
  });
});

describe('confidence', () => {
  it('stays under 0.8 on a single template of a single node', async () => {
    expect((await alone(FULL)).findings[0]?.confidence).toBeLessThan(0.8);
  });

  it('stays under 0.8, and names no cause, if an earlier error of its episode is unexplained', async () => {
    const both = (...more: string[]) =>
      answerFor({
        'store1.log': log4j(
          work(),
          FULL,
          '202 ERROR cannot rotate journal: No space left on device',
          ...more,
        ),
        'store2.log': log4j(work(299), FULL, '201 ERROR cannot rotate journal: No space left on device'),
      });
    const [plain, doubted] = [await both(), await both(every(1, 180.5, 199, 'ERROR the moon is wrong'))];
    expect(plain.verdict).toMatch(/root cause/i);
    expect(doubted.verdict).toMatch(/the moon is wrong/);
    expect(doubted.verdict).not.toMatch(/root cause/i);
    expect(doubted.findings[0]).toMatchObject({
      pattern: 'disk-full',
      title: expect.stringMatching(/^unconfirmed/),
    });
    expect(doubted.findings[0]?.confidence).toBeLessThan(0.8);
  });
});

describe('a new error that no pattern explains', () => {
  it('is a finding whose title quotes it, and no alarm', async () => {
    const { findings, verdict } = await alone(every(4, 100.5, 110, 'ERROR the moon is wrong'));
    expect(findings).toMatchObject([
      {
        pattern: 'program-error',
        severity: 'medium',
        title: 'new on store: the moon is wrong',
        evidence: [{ line: 102 }],
      },
    ]);
    expect(verdict).toMatch(
      /^From 10:01:40 store logged "the moon is wrong" \(3 times\)\. The episode ends at 10:01:48/,
    );
  });

  it.each([
    ['occurs throughout the run', every(4, 0.5, 300, 'ERROR the moon is wrong')],
    ['comes at start-up only', '0.5 ERROR the moon is wrong'],
    ['is a warning', '100.5 WARN the moon is wrong'],
  ])('is no finding, and no all-clear either, where it %s', async (_, lines) => {
    const { findings, verdict } = await alone(lines);
    expect(findings).toEqual([]);
    expect(verdict).toMatch(/^No incident stands out.*the moon is wrong/);
  });
});

describe('a crash', () => {
  it('has the reason that its log gives in its title and its advice', async () => {
    const text = `${log4j(work(100))}panic: ledger 7 has no owner\n\ngoroutine 1 [running]:\nmain.main()\n\t/app/main.go:12 +0x1d\n`;
    const [first] = (await answerFor({ 'store1.log': text, 'store2.log': log4j(work()) })).findings;
    expect(first).toMatchObject({
      pattern: 'node-crash',
      title: expect.stringContaining('ledger 7 has no owner'),
    });
    expect(first?.recommendations?.[0]).toContain('ledger 7 has no owner');
  });
});

describe('"No failure found"', () => {
  it('is the verdict if everything was read and nothing is new', async () => {
    expect((await alone('0.5 WARN running without a config file')).verdict).toMatch(/^No failure found/);
  });

  it('is not the verdict if any line is new', async () => {
    expect((await alone('100.5 INFO ledger is read-only now')).verdict).toMatch(
      /^No incident stands out.*read-only/,
    );
  });

  it('is not the verdict if a file is truncated', async () => {
    const compressed = gzipSync(log4j(work(3_000)));
    const { verdict } = await answerFor({ 'store.log.gz': compressed.subarray(0, compressed.length >> 1) });
    expect(verdict).toMatch(/^Partial result: 1 file was not read in full/);
    expect(verdict).not.toContain('No failure');
  });
});

describe('the demo', () => {
  it('names the partition also where only consensus is checked', async () => {
    const { verdict, findings } = await answerIn(DEMO, { check: ['consensus'] });
    expect(verdict).toMatch(/^Root cause, outside the requested areas or nodes:.*network-partition on etcd3/);
    expect(findings.map(({ category }) => category)).not.toContain('network-partition');
  });

  it('rules out what its lines contradict, unlike logs that leave it open', async () => {
    expect((await answerIn(DEMO)).ruled_out?.map(({ status }) => status)).toContain('ruled out');
    expect((await alone(FULL)).ruled_out).toContainEqual(
      expect.objectContaining({
        status: 'open',
        why: expect.stringMatching(/^not ruled out/),
        would_tell: expect.any(String),
      }),
    );
  });
});
