import { join } from 'node:path';
import { expect, it } from 'vitest';
import { startServer, textOf } from '../app/start-server.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { spawnServer } from './built-program.ts';
import { CALLS, SESSIONS } from './example-calls.ts';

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
