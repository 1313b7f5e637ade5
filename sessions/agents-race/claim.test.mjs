import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startSystem } from 'distributed-systems-debugging';
import { call } from './http.mjs';

test('a task is done once, even if its claim is late', async () => {
  await using system = await startSystem(new URL('system.yaml', import.meta.url));
  await call('board', 'PUT /tasks/lint', { owner: null });
  const claim = system.inject({ action: 'hold', on: 'PUT /tasks/lint/owner' });
  const ada = call('ada', 'POST /wake', {});
  await claim.reached;
  await call('ben', 'POST /wake', {});
  await Promise.all([claim.release(), ada]);
  assert.deepEqual((await call('board', 'GET /tasks/lint')).doneBy, ['ben']);
});
