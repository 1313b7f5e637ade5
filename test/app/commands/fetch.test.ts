import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { serve } from '../input/sources/harness.ts';
import { startLoki } from '../input/sources/loki-stand-in.ts';
import { loadIncident } from '../servers/support/incidents.ts';
import { CLI, startServer, temporaryFolder, textOf } from './start-server.ts';

const { lines, since, until } = loadIncident('etcd-leader-cut-off');
const selector = '{job="lab"}';
const WINDOW = ['--since', since, '--until', until, '--selector', selector];

async function loki() {
  const records = lines.map(({ node, timeNs, text }) => ({
    labels: { job: 'lab', host: node },
    timeNs,
    line: text,
  }));
  const server = await startLoki(records, { maxEntries: 50 });
  onTestFinished(server.close);
  return server;
}

function dsdebug(cache: string, args: string[], env = {}) {
  const child = spawn(process.execPath, [CLI, ...args], {
    env: { DSDEBUG_CACHE: cache, DSDEBUG_DB: join(cache, 'memory.db'), ...env },
  });
  const result = Promise.all([child.stdout.toArray(), child.stderr.toArray(), once(child, 'close')]).then(
    ([out, err, [status]]) => ({ out: out.join(''), err: err.join(''), status }),
  );
  return Object.assign(result, { child });
}

describe('fetch_telemetry', () => {
  it('fetches a capture that only a server with a source may read', async () => {
    const source = await loki();
    const env = { DSDEBUG_CACHE: temporaryFolder() };
    const server = await startServer(temporaryFolder(), {
      ...env,
      DSDEBUG_SOURCES: `prod=loki:${source.url}`,
    });
    expect(textOf(await server.call('fetch_telemetry', {}))).toMatch(/\*\*prod\*\* \(loki, logs\).*LogQL/);
    expect(source.requests).toEqual([]);

    const fetched = await server.call('fetch_telemetry', { source: 'prod', since, until, selector });
    expect(fetched.structuredContent).toMatchObject({ complete: true, records: lines.length });
    const paths = [fetched.structuredContent?.path];
    expect(textOf(await server.call('analyze_logs', { paths }))).toMatch(
      /^\*\*Root cause: etcd3\S* was partitioned/,
    );

    const other = await startServer(temporaryFolder(), env);
    expect(textOf(await other.call('analyze_logs', { paths }))).toContain('outside the allowed folders');
    expect(textOf(await other.call('fetch_telemetry', {}))).toContain('No source is configured');
  });

  it('reports a server that does not answer within the time budget', async () => {
    const silent = await serve(() => undefined);
    onTestFinished(silent.close);
    const env = { DSDEBUG_SOURCES: `prod=loki:${silent.url}`, DSDEBUG_BUDGET_MS: '500' };
    const server = await startServer(temporaryFolder(), env);
    const result = await server.call('fetch_telemetry', { source: 'prod', selector });
    expect([result.isError, textOf(result)]).toEqual([true, expect.stringContaining('time budget')]);
  });
});

describe('dsdebug fetch', () => {
  it('prints a command that continues a cut fetch', async () => {
    const cache = temporaryFolder();
    const env = { DSDEBUG_SOURCES: `prod=loki:${(await loki()).url}` };
    const cut = await dsdebug(
      cache,
      ['fetch', 'prod', ...WINDOW, '--max-records=70', '--fail-on-incomplete'],
      env,
    );
    expect(cut).toMatchObject({ status: 1, out: expect.stringMatching(/^Incomplete/) });
    const [command = ''] = /(?<=dsdebug )fetch .*/.exec(cut.out) ?? [];
    const rest = await dsdebug(cache, [...command.split(' '), '--json'], env);
    expect(JSON.parse(rest.out)).toMatchObject({ complete: true, records: lines.length });
  });

  it('keeps what has arrived when it is interrupted', async () => {
    const [cache, source] = [temporaryFolder(), await loki()];
    const proxy = await serve(async ({ url }, response) => {
      if (proxy.requests.length === 4) return void run.child.kill('SIGINT');
      const answer = await fetch(`${source.url}${url.pathname}${url.search}`);
      return response.writeHead(answer.status).end(await answer.text());
    });
    onTestFinished(proxy.close);
    const run = dsdebug(cache, ['fetch', '--source', `prod=loki:${proxy.url}`, ...WINDOW]);
    expect(await run).toMatchObject({ status: 130, out: expect.stringContaining('canceled') });
    expect(readdirSync(join(cache, 'dsdebug-captures'))).toEqual([expect.stringMatching(/^prod-/)]);
  });

  it('refuses a malformed source, as does the server', async () => {
    for (const command of ['fetch', 'serve'])
      expect(await dsdebug(temporaryFolder(), [command, '--source', 'prod=lokki:x'])).toMatchObject({
        status: 2,
        out: '',
        err: expect.stringContaining('did you mean loki'),
      });
  });
});

it('dsdebug doctor tests each source and shows no credential', async () => {
  const locked = await serve(({ headers }, response) => response.writeHead(401).end(headers.authorization));
  onTestFinished(locked.close);
  const sources = [`--source=good=loki:${(await loki()).url}`, `--source=bad=loki:${locked.url}`];
  const cache = temporaryFolder();
  const { status, out } = await dsdebug(cache, ['doctor', cache, ...sources], {
    LOKI_BEARER_TOKEN: 'hunter22',
  });
  expect(status).toBe(2);
  expect(out).toMatch(/^ok {3}source good \(loki\): Loki/m);
  expect(out).toMatch(/^BAD {2}source bad \(loki\): .*401.*LOKI_BEARER_TOKEN/m);
  expect(out).not.toContain('hunter22');
});
