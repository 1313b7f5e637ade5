import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { connect } from '../memory/store/connect.ts';
import { CLI } from './built-program.ts';

describe('the memory', () => {
  it('loses no acknowledged write when the server is killed', async () => {
    const folder = temporaryFolder();
    const db = join(folder, 'memory.db');
    const acknowledged = new Set<string>();
    for (let round = 0; round < 4; round += 1) {
      const child = spawn(process.execPath, [CLI, 'serve', folder], {
        env: { ...process.env, DSDEBUG_DB: db },
        stdio: ['pipe', 'pipe', 'ignore'],
      });
      let pending = '';
      child.stdin.on('error', () => {});
      child.stdout.setEncoding('utf8').on('data', (text: string) => {
        pending += text;
        const lines = pending.split('\n');
        pending = lines.pop() ?? '';
        for (const line of lines) {
          const created = /"structuredContent":\{"id":"(mem-\w+)"/.exec(line)?.[1];
          if (created !== undefined) acknowledged.add(created);
        }
        if (acknowledged.size >= (round + 1) * 15) child.kill('SIGKILL');
      });
      const exited = new Promise((done) => child.on('exit', done));
      const send = (message: object) =>
        child.stdin.write(`${JSON.stringify({ jsonrpc: '2.0', ...message })}\n`);
      send({
        id: 0,
        method: 'initialize',
        params: { protocolVersion: '2025-06-18', capabilities: {}, clientInfo: { name: 'x', version: '1' } },
      });
      for (let id = 1; id <= 60; id += 1)
        send({
          id,
          method: 'tools/call',
          params: { name: 'memory_create', arguments: { content: `round ${round} note ${id}` } },
        });
      await exited;
    }
    const raw = connect(db, { readOnly: true });
    const stored = new Set(raw.column('SELECT id FROM memories'));
    const integrity = raw.pragma('integrity_check');
    raw.close();
    expect(acknowledged.size).toBeGreaterThanOrEqual(60);
    expect([...acknowledged].filter((id) => !stored.has(id))).toEqual([]);
    expect(integrity).toBe('ok');
  });
});
