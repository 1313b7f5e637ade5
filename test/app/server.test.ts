import { tmpdir } from 'node:os';
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { InMemoryTransport } from '@modelcontextprotocol/sdk/inMemory.js';
import { expect, it, onTestFinished } from 'vitest';
import { buildServer } from '../../src/app/server.ts';
import { allowedFolders } from '../../src/common/safety/allowed-paths.ts';

it('runs tools in the calling thread unless it is given a service', async () => {
  const server = buildServer({ version: '1', allowed: allowedFolders([tmpdir()], {}), budgetMs: 60_000 });
  const client = new Client({ name: 'test', version: '1' });
  const [near, far] = InMemoryTransport.createLinkedPair();
  await Promise.all([server.connect(far), client.connect(near)]);
  onTestFinished(() => client.close());
  const result = await client.callTool({
    name: 'match_failure_pattern',
    arguments: { symptoms: 'no space left on device' },
  });
  expect(result.isError).not.toBe(true);
  expect(await client.callTool({ name: 'analyse_logs' })).toMatchObject({ isError: true });
});
