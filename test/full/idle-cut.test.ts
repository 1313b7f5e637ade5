// The search for a failure that needs a connection to drop while it is idle.
import { expect, it } from 'vitest';
import { freePort } from '#experiments/taps/loopback';
import { spawnCommand } from '../e2e/built-program.ts';
import { hasPython } from '../e2e/instrumented.ts';
import { FORGETFUL, sessionSystem } from '../e2e/session-system.ts';

it
  .runIf(process.platform === 'linux')
  .each([
    ['client.mjs', 'a tap'],
    ['client.mjs', 'its preload'],
    ...(hasPython ? [['client.py', 'its preload']] : []),
  ])(
  'finds the lost WATCH of %s through %s, with one cut',
  async (file, source) => {
    const cwd = sessionSystem(file, FORGETFUL[file], await freePort(), source === 'a tap');
    const options = ['--actions', 'cut', '--fails-with', 'an unguarded write', '--seed', '1', '--json'];
    const { status, stdout, stderr } = spawnCommand(
      ['provoke', '--system', 'system.yaml', '--port', '0', '--out', 'search', ...options],
      { cwd, timeout: 280_000 },
    );
    expect(status, stdout + stderr).toBe(1);
    const { failures, intolerant = [] } = JSON.parse(stdout);
    expect(intolerant).toEqual([]);
    expect(failures[0].faults).toMatchObject([{ action: 'cut', after: true, ms: expect.any(Number) }]);
    expect(failures[0].sequence.join('\n')).toMatch(/then its connection is cut.*client can connect again/s);
  },
  300_000,
);
