import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { startServer, textOf } from '../app/start-server.ts';
import { temporaryFolder } from '../input/files/temporary-folder.ts';
import { spawnServer } from './built-program.ts';

const SESSIONS = fileURLToPath(new URL('../../sessions', import.meta.url));
const CALLS = {
  analyze_logs: { paths: ['etcd-leader-cut-off/logs'] },
  query_logs: { paths: ['etcd-leader-cut-off/logs'], text: '/became leader/' },
  query_sql: {
    paths: ['etcd-leader-cut-off/logs'],
    sql: "SELECT node FROM logs WHERE message REGEXP 'became leader'",
  },
  find_differences: {
    paths: ['postgres-replication-login/logs'],
    baseline_paths: ['postgres-replication-login/healthy'],
  },
  match_failure_pattern: { symptoms: 'cluster has no leader' },
  reconstruct_trace: { paths: ['orders-payment-killed/traces'], visualize: 'sequence' },
  analyze_metrics: { paths: ['memory-growth-in-agents/metrics.csv'] },
  compare_state: { paths: ['state-divergence-after-partition/state'] },
  check_history: { history: '0 :invoke :write 1\n0 :ok :write 1' },
  fetch_telemetry: {},
};

/** An answer without its random analysis id and the time that it took. */
const comparable = (answer: unknown): string =>
  JSON.stringify(answer).replace(/an-[0-9a-f]{8}|elapsed_ms"?: ?\d+/g, '');

// The other tests of the tools load the modules one by one. The package ships them bundled.
it('the bundled server lists and answers what the modules do', async () => {
  const env = () => ({ DSDEBUG_DB: join(temporaryFolder(), 'memory.db'), DSDEBUG_CACHE: temporaryFolder() });
  const [bundled, modules] = [await spawnServer(SESSIONS, env()), await startServer(SESSIONS, env())];
  for (const ask of [
    (client) => client.listTools(),
    (client) => client.listResources(),
    (client) => client.readResource({ uri: 'dsdebug://pattern/split-brain' }),
    (client) => client.getPrompt({ name: 'debug_consensus', arguments: { paths: 'logs' } }),
  ])
    expect(await ask(bundled.client)).toEqual(await ask(modules.client));

  const names = (await bundled.client.listTools()).tools.map(({ name }) => name);
  for (const name of names.filter((each) => !each.startsWith('memory_'))) {
    const result = await bundled.call(name, CALLS[name]);
    expect(result.isError, textOf(result)).not.toBe(true);
    expect(comparable(result), name).toBe(comparable(await modules.call(name, CALLS[name])));
  }
  const { id } = (await bundled.call('memory_create', { content: 'The disk filled up.' })).structuredContent;
  expect(textOf(await bundled.call('memory_search', { query: 'disk' }))).toContain(id);
});
