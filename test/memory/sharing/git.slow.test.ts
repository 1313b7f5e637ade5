import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { startServer, textOf } from '../../app/start-server.ts';
import { team, teamWithMemory } from './team.ts';

describe('two branches', () => {
  it('merge when both add memories, and a second sync changes nothing', async () => {
    const { alice, bob } = team();
    await alice.create('Ledger stalls');
    await bob.create('Cart is empty');
    for (const who of [alice, bob, alice]) await who.exchange();
    for (const who of [alice, bob]) {
      expect(await who.titles()).toEqual(['Cart is empty', 'Ledger stalls']);
      expect(await who.sync()).toEqual([]);
      expect(who.git('status', '--porcelain')).toBe('');
    }
  });

  it('count the feedback of both, once', async () => {
    const { alice, bob, id } = await teamWithMemory();
    const before = alice.read(id);
    await alice.run('update', id, '--feedback', 'helped');
    await bob.run('update', id, '--feedback', 'helped');
    await bob.run('update', id, '--feedback', 'misled');
    for (const who of [alice, bob, alice, bob]) await who.exchange();
    for (const who of [alice, bob]) expect(await who.get(id)).toMatchObject({ helped: 2, misled: 1 });
    expect(bob.read(id)).toBe(before);
  });

  it('merge changes to different fields', async () => {
    const { alice, bob, id } = await teamWithMemory();
    await alice.run('update', id, '--title', 'Ledger stalls at midnight', '--importance', '0.9');
    await bob.run('update', id, '--tags', 'ledger', '--status', 'confirmed');
    for (const who of [alice, bob, alice]) await who.exchange();
    for (const who of [alice, bob])
      expect(await who.get(id)).toMatchObject({
        title: 'Ledger stalls at midnight',
        importance: 0.9,
        status: 'confirmed',
        tags: ['ledger'],
      });
  });

  it('keep an unsynced change through a pull', async () => {
    const { alice, bob, id } = await teamWithMemory();
    await bob.run('update', id, '--importance', '0.9', '--ruled-out', 'disk');
    await alice.run('update', id, '--system', 'etcd', '--ruled-out', 'clock');
    await alice.exchange();
    bob.git('pull');
    expect(await bob.sync()).toEqual(['updated']);
    expect(JSON.parse(bob.read(id))).toMatchObject({
      importance: 0.9,
      system: 'etcd',
      ruled_out: ['clock', 'disk'],
    });
    expect(await bob.sync()).toEqual([]);
  });
});

describe('a deleted memory', () => {
  it.each(['alice', 'bob'] as const)('stays deleted after %s deletes it', async (name) => {
    const people = await teamWithMemory();
    const { id } = people;
    const [deleter, other] = [people[name], people[name === 'bob' ? 'alice' : 'bob']];
    expect((await deleter.run('delete', id)).stdout).toContain('Run dsdebug memory sync');
    expect(await deleter.titles()).toEqual([]);
    await other.run('update', id, '--feedback', 'helped');
    await deleter.exchange();
    await other.exchange();
    expect(await other.titles()).toEqual([]);
    expect(await other.sync()).toEqual(['erased']);
    await deleter.exchange();
    for (const who of [deleter, other]) {
      expect(await who.sync()).toEqual([]);
      expect(await who.titles()).toEqual([]);
      expect(JSON.parse(who.read(id))).toEqual({ id, deleted: true });
    }
  });

  it('merges when both delete it and one adds a similar one', async () => {
    const { alice, bob, id } = await teamWithMemory();
    for (const who of [alice, bob]) await who.run('delete', id);
    await alice.create('Ledger stalls again');
    for (const who of [alice, bob]) await who.exchange();
    expect(await bob.titles()).toEqual(['Ledger stalls again']);
  });

  it('stays deleted after its file is removed in git, until its id is given', async () => {
    const { alice, bob, id } = await teamWithMemory();
    bob.git('rm', '-r', '.dsdebug');
    await bob.exchange();
    await alice.exchange();
    for (const who of [alice, bob]) {
      expect(await who.titles('ledger')).toEqual([]);
      expect(await who.sync()).toEqual([]);
    }
    alice.git('switch', '-c', 'next');
    expect(await alice.titles()).toEqual([]);
    expect((await alice.json('sync')).absent).toEqual([id]);
    expect(await alice.sync(id)).toEqual(['added']);
    expect(await alice.titles()).toEqual(['Ledger stalls']);
  });

  it('is not shared again from a restored backup', async () => {
    const { alice, at, id } = await teamWithMemory();
    const backup = join(alice.root, '..', 'backup.jsonl');
    await alice.run('export', backup);
    const restored = at('restored', 'alice/shop');
    await restored.run('import', backup);
    expect(await restored.get(id)).toMatchObject({ shared: true });
    alice.git('rm', '-r', '.dsdebug');
    const late = at('late', 'alice/shop');
    await late.run('import', backup);
    expect(await late.sync()).toEqual([]);
  });
});

describe('a checkout', () => {
  it("without the file keeps the author's memory, and hides those of others", async () => {
    const { alice, bob } = team();
    alice.git('switch', '-c', 'fix');
    const id = await alice.create('Ledger stalls');
    await alice.sync();
    alice.commit();
    alice.git('push', 'origin', 'fix');
    bob.git('fetch');
    for (const [who, onMain] of [
      [alice, ['Ledger stalls']],
      [bob, []],
    ] as const) {
      who.git('switch', 'fix');
      expect(await who.titles()).toEqual(['Ledger stalls']);
      who.git('switch', 'main');
      expect(await who.sync()).toEqual([]);
      expect(await who.titles()).toEqual(onMain);
      who.git('switch', 'fix');
      expect(await who.get(id)).toMatchObject({ shared: true });
      expect(await who.sync()).toEqual([]);
    }
  });

  it('keeps its own version and edits next to a worktree', async () => {
    const { alice, at, id } = await teamWithMemory();
    alice.git('worktree', 'add', '../second');
    const second = at('alice', 'alice/second');
    await alice.run('update', id, '--title', 'First');
    expect(await second.titles()).toEqual(['Ledger stalls']);
    expect(await second.sync()).toEqual([]);
    await second.create('From the worktree');
    expect(await alice.titles()).toEqual(['First', 'From the worktree']);
    expect((await alice.sync()).sort()).toEqual(['added', 'updated']);
  });
});

describe('an analysis', () => {
  const ERROR = 'ledger replica refused the posting batch';
  const log = (isFaulty: boolean): string =>
    Array.from({ length: 900 }, (_, n) => {
      const message =
        isFaulty && n > 600 && n % 2 === 0
          ? `ERROR ${ERROR} ${n}`
          : `INFO ${['served order', 'stored cart', 'sent receipt'][n % 3]} ${n}`;
      return `${new Date(Date.UTC(2026, 0, 1, 0, 0, n)).toISOString()} ${message}`;
    }).join('\n');

  async function analyst({ root, env }: { root: string; env: Record<string, string> }, isFaulty = true) {
    writeFileSync(join(root, 'app.log'), log(isFaulty));
    const server = await startServer(root, env);
    return { server, analyze: () => server.call('analyze_logs', { paths: ['app.log'] }) };
  }

  it.each([
    ['incident', true, { content: 'Cause: a sealed ledger. Fix: unseal it.', outcome: 'resolved' }],
    ['expected line', true, { content: 'Retried later.', expected: [ERROR] }],
    ['baseline', false, { content: 'A normal day.', baseline: true }],
  ])('uses a shared %s, but only in its repository', async (_, isFaulty, fields) => {
    const { alice, bob, at } = team();
    const author = await analyst(alice, isFaulty);
    const links = [{ to: (await author.analyze()).structuredContent?.analysis_id }];
    const id = String(
      (await author.server.call('memory_create', { ...fields, links })).structuredContent?.id,
    );
    await alice.exchange();
    expect(alice.read(id)).not.toContain(alice.root);
    bob.git('pull');
    expect(textOf(await (await analyst(bob)).analyze())).toMatch(new RegExp(`shared.*${id}|${id}.*shared`));
    for (const name of ['alice', 'bob'])
      expect(textOf(await (await analyst(at(name, 'other'))).analyze())).not.toContain(id);
  });
});

describe('a server', () => {
  it('finds what a pull brings while it runs, without a database', async () => {
    const { alice, bob } = team();
    const server = await startServer(bob.root, bob.env);
    const search = () => server.call('memory_search', { query: 'ledger' });
    expect((await search()).structuredContent).toMatchObject({ total: 0 });
    expect(existsSync(bob.env.DSDEBUG_DB)).toBe(false);
    const id = await alice.create('Ledger stalls', '--module', 'src/ledger.ts', '--outcome', 'unresolved');
    await alice.exchange();
    bob.git('pull');
    const marked = [{ id, shared: true }];
    expect(textOf(await search())).toContain('shared: true');
    for (const [tool, args, answer] of [
      ['memory_search', {}, { results: marked }],
      ['memory_get', { id }, { memories: marked }],
      ['memory_get', { module: 'ledger.ts' }, { sessions: marked }],
      ['memory_stats', {}, { unresolved: marked }],
      ['memory_create', { content: 'Ledger stalls' }, { similar: marked }],
      ['memory_update', { id, feedback: 'helped' }, { shared: true }],
    ] as const)
      expect((await server.call(tool, args)).structuredContent).toMatchObject(answer);
    expect(bob.git('status', '--porcelain')).toBe('');
  });

  it('shows nothing of a repository that it was not given', async () => {
    const { bob, at, id } = await teamWithMemory();
    await bob.run('update', id, '--feedback', 'helped');
    const other = at('bob', 'bob/other');
    await other.create('Ledger of another project');
    const server = await startServer(other.root, other.env);
    for (const [tool, args] of [
      ['memory_search', { query: 'ledger stalls' }],
      ['memory_search', { query: 'ledger stalls', type: ['episodic'] }],
      ['memory_search', {}],
      ['memory_stats', {}],
    ] as const) {
      const answer = await server.call(tool, args);
      expect(answer.structuredContent).toMatchObject({ total: 1 });
      expect(JSON.stringify(answer)).not.toMatch(new RegExp(`${id}|helped`));
    }
    expect((await server.call('memory_get', { id })).isError).toBe(true);
    expect((await other.run('export', 'own.jsonl')).stderr).toContain('1 memory written');
  });
});
