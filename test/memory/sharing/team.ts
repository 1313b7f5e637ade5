import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { devNull } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { runCommand } from '../../app/run-command.ts';
import { temporaryMemory } from '../temporary-memory.ts';

/** Somebody with a database, at work in a folder. */
export function person(root: string, database: string) {
  const folder = join(root, '.dsdebug', 'memory');
  const env = { DSDEBUG_DB: database };
  const run = (...args: string[]) => runCommand(['memory', ...args], { cwd: root, env });
  const json = async (...args: string[]) => {
    const { stdout, stderr } = await run(...args, '--json');
    expect(stdout, stderr).not.toBe('');
    return JSON.parse(stdout);
  };
  const git = (...args: string[]): string =>
    execFileSync('git', ['-c', 'user.name=Test', '-c', 'user.email=test@example.com', ...args], {
      cwd: root,
      encoding: 'utf8',
      stdio: 'pipe',
      env: { PATH: process.env.PATH, GIT_CONFIG_GLOBAL: devNull, GIT_CONFIG_NOSYSTEM: '1' },
    });
  const commit = (): void => {
    git('add', '-A');
    git('commit', '--allow-empty', '-m', 'Change');
  };
  const sync = async (...args: string[]): Promise<string[]> =>
    (await json('sync', ...args)).changes.map(({ action }: { action: string }) => action);
  return {
    root,
    folder,
    env,
    run,
    json,
    git,
    commit,
    sync,
    create: async (content: string, ...args: string[]): Promise<string> =>
      (await json('create', '--content', content, ...args)).id,
    get: async (id: string) => (await json('get', id)).memories[0],
    titles: async (...words: string[]): Promise<string[]> =>
      ((await json('search', ...words)).results ?? []).map(({ title }: { title: string }) => title).sort(),
    files: (): string[] => (existsSync(folder) ? readdirSync(folder).sort() : []),
    read: (id: string): string => readFileSync(join(folder, `${id}.json`), 'utf8'),
    write(id: string, data: string | object): void {
      mkdirSync(folder, { recursive: true });
      writeFileSync(join(folder, `${id}.json`), typeof data === 'string' ? data : JSON.stringify(data));
    },
    /** Syncs, commits, merges and pushes. Throws on a conflict. */
    async exchange(): Promise<void> {
      await sync();
      commit();
      git('pull', '--no-rebase', '--no-edit');
      git('push');
    },
  };
}

/** Two people with their own databases and clones of the repository `shop`. */
export function team() {
  const { folder } = temporaryMemory();
  const { git } = person(folder, '');
  git('init', '--bare', '-b', 'main', 'shop.git');
  const at = (name: string, path: string) => {
    mkdirSync(join(folder, path), { recursive: true });
    return person(join(folder, path), join(folder, `${name}.db`));
  };
  const alice = at('alice', 'alice/shop');
  alice.git('init', '-b', 'main');
  alice.commit();
  alice.git('remote', 'add', 'origin', join(folder, 'shop.git'));
  alice.git('push', '-u', 'origin', 'main');
  git('clone', 'shop.git', 'bob/shop');
  return { alice, bob: at('bob', 'bob/shop'), at };
}

/** A team that both have one memory of Alice's. */
export async function teamWithMemory() {
  const people = team();
  const id = await people.alice.create('Ledger stalls');
  await people.alice.exchange();
  await people.bob.exchange();
  return { ...people, id };
}

export function sharedFile(id: string, fields: object = {}): object {
  return {
    id,
    type: 'episodic',
    title: 'Planted',
    content: 'Planted',
    created_at: '2026-01-01T00:00:00Z',
    ...fields,
  };
}
