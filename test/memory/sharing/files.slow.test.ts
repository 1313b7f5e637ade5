import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { startServer } from '../../app/start-server.ts';
import { sharedFile, team } from './team.ts';

const ID = 'mem-0123456789ab';
const GOOD = 'mem-00000000000a';

describe('sync', () => {
  it('shares the memories of this project and no others', async () => {
    const { alice, at } = team();
    const namesake = at('alice', 'client/shop');
    const guess = await alice.create('A guess', '--type', 'working');
    const ours = [
      await alice.create('Made here', '--link', guess),
      await namesake.create('Named', '--project', 'Shop'),
    ];
    const billing = await alice.create('Billing', '--project', 'billing');
    const foreign = await namesake.create('Made elsewhere');
    const dry = await alice.run('sync', '--dry-run');
    expect(dry.stdout).toMatch(
      /would make 2 changes, leaving 2 shared.*project "shop".*Kept private: 2 other memories/s,
    );
    expect(alice.files()).toEqual([]);
    await alice.sync();
    expect(alice.files()).toEqual(ours.map((id) => `${id}.json`).sort());
    expect(ours.map(alice.read).join()).not.toContain(guess);
    expect((await alice.json('sync', '--project', 'billing')).changes).toMatchObject([{ id: billing }]);
    expect((await alice.json('sync', foreign)).changes).toMatchObject([{ id: foreign }]);
    expect(await alice.run('sync', guess)).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('working memory'),
    });
    expect((await alice.run('sync', ID)).stderr).toContain('There is no memory');
    expect((await alice.run('sync', '--tags', 'x')).stderr).toContain("unknown option '--tags'");
    expect(alice.files()).toHaveLength(4);
  });

  it('writes lines of text, and no path of this machine', async () => {
    const { alice, at } = team();
    const id = await alice.create(
      `Seen in ${alice.root}/logs/a.log and /srv/My Logs/b.log.\nSee ${homedir()}/notes.txt; /var/lib/etcd was full.`,
      ...[
        '--title',
        'Full',
        '--evidence',
        `${alice.root}/logs/a.log:3:full`,
        '--evidence',
        '/srv/My Logs/b.log:4',
      ],
      ...['--module', `${alice.root}/ledger`],
    );
    await alice.sync();
    expect(JSON.parse(alice.read(id))).toMatchObject({
      content: ['Seen in logs/a.log and b.log.', 'See ~/notes.txt; /var/lib/etcd was full.'],
      evidence: [{ file: 'logs/a.log' }, { file: 'b.log' }],
      links: [{ to: './ledger' }],
    });
    expect((await at('carol', 'alice/shop').get(id)).content).toContain('b.log.\nSee');
  });

  it.each(['.dsdebug', '.dsdebug/memory'])('neither reads nor writes through a link at %s', async (name) => {
    const { alice, at } = team();
    const outside = at('carol', 'outside');
    outside.write(ID, sharedFile(ID));
    mkdirSync(join(alice.root, name, '..'), { recursive: true });
    symlinkSync(join(outside.root, name), join(alice.root, name));
    await alice.create('Mine');
    expect(await alice.titles()).toEqual(['Mine']);
    expect(await alice.run('sync')).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('leads out'),
    });
    expect(readdirSync(outside.folder)).toEqual([`${ID}.json`]);
  });
});

describe('a file from a repository', () => {
  it.each([
    ['merge conflict', '{\n<<<<<<< HEAD\n"a": 1\n=======\n>>>>>>> fix\n}'],
    ['not JSON', '{"id":'],
    [`with the id ${ID}`, sharedFile(GOOD)],
    ['field importance', sharedFile(ID, { importance: 7 })],
    [
      'field fingerprint.system',
      sharedFile(ID, { fingerprint: { incident: [], system: Array(41).fill('a') } }),
    ],
    ['field color is unknown', sharedFile(ID, { color: 'red' })],
    ['would fit too many lines', sharedFile(ID, { expected: ['error'] })],
    ['working memory', sharedFile(ID, { type: 'working' })],
    ['lists have more', sharedFile(ID, { ruled_out: Array(50_000).fill('a') })],
    ['larger than', ' '.repeat(5_000_000)],
    ['not a regular file', undefined],
  ])('is named in a warning and left alone: %s', async (reason, data) => {
    const { bob } = team();
    bob.write(GOOD, sharedFile(GOOD));
    if (data === undefined) {
      writeFileSync(join(bob.root, '..', 'outside.json'), JSON.stringify(sharedFile(ID)));
      symlinkSync(join(bob.root, '..', 'outside.json'), join(bob.folder, `${ID}.json`));
    } else bob.write(ID, data);
    const warnings = [expect.stringMatching(new RegExp(`${ID}.json is ignored: .*${reason}`))];
    expect(await bob.json('search')).toMatchObject({ total: 1, warnings });
    expect(await bob.json('sync')).toMatchObject({ changes: [], warnings });
  });

  it('is masked and cleaned before it is stored', async () => {
    const { bob } = team();
    const secret = 'password=hunter2hunter2';
    const fingerprint = { incident: [], system: [secret] };
    bob.write(
      ID,
      sharedFile(ID, { content: `\u001b[2J ${secret}`, expected: [`login with ${secret}`], fingerprint }),
    );
    await bob.run('update', ID, '--importance', '1');
    await bob.sync();
    expect(bob.read(ID).match(/REDACTED/g)).toHaveLength(3);
    expect(bob.read(ID)).not.toMatch(/hunter2|u001b/);
  });

  it.each([
    ['overwrite', (id: string) => sharedFile(id)],
    ['supersede', (id: string) => sharedFile(id, { superseded_by: GOOD })],
    ['delete', (id: string) => ({ id, deleted: true })],
  ])('cannot %s a private memory, or get it published', async (_, claim) => {
    const { bob } = team();
    const id = await bob.create('Mine');
    bob.write(id, claim(id));
    const warnings = [expect.stringContaining('a private memory has its id')];
    expect(await bob.json('sync')).toMatchObject({ changes: [], warnings });
    expect(await bob.json('search')).toMatchObject({ results: [{ title: 'Mine' }], warnings });
    expect(await bob.get(id)).not.toHaveProperty('shared');
  });

  it('cannot change or delete the memory of another repository', async () => {
    const { alice, at } = team();
    const id = await alice.create('Mine');
    await alice.sync();
    const other = at('alice', 'other');
    for (const claim of [sharedFile(id), { id, deleted: true }]) {
      other.write(id, claim);
      await other.sync();
      expect(other.read(id)).not.toContain('Mine');
      expect(await alice.titles()).toEqual(['Mine']);
      expect(await alice.sync()).toEqual([]);
    }
  });

  it('cannot trap an update in a cycle of successors', async () => {
    const { bob } = team();
    bob.write(ID, sharedFile(ID, { superseded_by: ID }));
    expect((await bob.run('update', await bob.create('Mine'), '--superseded-by', ID)).status).toBe(0);
  });

  it('is noticed among many when their folder changes', async () => {
    const { bob } = team();
    for (let n = 0; n < 1001; n += 1) {
      const id = `mem-f${n.toString(16).padStart(11, '0')}`;
      bob.write(id, sharedFile(id));
    }
    const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 3_600_000);
    onTestFinished(() => clock.mockRestore());
    const server = await startServer(bob.root, bob.env);
    const stats = async () => (await server.call('memory_stats', {})).structuredContent;
    expect(await stats()).toMatchObject({ total: 1001 });
    expect(await stats()).toMatchObject({ total: 1001 });
    bob.write(ID, sharedFile(ID));
    expect(await stats()).toMatchObject({ total: 1002 });
  });
});
