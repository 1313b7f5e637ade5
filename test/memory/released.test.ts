import { chmodSync, copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { readMemory } from '#memory/connection';
import { MIGRATIONS, SCHEMA_VERSION, schemaVersion } from '#memory/store/migrations/index';
import { findByTemplates, findWithNormal } from '#memory/store/recall-index';
import { person, sharedFile } from './sharing/team.ts';
import { connect } from './store/connect.ts';
import { temporaryMemory } from './temporary-memory.ts';

/** Files that earlier releases wrote. */
const released = (name: string): string => fileURLToPath(new URL(`released/${name}`, import.meta.url));

const linesOf = (path: string): object[] =>
  readFileSync(path, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

function user(database?: string, name?: string) {
  const { folder, path } = temporaryMemory(name);
  if (database !== undefined) copyFileSync(released(database), path);
  const who = person(folder, path);
  const exported = async (): Promise<object[]> => {
    expect((await who.run('export', 'out.jsonl')).status).toBe(0);
    return linesOf(join(folder, 'out.jsonl'));
  };
  return { ...who, path, exported };
}

const FOUND = 'etcd3 cut off by a firewall change';
/** An export of format 2, with the empty lists of the fields that it lacks. */
const RELEASED_LINES = linesOf(released('memory-v2.export.jsonl')).map((line) => ({
  ...line,
  expected: [],
  fault: [],
}));

describe('a database of format 1', () => {
  it('is migrated with all that it holds', async () => {
    const { titles, exported, create } = user('memory-v1.db');
    expect(await titles('firewall')).toContain(FOUND);
    expect((await readMemory(({ db }) => schemaVersion(db)))?.value).toBe(SCHEMA_VERSION);
    expect(await exported()).toEqual(RELEASED_LINES);
    await create('New');
    expect(await exported()).toHaveLength(RELEASED_LINES.length + 1);
  });

  it('is exported without a change', async () => {
    const { exported, path } = user('memory-v1.db');
    expect(await exported()).toEqual(RELEASED_LINES);
    expect(readFileSync(path).equals(readFileSync(released('memory-v1.db')))).toBe(true);
  });

  it('is read without a change if it is read-only', async () => {
    // Root may write any file, but not one that was set aside.
    const who = user('memory-v1.db', process.getuid?.() === 0 ? 'memory.db.corrupt-1' : undefined);
    chmodSync(who.path, 0o400);
    expect(await who.titles('firewall')).toContain(FOUND);
    expect(await who.json('stats')).toMatchObject({ total: RELEASED_LINES.length });
    expect(await who.get('mem-9d19ff997ba2')).toMatchObject({ title: FOUND });
    const recalled = await readMemory(({ db }) => [
      findByTemplates(db, ['a b'], undefined, 0, 5),
      findWithNormal(db, 0, 5),
    ]);
    expect(recalled?.value).toEqual([[], []]);
    expect(await who.exported()).toEqual(RELEASED_LINES);
    who.write('mem-0123456789ab', sharedFile('mem-0123456789ab'));
    expect((await who.json('search')).warnings).toEqual([expect.stringContaining('left out')]);
    expect((await who.run('sync')).stderr).toContain('can only be read');
    expect(readFileSync(who.path).equals(readFileSync(released('memory-v1.db')))).toBe(true);
  });
});

describe('a database of format 2', () => {
  const id = 'mem-9d19ff997ba2';

  function userOfFormat2(name?: string): ReturnType<typeof user> {
    const who = user('memory-v1.db', name);
    const db = connect(who.path);
    db.exec(MIGRATIONS[1]?.sql ?? '');
    db.pragma('user_version = 2');
    db.close();
    return who;
  }

  it('is migrated with all that it holds, and then takes a fault', async () => {
    const { titles, exported, run, get } = userOfFormat2();
    expect(await titles('firewall')).toContain(FOUND);
    expect((await readMemory(({ db }) => schemaVersion(db)))?.value).toBe(SCHEMA_VERSION);
    expect(await exported()).toEqual(RELEASED_LINES);
    await run('update', id, '--fault', '{action: cut, on: COMMIT}');
    expect((await get(id)).fault).toEqual(['{action: cut, on: "COMMIT"}']);
  });

  it('is read without a change if it is read-only', async () => {
    const who = userOfFormat2(process.getuid?.() === 0 ? 'memory.db.corrupt-1' : undefined);
    chmodSync(who.path, 0o400);
    const before = readFileSync(who.path);
    expect(await who.get(id)).toMatchObject({ title: FOUND });
    expect(await who.exported()).toEqual(RELEASED_LINES);
    expect(readFileSync(who.path).equals(before)).toBe(true);
  });
});

describe('a database of format 3', () => {
  it('is searched by the errors of its fingerprints once it is migrated', async () => {
    const who = user('memory-v1.db');
    const incident = [
      { change: 'logged', template: 'quokka checksum mismatch in <*>', weight: 1.2 },
      { change: 'stopped', template: 'wombat rotated <*>', weight: 0.5 },
    ];
    const db = connect(who.path);
    for (const { sql } of MIGRATIONS.slice(1, 3)) db.exec(sql);
    db.run(
      'UPDATE memories SET fingerprint = ? WHERE title = ?',
      JSON.stringify({ incident, system: [] }),
      FOUND,
    );
    db.pragma('user_version = 3');
    db.close();
    expect(await who.titles('quokka')).toEqual([FOUND]);
    expect(await who.titles('wombat')).toEqual([]);
    expect(await who.titles('firewall')).toContain(FOUND);
    expect(await who.exported()).toMatchObject(RELEASED_LINES.map(({ id }) => ({ id })));
    expect((await readMemory(({ db }) => db.pragma('integrity_check')))?.value).toBe('ok');
  });
});

describe('an export', () => {
  it.each(['memory-v1.export.jsonl', 'memory-v2.export.jsonl'])(
    'of a release imports whole: %s',
    async (name) => {
      const { run, exported } = user();
      expect((await run('import', released(name))).status).toBe(0);
      expect(await exported()).toMatchObject(linesOf(released(name)));
    },
  );

  it('carries what a memory learned, as a shared file does', async () => {
    const learned = {
      expected: ['cache miss for key'],
      fingerprint: {
        incident: [{ change: 'logged', template: 'lost <*>', weight: 1 }],
        system: ['served <*>'],
      },
      baseline: {
        lines: [{ template: 'served <*>', count: 9, file: 'a.log', line: 1 }],
        durations: [],
        faults: [],
      },
    };
    const { root, run, exported, sync, read, write, folder } = user();
    const id = 'mem-0123456789ab';
    write('line', sharedFile(id, { ...learned, updated_at: '2026-01-01T00:00:00Z' }));
    await run('import', join(folder, 'line.json'));
    expect(await exported()).toMatchObject([learned]);
    await sync(id);
    expect(JSON.parse(read(id))).toMatchObject(learned);
    expect(await person(root, join(root, 'other.db')).titles()).toEqual(['Planted']);
  });
});
