import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from '../diagnose-logs.ts';
import { member, rootsOf } from '../members.ts';
import { every, log4j } from '../write-log.ts';

describe('trouble of a client beside a fault that is told once', () => {
  const logs = (fromS: number, trouble = 'message dropped'): Logs => ({
    'store.log': member('50 ERROR write failed: No space left on device', '400 INFO compaction done'),
    'shop.log': log4j(
      '2 INFO connected to store:5672',
      every(2, 3, 400, 'INFO page served'),
      every(1, fromS, fromS + 40, `ERROR ${trouble}`),
    ),
  });

  it('is its consequence where it begins with it, and says how little ties them', () => {
    const [, second] = diagnoseLogs(logs(55));
    expect(second).toMatchObject({ pattern: 'message-loss', role: 'consequence' });
    expect(second?.summary).toContain('Only timing links it');
  });

  it.each([20, 200])('is a cause of its own where it begins at second %d', (fromS) => {
    expect(rootsOf(logs(fromS))).toContain('message-loss shop');
  });

  it('is a cause of its own where it is no reaction', () => {
    expect(rootsOf(logs(55, 'deadlock detected'))).toContain('distributed-deadlock shop');
  });
});
