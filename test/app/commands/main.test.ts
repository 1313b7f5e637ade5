import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { builtFile } from '#common/package-files';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { runCommand } from '../run-command.ts';

const GOLDEN = fileURLToPath(new URL('../../golden', import.meta.url));
const PARTITION = join(GOLDEN, 'rabbitmq-network-partition', 'logs');

const run = (...args: string[]) => runCommand(args);

describe('dsdebug', () => {
  it('shows help and version', async () => {
    expect((await run('--version')).stdout).toMatch(/^\d+\.\d+\.\d+\n$/);
    const { stdout } = await run('--help');
    for (const command of [
      'analyze',
      'query',
      'diff',
      'trace',
      'check-history',
      'match',
      'templates',
      'memory',
      'doctor',
      'serve',
    ])
      expect(stdout).toContain(`  ${command} `);
    expect((await run('query', '--help')).stdout).toContain('Usage: dsdebug query');
  });

  it.each([
    [[], /Usage/],
    [['analyse'], /unknown command 'analyse' \(Did you mean analyze\?\)/],
    [['analyze', '--log', 'x'], /unknown option '--log' \(Did you mean --logs\?\)/],
    [['analyze', '--logs', 'nothing-here.log'], /nothing-here\.log/],
    [['analyze', '--logs', PARTITION, '--since', 'noon'], /--since is not a valid time/],
    [['analyze', '--logs', PARTITION, '--fail-on', 'awful'], /--fail-on: unknown value "awful"/],
    [['templates'], /missing required argument 'FILE'/],
    [['analyze'], /no logs given\. Usage: dsdebug analyze --logs FOLDER/],
    [['query', '--text', 'x'], /no logs given/],
    [['diff'], /missing required argument 'BAD'/],
    [['diff', PARTITION], /either .*--baseline.*--where/],
    [['trace'], /no logs given/],
    [['check-history'], /missing required argument 'FILE'/],
    [['trace', PARTITION], /No spans/],
    [['trace', PARTITION, '--visualize', 'tree', '--output', 'x.txt'], /must end in \.html or \.svg/],
  ])('refuses %j with status 2 and says why on stderr', async (args, message) => {
    const { status, stdout, stderr } = await run(...args);
    expect(status).toBe(2);
    expect(stdout).toBe('');
    expect(stderr).toMatch(message);
  });
});

describe('dsdebug analyze', () => {
  it('accepts an expanded glob, and sets the exit status by severity', async () => {
    const files = ['rmq1.log', 'rmq2.log', 'rmq3.log'].map((name) => join(PARTITION, name));
    const plain = await run('analyze', '--logs', ...files);
    expect(plain).toMatchObject({ status: 0, stderr: '' });
    expect(plain.stdout).toMatch(/^Root cause: /);
    expect(plain.stdout).not.toContain('\u001b');
    const { findings } = JSON.parse((await run('analyze', '--logs', ...files, '--json')).stdout);
    expect(findings.length).toBeGreaterThan(0);
    expect((await run('analyze', '--logs', ...files, '--fail-on', 'info')).status).toBe(1);
  });

  it('stays quiet on a healthy cluster', async () => {
    const logs = join(GOLDEN, 'etcd-healthy-rolling-restart', 'logs');
    expect((await run('analyze', '--logs', logs, '--fail-on', 'high')).status).toBe(0);
  });

  it('writes a report', async () => {
    const report = join(temporaryFolder(), 'report.html');
    expect((await run('analyze', '--logs', PARTITION, '--report', report)).stdout).toContain(
      `Report: ${report}`,
    );
  });
});

describe('dsdebug query', () => {
  it('prints JSON with --json, and the context of a line with --around', async () => {
    const found = JSON.parse(
      (await run('query', PARTITION, '--levels', 'error', '--limit', '1', '--json')).stdout,
    );
    const [record] = found.records;
    const around = await run(
      'query',
      PARTITION,
      '--around',
      `${record.file}:${record.line}`,
      '--before',
      '1',
      '--after',
      '1',
    );
    expect(around.stdout).toContain(`${record.file}:${record.line} | `);
  });
});

describe('dsdebug check-history', () => {
  it('distinguishes valid from invalid histories, by exit status on request', async () => {
    const row = (process: number, type: string, f: string, value: number | null) =>
      JSON.stringify({ process, type, f, value });
    const write = [row(0, 'invoke', 'write', 1), row(0, 'ok', 'write', 1), row(1, 'invoke', 'read', null)];
    const folder = temporaryFolder();
    const file = (value: number | null): string => {
      const path = join(folder, `read-${value}.jsonl`);
      writeFileSync(path, [...write, row(1, 'ok', 'read', value)].join('\n'));
      return path;
    };
    expect(await run('check-history', file(1), '--fail-on-invalid')).toMatchObject({ status: 0, stderr: '' });
    expect((await run('check-history', file(null))).stdout).toMatch(
      /^Verdict: invalid\. process 1 \(line 4\) read nil/,
    );
    const broken = await run('check-history', file(null), '--fail-on-invalid', '--json');
    expect(broken.status).toBe(1);
    expect(JSON.parse(broken.stdout)).toMatchObject({ verdict: 'invalid', model: 'register' });
  });

  it('fails the gate if the verdict is unknown', async () => {
    const add = (type: string) => JSON.stringify({ process: 0, type, f: 'add', value: 1 });
    const path = join(temporaryFolder({ 'h.jsonl': `${add('invoke')}\n${add('ok')}` }), 'h.jsonl');
    const { status, stdout } = await run('check-history', path, '--model', 'set', '--fail-on-invalid');
    expect([status, stdout]).toEqual([1, expect.stringContaining('unknown')]);
  });
});

describe('dsdebug templates', () => {
  it.each([
    ['one line', ''],
    ['a stack trace', '\njava.io.IOException: full\n\tat a.B.c(B.java:1)'],
  ])('counts a record of %s in two files once, and gives both their rows', async (_name, trace) => {
    const start = '2026-03-01T10:00:00.250Z INFO server started\n';
    const error = `2026-03-01T10:00:01.250Z ERROR disk is full${trace}\n`;
    const stop = '2026-03-01T10:00:02.250Z INFO shutting down now\n';
    const folder = temporaryFolder({ 'combined.log': start + error + stop, 'error.log': error });
    const alone = await run('templates', join(folder, 'combined.log'));
    expect((await run('templates', folder)).stdout).toBe(alone.stdout);

    const templates = (await run('templates', folder, '--jsonl')).stdout
      .trim()
      .split('\n')
      .map((row) => JSON.parse(row).template);
    const length = error.trim().split('\n').length;
    expect(templates).toHaveLength(2 + 2 * length);
    expect(templates.slice(-length)).toEqual(templates.slice(1, 1 + length));
  });

  it('gives one row for every line', async () => {
    const file = join(temporaryFolder(), 'app.log');
    const lines = [
      '10:00:00 INFO user 17 logged in',
      '10:00:01 INFO user 18 logged in',
      '',
      'java.lang.Error: x',
      '\tat a.B(C.java:1)',
      '10:00:02 WARN disk full',
    ];
    writeFileSync(file, `${lines.join('\n')}\n`);
    const rows = (await run('templates', file, '--jsonl')).stdout
      .trim()
      .split('\n')
      .map((row) => JSON.parse(row));
    expect(rows.map((row) => row.line)).toEqual([1, 2, 3, 4, 5, 6]);
    expect(rows[0].template_id).toBe(rows[1].template_id);
    expect(rows[0].template_id).not.toBe(rows[5].template_id);
  });
});

describe('dsdebug doctor in the home folder', () => {
  async function doctor(...folders: string[]) {
    const home = temporaryFolder({ 'logs/app.log': '' });
    const env = { HOME: home, DSDEBUG_DB: join(home, 'memory.db') };
    return { home, ...(await runCommand(['doctor', ...folders], { cwd: home, env })) };
  }

  it('warns that nothing is allowed', async () => {
    expect(await doctor()).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/warn allowed folder: No folder was given.*Replace \/path\/to\/logs/s),
    });
  });

  it('fails for a missing folder, and prints absolute paths', async () => {
    const { home, status, stdout } = await doctor('logs', 'typo');
    expect(status).toBe(2);
    expect(stdout).toContain(`BAD  allowed folder: ${home}/typo`);
    expect(JSON.parse(/^\{.*^\}/ms.exec(stdout)?.[0] ?? '').mcpServers.dsdebug).toEqual({
      command: process.execPath,
      args: [fileURLToPath(builtFile('cli.js')), 'serve', `${home}/logs`, `${home}/typo`],
    });
  });
});
