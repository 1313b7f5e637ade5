import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { changeMemory, withMemoryAt } from '#memory/connection';
import { person, teamWithMemory } from './team.ts';

/** Bob edits, and then pulls an edit of Alice's. */
async function crossed(ours: string[], theirs: string[]) {
  const { alice, bob, id } = await teamWithMemory();
  await bob.run('update', id, ...ours);
  await alice.run('update', id, ...theirs);
  await alice.exchange();
  bob.git('pull');
  return { bob, id, file: () => JSON.parse(bob.read(id)) };
}

describe('an edit before a pull', () => {
  it('keeps both texts, and says so once', async () => {
    const { bob, id } = await crossed(
      ['--content', 'Perhaps the quota'],
      ['--content', 'An expired certificate'],
    );
    expect((await bob.run('sync')).stdout).toContain('Conflict: somebody else also changed');
    expect(bob.read(id)).toMatch(/An expired certificate.*Perhaps the quota/s);
    expect(await bob.sync()).toEqual([]);
  });

  it('keeps both values of another field', async () => {
    const { bob, file } = await crossed(['--status', 'refuted'], ['--status', 'confirmed']);
    expect((await bob.json('sync')).changes).toMatchObject([{ conflicts: ['status'] }]);
    expect(file()).toMatchObject({
      status: 'confirmed',
      content: expect.arrayContaining(['Conflicting edit of status: refuted']),
    });
  });

  it('is settled by a later edit', async () => {
    const edit = (text: string): string[] => ['--content', text, '--title', text];
    const { bob, id, file } = await crossed(edit('Quota'), edit('Certificate'));
    await bob.run('update', id, ...edit('Both'));
    expect((await bob.run('sync')).stdout).not.toContain('Conflict');
    expect(file()).toMatchObject({ content: 'Both', title: 'Both' });
  });

  it('merges lists without a conflict', async () => {
    const { bob, file } = await crossed(['--tags', 'quota'], ['--tags', 'tls']);
    expect((await bob.run('sync')).stdout).not.toContain('Conflict');
    expect(file().tags).toEqual(['quota', 'tls']);
  });

  it.each([
    [['--system', 'etcd'], undefined],
    [['--importance', '0.2'], ['importance']],
  ])('that an earlier release stored is merged with %j', async (theirs, conflicts) => {
    const { bob } = await crossed(['--importance', '0.9'], theirs);
    await withMemoryAt({ path: bob.env.DSDEBUG_DB, isDefault: false }, () =>
      changeMemory(({ db }) => db.run(`UPDATE shared_files SET edits = '{"importance":0.9}'`)),
    );
    expect((await bob.json('sync')).changes[0].conflicts).toEqual(conflicts);
  });
});

it('a deletion that git reverted is not made again', async () => {
  const { alice, id } = await teamWithMemory();
  await alice.run('delete', id);
  await alice.sync();
  alice.commit();
  alice.git('revert', '--no-edit', 'HEAD');
  expect(await alice.sync()).toEqual([]);
  expect(await alice.titles()).toEqual(['Ledger stalls']);
});

it('a subfolder uses the files of its repository', async () => {
  const { alice } = await teamWithMemory();
  mkdirSync(join(alice.root, 'api'));
  const below = person(join(alice.root, 'api'), alice.env.DSDEBUG_DB);
  expect(await below.json('search')).toMatchObject({ total: 1, notice: expect.stringContaining('data') });
  await below.create('Cart is empty');
  await below.sync();
  expect([alice.files().length, below.files().length]).toEqual([2, 0]);
});

it('a conflicting title outlasts an edit of the content', async () => {
  const { bob, id } = await crossed(['--title', 'Quota'], ['--title', 'Certificate']);
  await bob.run('update', id, '--content', 'More is known');
  await bob.sync();
  expect(bob.read(id)).toContain('Conflicting edit of title: Quota');
});

it('a deletion and an edit are both reported', async () => {
  const { alice, bob, id } = await teamWithMemory();
  await alice.run('delete', id);
  await bob.run('update', id, '--system', 'etcd');
  await bob.exchange();
  await bob.run('update', id, '--content', 'Not synced');
  alice.git('pull');
  expect((await alice.run('sync')).stdout).toContain('Conflict');
  await alice.exchange();
  bob.git('pull');
  expect((await bob.run('sync')).stderr).toContain('which you have edited');
  await bob.sync(id);
  expect(bob.read(id)).toContain('Not synced');
});

describe('a refutation', () => {
  const CAUSE = ['--content', 'An expired certificate'];

  it.each([
    ['--outcome', 'wrong-lead'],
    ['--status', 'refuted'],
  ])('by %s is not applied to their new text until it is repeated', async (...refute) => {
    const { bob, id, file } = await crossed(refute, CAUSE);
    expect((await bob.json('sync')).changes[0].conflicts).toContain('status');
    expect(file().status).toBe('hypothesis');
    await bob.run('update', id, ...refute);
    expect((await bob.run('sync')).stdout).not.toContain('Conflict');
    expect(file().status).toBe('refuted');
  });

  it('of theirs is not applied to our new text', async () => {
    const { bob, file } = await crossed(CAUSE, ['--outcome', 'wrong-lead']);
    expect((await bob.json('sync')).changes[0].conflicts).toContain('content');
    expect(file()).toMatchObject({ title: 'Ledger stalls', status: 'refuted' });
    expect(file().content).toContain('Conflicting edit of content: An expired certificate');
  });

  it('is a conflict after git merged it with a new text', async () => {
    const { alice, bob, id } = await teamWithMemory();
    await alice.run('update', id, ...CAUSE);
    await bob.run('update', id, '--outcome', 'wrong-lead');
    await alice.exchange();
    await bob.exchange();
    expect((await bob.run('sync')).stderr).toContain('its text changed while somebody refuted it');
  });

  it.each([
    [
      ['--outcome', 'wrong-lead'],
      ['--tags', 'tls'],
    ],
    [
      ['--tags', 'tls'],
      ['--outcome', 'wrong-lead'],
    ],
  ])('merges %j with %j', async (ours, theirs) => {
    const { bob, file } = await crossed(ours, theirs);
    expect((await bob.run('sync')).stdout).not.toContain('Conflict');
    expect(file()).toMatchObject({ status: 'refuted', tags: ['tls'] });
  });

  it('of a text whose paths the file shortens is no conflict, nor is a later edit', async () => {
    const { alice } = await teamWithMemory();
    const id = await alice.create(`See ${join(alice.root, 'app.log')}`);
    await alice.sync();
    for (const edit of [['--outcome', 'wrong-lead'], CAUSE]) {
      await alice.run('update', id, ...edit);
      expect((await alice.json('sync')).changes).toEqual([
        expect.not.objectContaining({ conflicts: expect.anything() }),
      ]);
    }
  });
});
