import { describe, expect, it } from 'vitest';
import { lines, loki, selector, since, until } from '../app/commands/loki-incident.ts';
import { startServer, textOf } from '../app/start-server.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { spawnServer } from './built-program.ts';

describe('fetch_telemetry', () => {
  it('fetches a capture that only a server with a source may read', async () => {
    const source = await loki();
    const env = { DSDEBUG_CACHE: temporaryFolder() };
    const server = await spawnServer(temporaryFolder(), {
      ...env,
      DSDEBUG_SOURCES: `prod=loki:${source.url}`,
    });
    expect(textOf(await server.call('fetch_telemetry', {}))).toMatch(
      /name: prod; kind: loki; signal: logs\n.*LogQL/,
    );
    expect(source.requests).toEqual([]);

    const fetched = await server.call('fetch_telemetry', { source: 'prod', since, until, selector });
    expect(fetched.structuredContent).toMatchObject({ complete: true, records: lines.length });
    const paths = [fetched.structuredContent?.path];
    expect(textOf(await server.call('analyze_logs', { paths }))).toMatch(
      /^Root cause: etcd3\S* was cut off: .*\(network-partition\)/,
    );

    const other = await startServer(temporaryFolder(), env);
    expect(textOf(await other.call('analyze_logs', { paths }))).toContain('outside the allowed folders');
    expect(textOf(await other.call('fetch_telemetry', {}))).toContain('No source is configured');
  });
});
