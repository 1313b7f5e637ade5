import { describe, expect, it } from 'vitest';
import { diagnoseFiles, logOf, timeAt } from './diagnose-files.ts';

const inFault = (second: number) => second >= 60 && second < 70;
const log = (line?: string, when = inFault) =>
  logOf(120, (second) => ['INFO request served', line !== undefined && when(second) && line]);
const findingsOf = async (files: Record<string, string>) => (await diagnoseFiles(files)).findings ?? [];

const NO_SPACE = 'ERROR write failed: No space left on device';

describe('a fault that a line states', () => {
  it.each([
    ['disk-full', NO_SPACE, 'INFO 40 GB of space left on device'],
    ['slow-disk', 'WARN slow fdatasync took=2.1s', 'INFO fdatasync took=2ms'],
    ['memory-exhaustion', 'ERROR java.lang.OutOfMemoryError: Java heap space', 'INFO heap space is 2 GB'],
    ['connection-exhaustion', 'ERROR accept: too many open files', 'INFO open files: 120'],
    ['clock-skew', 'WARN clock skew detected', 'INFO no clock skew detected'],
    ['tls-auth-failure', 'ERROR x509: certificate has expired', 'INFO certificate loaded'],
    ['dns-failure', 'ERROR getaddrinfo ENOTFOUND billing', 'INFO resolved billing'],
    ['distributed-deadlock', 'ERROR deadlock detected', 'INFO no deadlock detected'],
    ['process-pause', 'WARN Detected pause in JVM or host machine (eg GC)', 'INFO pause monitor started'],
    ['replication-lag', 'WARN replica lagging by 40s', 'INFO replica caught up'],
    ['consensus-timeout', 'WARN consensus timed out with 2 of 5 votes', 'INFO consensus timeout set to 5s'],
    ['concurrent-update-conflict', 'WARN version conflict on plan', 'INFO merged plan, conflicts: 0'],
    ['stale-read', 'WARN stale read of plan', 'INFO read of plan'],
    ['lost-update', 'ERROR lost update on plan', 'INFO last update on plan'],
    ['state-divergence', 'ERROR state divergence detected', 'INFO replicas agree'],
    ['message-loss', 'WARN message dropped', 'INFO messages dropped: 0'],
    ['message-duplication', 'WARN duplicate message received', 'INFO message received'],
    ['message-delay', 'WARN message delayed by 40s', 'INFO message delivered'],
    ['message-reordering', 'WARN message received out of order', 'INFO message received in order'],
    ['causal-order-violation', 'WARN causality violation in plan', 'INFO plan applied'],
    ['vote-manipulation', 'ERROR double vote detected in term 7', 'INFO vote counted in term 7'],
    ['hot-spot', 'WARN hot shard detected', 'INFO shard balanced'],
    ['throughput-collapse', 'ERROR server overloaded', 'INFO server loaded'],
    ['livelock', 'WARN livelock detected', 'INFO lock acquired'],
    ['cascading-failure', 'ERROR circuit breaker is open', 'INFO circuit breaker is closed'],
    ['program-error', "ERROR TypeError: Cannot read properties of undefined (reading 'id')", 'INFO read id'],
  ])('is named %s', async (pattern, line, nearMiss) => {
    expect((await findingsOf({ 'api.log': log(line) }))[0]).toMatchObject({
      pattern,
      confidence: 0.6,
      start: timeAt(60),
      end: timeAt(69),
      evidence_count: 10,
    });
    expect(await findingsOf({ 'api.log': log(nearMiss) })).toEqual([]);
  });

  it('is background if it is logged all the time', async () => {
    const findings = await findingsOf({
      'db.log': log('WARN slow fdatasync took=2.1s', (s) => s % 10 === 0),
    });
    expect(findings).toMatchObject([{ pattern: 'slow-disk', role: 'background', severity: 'low' }]);
  });

  it('is no finding if it occurs only during a logged start', async () => {
    const text = log('WARN getaddrinfo ENOTFOUND billing', (second) => second < 3);
    expect(await findingsOf({ 'api.log': text })).toMatchObject([{ pattern: 'dns-failure' }]);
    const start = '2026-11-03T08:00:00.000Z INFO server starting\n';
    expect(await findingsOf({ 'api.log': start + text })).toEqual([]);
  });

  it('is two findings if its lines are far apart', async () => {
    const text = logOf(3_600, (s) => ['INFO request served', (s === 900 || s === 2_700) && NO_SPACE]);
    expect((await findingsOf({ 'db.log': text })).map(({ start }) => start)).toEqual(
      [900, 2_700].map(timeAt),
    );
  });

  it('takes its advice from the reason that the line gives', async () => {
    const [finding] = await findingsOf({ 'db.log': log('ERROR write failed: Disk quota exceeded') });
    expect(finding?.title).toContain('db used up its disk quota');
    expect(finding?.recommendations?.[0]).toContain('quota of the user or volume of db');
  });
});

describe('the culprit of a stated fault', () => {
  it('is its writer, and is sure only if another log agrees', async () => {
    const alone = { 'db-1.log': log(NO_SPACE), 'api.log': log() };
    expect(await findingsOf(alone)).toMatchObject([{ culprits: ['db-1'], confidence: 0.6 }]);
    const reported = { ...alone, 'api.log': log('ERROR write to db-1 failed: No space left on device') };
    expect(await findingsOf(reported)).toMatchObject([{ culprits: ['db-1'], confidence: 0.9 }]);
  });

  it('is not a client that quotes its server', async () => {
    const [finding] = await findingsOf({
      'api.log': log('ERROR query failed: pq: sorry, too many clients already'),
    });
    expect(finding?.title).toContain('a peer of api');
    expect(finding?.culprits ?? []).toEqual([]);
  });

  it('is the server whose certificate has expired', async () => {
    const client = log('ERROR call to https://issuer:8443 failed: x509: certificate has expired');
    const [finding] = await findingsOf({ 'api.log': client, 'issuer.log': log() });
    expect(finding).toMatchObject({ pattern: 'tls-auth-failure', culprits: ['issuer'], confidence: 0.6 });
  });

  it('is the node whose clock differs from those of all others', async () => {
    const against = (peer: string) => `WARN clock skew detected against ${peer}`;
    const findings = await findingsOf({
      'db-1.log': log(against('db-3')),
      'db-2.log': log(against('db-3'), (second) => second > 61 && second < 68),
      'db-3.log': log(against('db-1')),
    });
    expect(findings).toMatchObject([{ pattern: 'clock-skew', culprits: ['db-3'], confidence: 0.9 }]);
  });
});
