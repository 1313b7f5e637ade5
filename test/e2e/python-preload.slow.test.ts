// The preload for Python, with this machine's `python3`. test/servers has other versions and real suites.
import { spawnSync } from 'node:child_process';
import { beforeEach, describe } from 'vitest';
import { testPreload } from './python-preload.ts';

const hasPython =
  spawnSync('python3', ['-c', 'import sys; sys.exit(sys.version_info < (3, 10))']).status === 0;
const SKIPPED = 'The tests of the preload for Python are skipped: they need python3, 3.10 or later, on PATH.';
if (!hasPython) process.stderr.write(`${SKIPPED}\n`);

describe.skipIf(process.platform === 'win32')('the preload for Python', () => {
  beforeEach(({ skip }) => skip(!hasPython, SKIPPED));
  testPreload(() => 'python3');
});
