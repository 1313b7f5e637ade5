import { readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { tarOf, zipOf } from '../../formats/files/build-archive.ts';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { runCommand } from '../run-command.ts';
import { startServer, textOf } from '../start-server.ts';

const SESSIONS = fileURLToPath(new URL('../../../sessions/', import.meta.url));
const LOGS = join(SESSIONS, 'etcd-leader-cut-off/logs');
const MEMBERS = readdirSync(LOGS).map((name) => ({
  name: `logs/${name}`,
  data: readFileSync(join(LOGS, name)),
}));

const DISK_FULL = Array.from({ length: 40 }, (_, i) => {
  const message =
    i < 25 ? `INFO stored batch ${i}` : 'ERROR write to /data/wal failed: No space left on device';
  return `2026-11-03T13:00:${String(i + 10)}.000Z ${message}`;
}).join('\n');

/** Runs a command in an empty folder, which is also its temporary folder. `left` is what it leaves there. */
async function dsdebug(command: string, input: string | Buffer | Readable = '', variables = {}) {
  const folder = temporaryFolder();
  const env = { TMPDIR: folder, DSDEBUG_DB: join(folder, 'm.db'), ...variables };
  const args = command.split(' ').map((word) => (word === 'LOGS' ? LOGS : word));
  return { ...(await runCommand(args, { cwd: folder, input, env })), left: readdirSync(folder) };
}

async function json(command: string, input?: string | Buffer) {
  const { status, stdout, stderr, left } = await dsdebug(`${command} --json`, input);
  expect({ status, stderr, left }).toEqual({ status: 0, stderr: '', left: [] });
  return JSON.parse(stdout);
}

describe('pipes on the command line', () => {
  it.each(['-', '/dev/stdin', '--logs -'])('analyze reads %s', async (path) => {
    const { findings } = await json(`analyze ${path}`, DISK_FULL);
    expect(findings[0]).toMatchObject({ pattern: 'disk-full', start: '2026-11-03T13:00:35.000Z' });
    expect(findings[0].evidence[0]).toMatchObject({ file: 'stdin', line: 26 });
  });

  it('analyze reads an archive from standard input', async () => {
    const { findings } = await json('analyze -', gzipSync(tarOf(MEMBERS)));
    expect(findings[0].culprits).toEqual(['etcd3']);
    expect(findings[0].evidence[0].file).toMatch(/^stdin\/logs\/etcd\d\.log$/);
  });

  it('query, templates, match, trace and check-history read standard input', async () => {
    expect((await json('query - --levels error', DISK_FULL)).total).toBe(15);
    expect((await json('query - --around stdin:26 --before 1 --after 0', DISK_FULL)).records).toHaveLength(2);
    expect((await dsdebug('templates -', DISK_FULL)).stdout).toMatch(/25 {2}stored batch <\*>/);
    const utf16 = Buffer.from(`\ufeff${DISK_FULL}`, 'utf16le');
    expect((await json('match --logs -', utf16)).matches[0].pattern).toBe('disk-full');
    const span = {
      traceId: 'a'.repeat(32),
      id: 'b'.repeat(16),
      name: 'get',
      timestamp: 1.7e15,
      duration: 5000,
    };
    const zipkin = JSON.stringify([{ ...span, localEndpoint: { serviceName: 'orders' } }]);
    expect((await json('trace -', zipkin)).traces).toMatchObject([{ services: ['orders'], duration_ms: 5 }]);
    const history = ['invoke', 'ok'].map((type) =>
      JSON.stringify({ process: 0, type, f: 'write', value: 1 }),
    );
    expect((await json('check-history -', history.join('\n'))).verdict).toBe('valid');
  });

  it('an empty or oversized pipe is an error that says what to do', async () => {
    expect(await dsdebug('analyze -')).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(/pipe is empty/),
    });
    const endless = new Readable({ read: () => endless.push('y\n'.repeat(30_000)) });
    expect(await dsdebug('analyze -', endless, { DSDEBUG_MAX_UNPACKED_MB: '1' })).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(/limit of 1 MiB.*raise DSDEBUG_MAX_UNPACKED_MB/),
      left: [],
    });
  });
});

describe('over MCP', () => {
  async function serve(folder = temporaryFolder()) {
    const server = await startServer(folder);
    const ask = async (tool: string, args: Record<string, unknown>) => {
      const format = tool === 'query_logs' ? 'records' : 'fields';
      const result = await server.call(tool, { format, ...args });
      expect(result.isError, textOf(result)).toBeUndefined();
      return JSON.parse(JSON.stringify(result.structuredContent));
    };
    return { server, ask };
  }

  it('analyzes pasted text, and queries that analysis', async () => {
    const { ask } = await serve();
    const { analysis_id, findings } = await ask('analyze_logs', { text: DISK_FULL });
    expect(findings[0].evidence[0]).toMatchObject({ file: 'pasted', line: 26 });
    const around = { file: 'pasted', line: 26, before: 1, after: 0 };
    const { records } = await ask('query_logs', { analysis_id, around });
    expect(records.map(({ text }: { text: string }) => text)).toEqual(DISK_FULL.split('\n').slice(24, 26));
  });

  it('suggests calls that work without repeating the pasted text', async () => {
    const { ask } = await serve();
    const text = readFileSync(join(LOGS, 'etcd1.log'), 'utf8');
    const first = await ask('analyze_logs', { text, max_bytes: 4000 });
    expect(Buffer.byteLength(JSON.stringify(first))).toBeLessThanOrEqual(4000);
    const { see } = first.omissions.find(
      (omission: { see?: { tool: string } }) => omission.see?.tool === 'analyze_logs',
    );
    expect((await ask(see.tool, see.arguments)).summary.lines).toBe(first.summary.lines);
  });

  it.each([
    [{}, /"paths" is missing.*as "text"/],
    [{ paths: ['.'], text: 'a' }, /not both/],
    [{ text: ' \n' }, /"text" is empty/],
    [{ paths: ['-'] }, /only on the command line/],
    [{ paths: ['pasted:0123456789ab'] }, /no longer cached/],
  ])('rejects %j and keeps serving', async (args, message) => {
    const { server } = await serve();
    const result = await server.call('analyze_logs', args);
    expect(result.isError).toBe(true);
    expect(textOf(result)).toMatch(message);
    expect(await server.client.ping()).toEqual({});
  });

  it('finds the same in a bundle as in its folder, and reads around its evidence', async () => {
    const folder = temporaryFolder();
    writeFileSync(join(folder, 'bundle.zip'), zipOf(MEMBERS));
    const { ask } = await serve(folder);
    const { analysis_id, verdict, root, findings } = await ask('analyze_logs', { paths: ['bundle.zip'] });
    expect(verdict).toBe((await json('analyze LOGS')).verdict);
    const { file, line, text } = findings[0].evidence[0];
    expect([root, file]).toEqual([folder, 'bundle.zip/logs/etcd1.log']);
    for (const source of [{ analysis_id }, { paths: [file] }]) {
      const { records } = await ask('query_logs', { ...source, around: { file, line, before: 0, after: 0 } });
      expect(records[0].text).toContain(text.slice(0, 40));
    }
  });

  it('gives each record of large OTLP batches the line of its batch', async () => {
    const batch = (number: number) => {
      const logRecords = Array.from({ length: 8192 }, (_, i) => ({
        timeUnixNano: `${1_793_710_000_000 + number * 8192 + i}000000`,
        body: { stringValue: `request ${number}-${i} done` },
      }));
      return `${JSON.stringify({ resourceLogs: [{ scopeLogs: [{ logRecords }] }] })}\n`;
    };
    const folder = temporaryFolder();
    writeFileSync(join(folder, 'otlp.json'), batch(0) + batch(1));
    const { ask } = await serve(folder);
    const { analysis_id, summary, warnings } = await ask('analyze_logs', { paths: ['otlp.json'] });
    expect([summary.events, warnings]).toEqual([16_384, undefined]);
    const { records } = await ask('query_logs', { analysis_id, text: 'request 1-8191 ' });
    expect(records).toMatchObject([{ line: 2 }]);
  });

  it('does not read an analyzed file after it has become a link out of the allowed folders', async () => {
    const [folder, outside] = [temporaryFolder(), temporaryFolder()];
    writeFileSync(join(folder, 'db.log'), DISK_FULL);
    writeFileSync(join(outside, 'private.log'), DISK_FULL.replaceAll('batch', 'confidential'));
    const { server, ask } = await serve(folder);
    const { analysis_id } = await ask('analyze_logs', { paths: ['db.log'] });
    rmSync(join(folder, 'db.log'));
    symlinkSync(join(outside, 'private.log'), join(folder, 'db.log'));
    for (const args of [{}, { group_by: 'template' }, { around: { file: 'db.log', line: 3 } }]) {
      const answer = JSON.stringify(await server.call('query_logs', { analysis_id, ...args }));
      expect(answer).not.toContain('confidential');
      expect(answer).toContain('outside the allowed folders');
    }
  });
});
