// Which files `memory export` replaces.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { team, teamWithMemory } from '../../memory/sharing/team.ts';

/** Alice's backup of one memory, and Bob with an empty database. */
async function backedUp() {
  const { alice, bob } = team();
  const id = await alice.create('Ledger stalls');
  const backup = join(alice.root, 'backup.jsonl');
  await alice.run('export', backup);
  return { alice, bob, id, backup, text: () => readFileSync(backup, 'utf8') };
}

it('keeps a shorter export with a memory that is not here, until it is imported', async () => {
  const { bob, backup, text } = await backedUp();
  const before = text();
  for (const content of ['One', 'Two']) await bob.create(content);
  expect(await bob.run('export', backup)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('1 memory that this database lacks'),
  });
  expect(text()).toBe(before);
  await bob.run('import', backup);
  expect((await bob.run('export', backup)).status).toBe(0);
});

it.each([false, true])('keeps an export with an edit made elsewhere (later edit here: %s)', async (edits) => {
  const { alice, bob, id, backup, text } = await backedUp();
  await bob.run('import', backup);
  await alice.run('update', id, '--content', 'An expired certificate');
  expect((await alice.run('export', backup)).status).toBe(0);
  if (edits) await bob.run('update', id, '--system', 'etcd');
  expect((await bob.run('export', backup)).status).toBe(2);
  await bob.run('import', backup);
  expect((await bob.run('export', backup)).status).toBe(0);
  expect(text()).toContain('An expired certificate');
});

it.each(['My notes\n', '{"id":"job-7"}\n'])('keeps the other file %j', async (content) => {
  const { alice, backup, text } = await backedUp();
  writeFileSync(backup, content);
  expect((await alice.run('export', backup)).stderr).toContain('not an exported memory');
  expect(text()).toBe(content);
});

it('drops a memory that was deleted here', async () => {
  const { alice, id, backup, text } = await backedUp();
  await alice.run('delete', id);
  expect((await alice.run('export', backup)).status).toBe(0);
  expect(text()).toBe('');
});

it('drops a memory that a sync erased', async () => {
  const { alice, bob, id } = await teamWithMemory();
  const backup = join(alice.root, '..', 'backup.jsonl');
  await alice.run('export', backup);
  await bob.run('delete', id);
  await bob.exchange();
  alice.git('pull');
  expect(await alice.sync()).toEqual(['erased']);
  expect((await alice.run('export', backup)).status).toBe(0);
});
