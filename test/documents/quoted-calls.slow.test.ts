import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { startServer, textOf } from '../app/start-server.ts';
import { fencedBlocks } from '../fenced-blocks.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const DOCUMENTS = [
  'SKILL.md',
  ...['reference', 'reference/checklists'].flatMap((folder) =>
    readdirSync(join(ROOT, folder))
      .filter((name) => name.endsWith('.md'))
      .map((name) => `${folder}/${name}`),
  ),
].filter((path) => readCalls(path).length > 0);
/** The paths that the documents use, and the recordings that stand in for them. */
const FOLDERS: Readonly<Record<string, string>> = {
  logs: 'sessions/etcd-leader-cut-off/logs',
  'logs-after-the-fix': 'test/golden/etcd-healthy-rolling-restart/logs',
  'logs-of-last-week': 'test/golden/etcd-healthy-rolling-restart/logs',
  state: 'sessions/state-divergence-after-partition/state',
  'metrics.csv': 'sessions/memory-growth-in-agents/metrics.csv',
  'load-test.csv': 'sessions/consensus-timeouts-at-scale/metrics.csv',
  traces: 'sessions/orders-payment-killed/traces',
  'traces-of-last-week': 'sessions/orders-payment-killed/traces',
};
/** Two operations of one client on a register. */
const HISTORY = `{:process 0, :type :invoke, :f :write, :value 3}
{:process 0, :type :ok, :f :write, :value 3}
{:process 0, :type :invoke, :f :read, :value nil}
{:process 0, :type :ok, :f :read, :value 3}
`;
/** Documents whose calls need another recording, with replicas and error lines. */
const OTHER_LOGS: Readonly<Record<string, string>> = {
  'reference/monitoring.md': 'sessions/patroni-leader-cut-off/logs',
  'reference/checklists/state-sync.md': 'sessions/patroni-leader-cut-off/logs',
};
/** Example nodes and ids that are not in the recordings. Calls that use them may fail. */
const EXAMPLE_IDS = /node-3|order-4711|task-17|4bf92f3577b34da6a3ce929d0e0e4736/;
const answer = z.object({
  analysis_id: z.string().optional(),
  id: z.string().optional(),
  total: z.number().optional(),
});

function readCalls(path: string): { tool: string; text: string }[] {
  return fencedBlocks(readFileSync(join(ROOT, path), 'utf8')).flatMap(({ info, lines }) => {
    const [language, tool] = info.split(' ');
    return language === 'json' && tool !== undefined ? [{ tool, text: lines.join('\n') }] : [];
  });
}

/** Runs each document's calls in order, replacing the example ids with those from earlier answers. */
describe.each(DOCUMENTS)('%s', (path) => {
  it('shows calls that work', async () => {
    const folder = temporaryFolder();
    const logs = OTHER_LOGS[path] ?? FOLDERS.logs ?? '';
    for (const [name, source] of Object.entries({ ...FOLDERS, logs }))
      cpSync(join(ROOT, source), join(folder, name), { recursive: true });
    writeFileSync(join(folder, 'history.edn'), HISTORY);
    const { call } = await startServer(folder);
    const created = await call('memory_create', { content: 'Hypothesis: the disk is slow', type: 'working' });
    let memory = answer.parse(created.structuredContent).id ?? '';
    let analysis = '';
    for (const { tool, text } of readCalls(path)) {
      const filled = text.replace('an-0123abcd', analysis).replace('mem-0123456789ab', memory);
      const result = await call(tool, z.record(z.string(), z.unknown()).parse(JSON.parse(filled)));
      // An experiment needs the reader's own system.
      if (EXAMPLE_IDS.test(text) || tool === 'run_experiment') continue;
      expect(result.isError, `${filled}\n${textOf(result)}`).not.toBe(true);
      const { analysis_id, id, total } = answer.parse(result.structuredContent);
      if (tool === 'query_logs') expect(total, filled).toBeGreaterThan(0);
      analysis = analysis === '' ? (analysis_id ?? '') : analysis;
      memory = filled.includes('"working"') ? (id ?? memory) : memory;
    }
  });
});
