import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseFault } from '#experiments/faults/check';
import { person, sharedFile, team } from './sharing/team.ts';
import { temporaryMemory } from './temporary-memory.ts';

const HOLD = '{action: hold, on: "SET job:1 ", ms: 250}';
const CUT = '{action: cut, on: "PUT /copies", nth: 2, reply: true}';
const KILL = '{action: kill, on: "PUT /keys", target: "primary"}';
const flags = (...faults: string[]): string[] => faults.flatMap((fault) => ['--fault', fault]);

function user(): ReturnType<typeof person> {
  const { folder, path } = temporaryMemory();
  return person(folder, path);
}

describe('the fault of a memory', () => {
  it('is shown as --fault takes it, and found by its words', async () => {
    const { create, get, run, titles } = user();
    const id = await create('A write is gone', ...flags(CUT, '{"action":"hold","ms":250,"on":"SET job:1 "}'));
    expect((await get(id)).fault).toEqual([CUT, HOLD]);
    expect((await run('get', id)).stdout).toContain(CUT);
    expect(await get(await create('No experiment'))).not.toHaveProperty('fault');
    expect(await titles('copies')).toEqual(['A write is gone']);
  });

  it('is replaced or removed by an update, and kept by any other', async () => {
    const { create, get, json, run } = user();
    const id = await create('A write is gone', ...flags(CUT, KILL));
    await json('update', id, '--importance', '0.9');
    expect((await get(id)).fault).toEqual([CUT, KILL]);
    expect((await json('update', id, ...flags(HOLD))).changed).toEqual(['fault']);
    expect((await get(id)).fault).toEqual([HOLD]);
    expect((await run('update', id, ...flags('{action: cut, on: "/(/"}'))).status).toBe(2);
    expect((await get(id)).fault).toEqual([HOLD]);
    await json('update', id, ...flags(''));
    expect(await get(id)).not.toHaveProperty('fault');
  });

  it.each([
    [['{action: hold, on: COMMIT}'], 'hold needs a duration'],
    [['{action: drop, on: COMMIT}'], 'action'],
    [['{action: cut, on: "/PUT (a/"}'], 'regular expression'],
    [[CUT, '{action: cut, on: "/a[b/"}'], 'regular expression'],
    [['hold the commit'], 'A fault is like'],
    [[`{action: cut, on: ${'word '.repeat(70)}}`], 'expected 1 to 300'],
    [Array.from({ length: 11 }, () => CUT), 'at most 10'],
  ])('is refused if it is invalid: %#', async (faults, message) => {
    const { run, titles } = user();
    const { status, stderr } = await run('create', '--content', 'Race', ...flags(...faults));
    expect(status).toBe(2);
    expect(stderr).toContain(message);
    expect(await titles()).toEqual([]);
  });

  it.each([
    ['POST /login?password=hunter2secret', 'POST /login?password=[REDACTED]'],
    ['{"password":"hunter2secret"}', '{"password":"[REDACTED]"}'],
    ['GET token:7', 'GET token:7'],
  ])('is stored masked, and is still a fault when shown: %s', async (on, masked) => {
    const { create, get, run, root } = user();
    const id = await create('Race', ...flags(JSON.stringify({ action: 'hold', on, ms: 250 })));
    expect(parseFault((await get(id)).fault[0], 'fault')).toEqual({ action: 'hold', on: masked, ms: 250 });
    await run('export', 'out.jsonl');
    expect(readFileSync(join(root, 'out.jsonl'), 'utf8')).not.toContain('hunter2secret');
  });

  it('has its until masked too', async () => {
    const { create, get } = user();
    const id = await create(
      'Race',
      ...flags('{action: hold, on: COMMIT, until: {on: "GET /?password=hunter2secret", nth: 2}}'),
    );
    expect((await get(id)).fault).toEqual([
      '{action: hold, on: "COMMIT", until: {on: "GET /?password=[REDACTED]", nth: 2}}',
    ]);
  });

  it('is kept by export and import', async () => {
    const { create, run, root } = user();
    const id = await create('A write is gone', ...flags(HOLD, KILL));
    await run('export', 'out.jsonl');
    const other = person(root, join(root, 'other.db'));
    await other.run('import', 'out.jsonl');
    expect((await other.get(id)).fault).toEqual([HOLD, KILL]);
  });

  it('is checked and masked in a shared file', async () => {
    const { write, get, json } = user();
    const [good, bad] = ['mem-0123456789ab', 'mem-0123456789ac'];
    write(good, sharedFile(good, { fault: [{ action: 'cut', on: 'password=hunter2secret' }] }));
    write(bad, sharedFile(bad, { fault: [{ action: 'hold', on: 'COMMIT' }] }));
    expect((await json('search')).warnings).toEqual([expect.stringContaining('fault.0.ms')]);
    expect((await get(good)).fault).toEqual(['{action: cut, on: "password=[REDACTED]"}']);
  });
});

describe('the fault of a shared memory', () => {
  async function shared(...faults: string[]): Promise<ReturnType<typeof team> & { id: string }> {
    const people = team();
    const id = await people.alice.create('A write is gone', ...flags(...faults));
    await people.alice.exchange();
    await people.bob.exchange();
    return { ...people, id };
  }

  it('reaches the others, and so does its change', async () => {
    const { alice, bob, id } = await shared(CUT, KILL);
    expect((await bob.get(id)).fault).toEqual([CUT, KILL]);
    await bob.run('update', id, ...flags(CUT));
    await bob.run('update', id, ...flags(HOLD));
    await bob.exchange();
    await alice.exchange();
    expect(await alice.get(id)).toMatchObject({ fault: [HOLD], content: 'A write is gone' });
  });

  it('keeps a text that looks like a path of the project', async () => {
    const { create, sync, read, root } = user();
    const fault = { action: 'cut', on: `POST ${root}/login` };
    const id = await create('Race', ...flags(JSON.stringify(fault)));
    await sync(id);
    expect(JSON.parse(read(id)).fault).toEqual([fault]);
  });

  it('conflicts with another instead of being mixed with it', async () => {
    const { alice, bob, id } = await shared(HOLD);
    await bob.run('update', id, ...flags(CUT));
    await alice.run('update', id, ...flags(KILL));
    await alice.exchange();
    bob.git('pull');
    expect((await bob.json('sync')).changes).toMatchObject([{ conflicts: ['fault'] }]);
    const { fault, content } = await bob.get(id);
    expect(fault).toEqual([KILL]);
    expect(content).toContain('Conflicting edit of fault: [{"action":"cut","on":"PUT /copies"');
  });
});
