import { expect, it } from 'vitest';
import { diagnoseLogs } from './diagnose-logs.ts';
import { app } from './everyday-logs.ts';

it('does not take a backlog that is dropped for over because it is told only once', () => {
  const [first] = diagnoseLogs({
    'hub.log': app('hub', '50 warn "Outgoing messages are being dropped for client meter"'),
  });
  expect(first).toMatchObject({ pattern: 'message-loss', end_unconfirmed: true });
});
