import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { spawnCommand } from './built-program.ts';
import { RECORD } from './recording.ts';

export const has = (program: string, ...args: string[]) => spawnSync(program, args).status === 0;
export const hasPython = has('python3', '-c', 'import sys; sys.exit(sys.version_info < (3, 10))');

/** Records a command that must pass, with the preloads. */
export function recordIn(cwd: string, args: readonly string[], env = {}) {
  const { status, stdout, stderr } = spawnCommand([...RECORD, '--instrument', ...args], {
    cwd,
    env,
    timeout: 120_000,
  });
  expect(status, stdout + stderr).toBe(0);
  const log = join(cwd, 'run/wire.log');
  return { stdout, wire: existsSync(log) ? readFileSync(log, 'utf8') : '' };
}
