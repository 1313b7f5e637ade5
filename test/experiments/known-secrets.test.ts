import { execFileSync } from 'node:child_process';
import { expect, it, onTestFinished, vi } from 'vitest';
import { shellQuote } from '#common/safety/command-line';
import { withoutKnownSecrets } from '#experiments/answers/known-secrets';
import { runSecrets } from '#experiments/events/run-secrets';

it.skipIf(process.platform === 'win32')('masks an answer, and keeps its command working', () => {
  const secret = 'Invented-Otter-41';
  vi.stubEnv('API_TOKEN', secret);
  onTestFinished(() => void vi.unstubAllEnvs());
  runSecrets().learn(secret, 'named');
  const words = ['echo', secret, `it's ${secret}!`];
  const { failure, command } = withoutKnownSecrets({
    failure: `got ${secret}`,
    command: words.map(shellQuote).join(' '),
  });
  expect([failure, command.includes(secret)]).toEqual(['got [REDACTED]', false]);
  expect(execFileSync('sh', ['-c', command], { encoding: 'utf8' })).toBe(`${words.slice(1).join(' ')}\n`);
});
