// Ada is done before Ben looks, unless one of her steps is late.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

const agent = join(import.meta.dirname, 'agent.mjs');

test('a task is done once', async () => {
  using board = mkdtempDisposableSync(join(tmpdir(), 'board-'));
  const wake = (name) => promisify(execFile)(process.execPath, [agent, name, board.path]);
  await Promise.all([wake('ada'), sleep(150).then(() => wake('ben'))]);
  const times = readFileSync(join(board.path, 'lint.done'), 'utf8').trim().split('\n').length;
  assert.ok(times === 1, `task lint was done ${times} times`);
});
