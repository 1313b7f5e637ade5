import { expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { app, checkpoints, postgresStart } from './everyday-logs.ts';
import { atSecond, postgres } from './write-log.ts';

it('does not take a backlog that is dropped for over because it is told only once', () => {
  const [first] = diagnoseLogs({
    'hub.log': app('hub', '50 warn "Outgoing messages are being dropped for client meter"'),
  });
  expect(first).toMatchObject({ pattern: 'message-loss', end_unconfirmed: true });
});

const standby = (...blocks: string[]) =>
  diagnoseLogs({
    'db2.log': postgres(10)(postgresStart, checkpoints, '50 LOG:  recovery has paused', ...blocks),
  })[0];

it('does not take a replica that stopped applying for well again because it says no more', () => {
  expect(standby()).toMatchObject({ pattern: 'replication-lag', end_unconfirmed: true });
});

it('takes it for well again where it says that it follows', () => {
  const finding = standby('80 LOG:  started streaming WAL from primary at 0/3000000 on timeline 1');
  expect(finding?.end).toBe(new Date(atSecond(80)).toISOString());
  expect(finding).not.toHaveProperty('end_unconfirmed');
});
