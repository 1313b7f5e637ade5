import { describe, expect, it } from 'vitest';
import { buildModel } from '../../../src/diagnosis/build-model.ts';
import type { Observation } from '../../../src/diagnosis/case.ts';
import { untilMended } from '../../../src/diagnosis/ends/until-mended.ts';
import type { Hypothesis } from '../../../src/diagnosis/hypothesis.ts';
import { diagnoseLogs } from '../diagnose-logs.ts';
import { caseWith, says, stream } from '../observe.ts';
import { guess } from '../ranking/guess.ts';
import { atSecond, every, rabbitmq } from '../write-log.ts';

const [a, b, c] = [stream('n1'), stream('n2'), stream('n3')];
const lasting = (pattern: string, more: Partial<Hypothesis> = {}) =>
  guess(pattern, [a], 80, 0, { endMs: undefined, ...more });
const endOf = (fault: Hypothesis, said: Observation[], cause?: Hypothesis) =>
  untilMended(buildModel(caseWith([a, b, c], said)), fault, cause).endMs;

describe('an alarm that is raised once', () => {
  const RAISED = '40 info Free disk space is insufficient. Free bytes: 4096. Limit: 60000000';
  const firstOf = (later: string) =>
    diagnoseLogs({ 'mq1.log': rabbitmq(every(5, 0, 900, 'info queue # declared'), RAISED, later) })[0];

  it('stands until it is cleared, and that line is quoted', () => {
    const found = firstOf('640.5 info Free disk space is sufficient. Free bytes: 90000000. Limit: 60000000');
    expect(found?.end).toBe('2026-11-20T10:10:40.500Z');
    expect(found?.end_unconfirmed).toBeUndefined();
    expect(found?.evidence.find(({ note }) => note === 'recovery')?.text).toContain('is sufficient');
  });
  it('is not cleared with an alarm of another kind', () => {
    expect(firstOf('640.5 info vm_memory_high_watermark clear')?.end_unconfirmed).toBe(true);
  });
});

describe.each([
  ['network-partition', 'connection-timeout'],
  ['dns-failure', 'dns-failure'],
  ['tls-auth-failure', 'auth-failure'],
])('%s shortly before the logs end', (pattern, signal) => {
  const complaints = [80, 95, 108].map((second) => says(second, a, signal, [b]));
  const endWith = (...more: Observation[]) => endOf(lasting(pattern), [...complaints, ...more]);

  it('is over where the two work together again', () => {
    expect(endWith(says(112, b, 'replication-resumed', [a]))).toBe(atSecond(112));
  });
  it('is over though a try from before fails a moment later', () => {
    expect(endWith(says(106, a, 'peer-reachable', [b]))).toBe(atSecond(106));
  });
  it('lasts where one of them reaches a third', () => {
    expect(endWith(says(112, a, 'peer-reachable', [c]))).toBeUndefined();
  });
  it('lasts where the complaints go on', () => {
    expect(endWith(says(115, a, 'peer-reachable', [b]), says(117, a, signal, [b]))).toBeUndefined();
  });
});

describe('replication that broke off', () => {
  const broken = [b, c].map((replica) => says(80, replica, 'replication-broken', [a]));
  const promoted = says(85, b, 'role-primary');

  it('is over when each replica leads or follows another', () => {
    const said = [...broken, promoted, says(87, c, 'replication-resumed', [b])];
    expect(endOf(lasting('replication-lag'), said)).toBe(atSecond(87));
  });
  it('lasts while one does neither', () => {
    expect(endOf(lasting('replication-lag'), [...broken, promoted])).toBeUndefined();
  });
});

describe('a consequence that is told until shortly before the logs end', () => {
  const told = { lastToldMs: atSecond(112) };

  it('is over where it ceased with its cause', () => {
    expect(endOf(lasting('latency-spike', told), [], guess('node-crash', [b], 80, 111))).toBe(atSecond(112));
  });
  it('lasts where it outlived its cause', () => {
    expect(endOf(lasting('latency-spike', told), [], guess('node-crash', [b], 80, 95))).toBeUndefined();
  });
  it('lasts where it is damage', () => {
    expect(endOf(lasting('state-divergence', told), [], guess('node-crash', [b], 80, 111))).toBeUndefined();
  });
});
