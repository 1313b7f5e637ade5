import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { textOf } from '../app/start-server.ts';
import { spawnCommand, spawnServer } from '../e2e/built-program.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';

const PARTITION = fileURLToPath(new URL('../../sessions/etcd-leader-cut-off/logs', import.meta.url));
const NO_DRIVER = fileURLToPath(new URL('without-sqlite.mjs', import.meta.url));

describe('without any SQLite driver', () => {
  it('logs are analyzed, and the memory tools say what to install', async () => {
    const folder = temporaryFolder();
    writeFileSync(join(folder, 'memory.db'), '');
    const env = {
      DSDEBUG_DB: join(folder, 'memory.db'),
      NODE_OPTIONS: `--import=${NO_DRIVER} --no-experimental-sqlite`,
    };
    const { call } = await spawnServer(PARTITION, env);
    expect((await call('analyze_logs', { paths: ['.'] })).isError).not.toBe(true);
    for (const [tool, args] of [
      ['memory_create', { content: 'x' }],
      ['memory_search', { query: 'x' }],
      ['memory_stats', {}],
    ] as const) {
      const result = await call(tool, args);
      expect(result.isError).toBe(true);
      expect(textOf(result)).toMatch(/better-sqlite3 does not load .* has no node:sqlite\. Install /);
    }
  });
});

describe('several processes', () => {
  it('can create the same database concurrently', async () => {
    const folder = temporaryFolder();
    const db = join(folder, 'deep', 'memory.db');
    const servers = await Promise.all(
      Array.from({ length: 4 }, () => spawnServer(folder, { DSDEBUG_DB: db })),
    );
    const results = await Promise.all(
      servers.flatMap(({ call }, i) =>
        [1, 2, 3].map((j) => call('memory_create', { content: `note ${i} ${j}` })),
      ),
    );
    expect(results.filter((result) => result.isError).map(textOf)).toEqual([]);
    const stats = await servers[0]?.call('memory_stats', {});
    expect(stats?.structuredContent).toMatchObject({ total: 12 });
  });
});

it('dsdebug memory create reads its content from standard input', () => {
  const env = { DSDEBUG_DB: join(temporaryFolder(), 'memory.db') };
  const input = JSON.stringify({ module: 'src/plan.ts', knownIssues: { 'task-claim-race': 'RESOLVED' } });
  expect(
    spawnCommand(['memory', 'create', '--content', '-', '--type', 'semantic'], { env, input }).status,
  ).toBe(0);
  expect(spawnCommand(['memory', 'get', '--module', 'src/plan.ts'], { env }).stdout).toContain(
    'task-claim-race; state: RESOLVED',
  );
});
