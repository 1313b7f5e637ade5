import { expect, it } from 'vitest';
import { ask, at } from '../spans/agents/fixtures.ts';

it.each([62, 63, 64])('analyzes messages with an emoji after %i letters', async (letters) => {
  const msg = (i: number) => `${'x'.repeat(letters)}😀 took=${i}`;
  const lines = Array.from({ length: 40 }, (_, i) =>
    JSON.stringify({ time: at(i), level: 'error', msg: msg(i) }),
  );
  expect((await ask('analyze_logs', { 'a.log': lines.join('\n') })).text).toContain('😀 took=');
});
