import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { describe, expect, it, onTestFinished } from 'vitest';
import { MAX_REQUEST_BYTES } from '#app/service/request-limit';
import { bigLog } from '../app/big-log.ts';
import { NO_LIMIT_MS } from '../app/start-server.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { CLI, spawnServer } from './built-program.ts';

const INITIALIZE = {
  jsonrpc: '2.0',
  id: 1,
  method: 'initialize',
  params: { protocolVersion: '2025-06-18', capabilities: {}, clientInfo: { name: 'raw', version: '1' } },
};

/** Spawns the server without a client, to send and inspect raw text. */
function spawnRaw(folder: string, env: Record<string, string> = {}) {
  const child: ChildProcessWithoutNullStreams = spawn(process.execPath, [CLI, 'serve', folder], {
    env: { ...process.env, ...env },
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const output = { out: '', err: '' };
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    output.out += text;
  });
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    output.err += text;
  });
  child.stdin.on('error', () => {});
  const exited = new Promise<number | null>((done) => child.on('close', done));
  const send = (message: unknown) =>
    child.stdin.write(`${typeof message === 'string' ? message : JSON.stringify(message)}\n`);
  const until = async (test: (out: string) => boolean) => {
    while (!test(output.out)) await new Promise((resolve) => setTimeout(resolve, 10));
  };
  return { child, output, exited, send, until };
}

describe('the process', () => {
  it('exits when stdin closes', async () => {
    const { child, exited, send, until } = spawnRaw(temporaryFolder());
    send(INITIALIZE);
    await until((out) => out.includes('"id":1'));
    child.stdin.end();
    expect(await exited).toBe(0);
  });

  it('still answers what was piped in before stdin ended', async () => {
    const { child, exited, send, output } = spawnRaw(temporaryFolder());
    send(INITIALIZE);
    send({ jsonrpc: '2.0', id: 2, method: 'tools/list' });
    child.stdin.end();
    expect(await exited).toBe(0);
    expect(output.out).toContain('"id":2');
  });

  it('exits when stdin closes during a call', async () => {
    const folder = bigLog(60);
    const { child, exited, send, until } = spawnRaw(folder);
    send(INITIALIZE);
    await until((out) => out.includes('"id":1'));
    for (const id of [2, 3, 4, 5, 6, 7]) {
      send({
        jsonrpc: '2.0',
        id,
        method: 'tools/call',
        params: { name: 'query_logs', arguments: { paths: ['.'], text: '/9{3}/' } },
      });
    }
    child.stdin.end();
    expect(await exited).toBe(0);
  });

  it.each(['SIGTERM', 'SIGINT', 'SIGHUP'] as const)('exits on %s', async (signal) => {
    const { child, exited, send, until } = spawnRaw(temporaryFolder());
    send(INITIALIZE);
    await until((out) => out.includes('"id":1'));
    child.kill(signal);
    expect(await exited).toBe(0);
  });

  it('exits quietly when stdout is closed', async () => {
    const { child, exited, send, output } = spawnRaw(temporaryFolder());
    child.stdout.destroy();
    send(INITIALIZE);
    send({ jsonrpc: '2.0', id: 2, method: 'tools/list' });
    send({ jsonrpc: '2.0', id: 3, method: 'tools/list' });
    expect(await exited).toBe(0);
    expect(output.err).toBe('');
  });

  it('writes nothing but JSON-RPC to stdout, whatever comes in', async () => {
    const { output, send, until } = spawnRaw(temporaryFolder(), { DSDEBUG_LOG_LEVEL: 'debug' });
    send(INITIALIZE);
    send('this is no JSON');
    send({ jsonrpc: '2.0', id: 2, method: 'no/such/method' });
    send({
      jsonrpc: '2.0',
      id: 3,
      method: 'tools/call',
      params: { name: 'query_logs', arguments: { paths: ['gone'] } },
    });
    send({ jsonrpc: '2.0', id: 4, method: 'ping' });
    await until((out) => ['2', '3', '4'].every((id) => out.includes(`"id":${id}`)));
    for (const line of output.out.trim().split('\n'))
      expect(JSON.parse(line)).toMatchObject({ jsonrpc: '2.0' });
    expect(output.err).toContain('"name":"dsdebug"');
  });
});

describe('a request above the size limit', () => {
  it('gets an error, and later calls are served', async () => {
    const { call } = await spawnServer(temporaryFolder());
    await expect(call('memory_create', { content: 'x'.repeat(11_000_000) })).rejects.toThrow(
      /-32600.*the limit is 10485760/,
    );
    expect((await call('memory_stats', {})).isError).not.toBe(true);
  });

  it('is one byte longer than the largest that is served', async () => {
    const { child, exited, output, send, until } = spawnRaw(temporaryFolder());
    const ping = (id: number, bytes: number) =>
      JSON.stringify({ jsonrpc: '2.0', id, method: 'ping' }).padEnd(bytes);
    send(
      [ping(1, MAX_REQUEST_BYTES), ping(2, MAX_REQUEST_BYTES + 1), 'x'.repeat(30_000_000), ping(3, 0)].join(
        '\n',
      ),
    );
    await until((out) => out.includes('"id":3'));
    child.stdin.end();
    expect(await exited).toBe(0);
    const answers = output.out
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(answers.map(({ id, error }) => `${id} ${error?.code ?? 'ok'}`).sort()).toEqual([
      '1 ok',
      '2 -32600',
      '3 ok',
      'undefined -32600',
    ]);
  });
});

describe('a long call', () => {
  it('reports increasing progress, and stops when canceled', async () => {
    const { client, call } = await spawnServer(bigLog(60));
    const progress: number[] = [];
    const abort = new AbortController();
    const canceled = client.callTool(
      { name: 'query_logs', arguments: { paths: ['.'], text: '/9{3}x/' } },
      undefined,
      {
        signal: abort.signal,
        timeout: NO_LIMIT_MS,
        onprogress: ({ progress: done, total }) => {
          expect(total).toBeGreaterThan(60_000_000);
          progress.push(done);
          abort.abort();
        },
      },
    );
    await expect(canceled).rejects.toThrow();
    expect(progress.length).toBeGreaterThan(0);
    expect(progress).toEqual([...progress].sort((a, b) => a - b));
    // The server still answers after the cancellation.
    expect((await call('query_logs', { paths: ['gone'] })).isError).toBe(true);
  });
});
