import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import type { SqlValue } from '#memory/store/driver';
import {
  APPLICATION_ID,
  MIGRATIONS,
  migrate,
  SCHEMA_VERSION,
  schemaVersion,
} from '#memory/store/migrations/index';
import { connect } from './connect.ts';

/** A released migration is never edited: a change of the schema is a new one. */
const RELEASED: Record<string, string> = {
  '0001-memories': '8673f1ee4fd753d01886b663a143cc6a6d70cb55086c0d4b4d83b7358185980a',
  '0002-recognition': 'd4912a459e3c812e4c6ad261bff41cccbd0caa354f2e78ddd616594d445e1b08',
  '0003-fault': '13b2603ed3e3a9fcfc180d61314b28ab42adf2786ac9e897a229e5ac938c998d',
  '0004-searchable-errors': '8120ceefb3b7f47f2d5af73746f2b56f6ac2e4dd5393e1f13caf08fec9b51fe3',
};

describe('migrations', () => {
  it('that are released stay as they are', () => {
    const hashes = MIGRATIONS.map(({ id, sql }) => [id, createHash('sha256').update(sql).digest('hex')]);
    expect(Object.fromEntries(hashes)).toEqual(RELEASED);
  });

  it('are numbered in order', () => {
    expect(MIGRATIONS.map(({ id }) => Number(id.slice(0, 4)))).toEqual(MIGRATIONS.map((_, i) => i + 1));
  });

  it('create a valid database and are idempotent', () => {
    const db = connect(':memory:');
    expect(migrate(db)).toBe(SCHEMA_VERSION);
    expect(migrate(db)).toBe(SCHEMA_VERSION);
    expect(schemaVersion(db)).toBe(SCHEMA_VERSION);
    expect(db.pragma('application_id')).toBe(APPLICATION_ID);
    expect(db.pragma('integrity_check')).toBe('ok');
    db.close();
  });

  it('leave a newer schema alone', () => {
    const db = connect(':memory:');
    db.pragma('user_version = 99');
    expect(migrate(db)).toBe(99);
    expect(db.value('SELECT count(*) FROM sqlite_schema')).toBe(0);
    db.close();
  });
});

describe('the schema', () => {
  const db = connect(':memory:');
  migrate(db);
  const insert = (changes: Record<string, SqlValue>) => {
    const row = {
      id: 'mem-1',
      type: 'episodic',
      importance: 0.5,
      status: 'hypothesis',
      created_ms: 1,
      updated_ms: 1,
      title: 't',
      is_json: 0,
      content: 'c',
      symptoms: '[]',
      ruled_out: '[]',
      evidence: '[]',
      ...changes,
    };
    const names = Object.keys(row);
    return db.run(
      `INSERT INTO memories (${names.join()}) VALUES (${names.map((name) => `@${name}`).join()})`,
      row,
    );
  };

  it.each([
    [{ type: 'dream' }],
    [{ importance: 1.1 }],
    [{ importance: -0.1 }],
    [{ importance: 'high' }],
    [{ status: 'maybe' }],
    [{ outcome: 'good' }],
    [{ symptoms: 'no json' }],
    [{ fault: 'no json' }],
    [{ content: null }],
  ])('refuses %j', (changes) => {
    expect(() => insert(changes)).toThrow(/constraint|cannot store/i);
  });

  it('accepts a valid row and rejects a duplicate id', () => {
    expect(insert({}).changes).toBe(1);
    expect(() => insert({})).toThrow(/UNIQUE/);
  });
});
