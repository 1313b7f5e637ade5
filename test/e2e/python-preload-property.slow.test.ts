// Random Python programs must do the same without the preload, with it, and with holds.
// DSDEBUG_TEST_SEED and DSDEBUG_TEST_RUNS choose other programs, and more of them.
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { recordIn } from './python-preload.ts';

const PEER = join(import.meta.dirname, 'python-programs/steps_peer.py');
const RUNS = Number(process.env.DSDEBUG_TEST_RUNS ?? 3);
const canRun =
  process.platform !== 'win32' &&
  spawnSync('python3', ['-c', 'import sys; sys.exit(sys.version_info < (3, 10))']).status === 0;

const name = fc.constantFrom('a', 'b', 'a/c');
const step = fc.record({
  kind: fc.constantFrom(
    ...[
      'write',
      'append',
      'descriptor',
      'unbuffered',
      'signal',
      'read',
      'rename',
      'copy',
      'remove',
      'mkdir',
      'rmtree',
    ],
    ...['exists', 'sql', 'send', 'send in loop', 'converse'],
  ),
  name: fc.constantFrom('a', 'b'),
  other: name,
  size: fc.constantFrom(0, 10_000, 1_500_000),
  runner: fc.constantFrom('main', 'thread', 'loop'),
  folder: fc.constantFrom('.', 'x', 'y'),
});
const hold = fc.record({
  action: fc.constant('hold'),
  on: fc.constantFrom('open work', 'write work', 'work/', 'INSERT', 'step', 'echo', 'last words'),
  nth: fc.constantFrom(1, 1, 2, 3),
  reply: fc.constantFrom(false, false, true),
  ms: fc.constantFrom(10, 120),
});

it.skipIf(!canRun)(
  'leaves the same files and delivers the same bytes',
  { timeout: RUNS * 60_000 },
  async () => {
    let held = 0;
    const property = fc.property(
      fc.array(step, { minLength: 12, maxLength: 20 }),
      fc.constantFrom('return', '_exit', 'kill', 'fork'),
      fc.array(hold, { minLength: 8, maxLength: 12 }),
      (steps, ending, holds) => {
        const args = [PEER, JSON.stringify(steps), ending];
        const expected = JSON.parse(
          execFileSync('python3', args, { cwd: temporaryFolder(), encoding: 'utf8' }),
        );
        for (const faults of [[], holds]) {
          const { stdout, stderr } = recordIn(temporaryFolder(), ['python3', ...args], faults);
          expect(JSON.parse(stdout)).toEqual(expected);
          held += stderr.split(' fired, at ').length - 1;
        }
      },
    );
    await fc.assert(property, {
      seed: Number(process.env.DSDEBUG_TEST_SEED ?? 1),
      numRuns: RUNS,
      endOnFailure: true,
    });
    expect(held).toBeGreaterThan(RUNS);
  },
);
