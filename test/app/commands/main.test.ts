import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { CLI, temporaryFolder } from './start-server.ts';

const GOLDEN = fileURLToPath(new URL('../golden', import.meta.url));
const PARTITION = join(GOLDEN, 'rabbitmq-network-partition', 'logs');

function run(...args: string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [CLI, ...args], { encoding: 'utf8' });
  return { status, stdout, stderr };
}

describe('dsdebug', () => {
  it('shows help and version', () => {
    expect(run('--version').stdout).toMatch(/^\d+\.\d+\.\d+\n$/);
    const { stdout } = run('--help');
    for (const command of [
      'analyze',
      'query',
      'trace',
      'check-history',
      'match',
      'templates',
      'memory',
      'doctor',
      'serve',
    ])
      expect(stdout).toContain(`  ${command} `);
    expect(run('query', '--help').stdout).toContain('Usage: dsdebug query');
  });

  it.each([
    [[], /Usage/],
    [['analyse'], /unknown command "analyse"; did you mean analyze\?/],
    [['analyze', '--log', 'x'], /unknown option --log; did you mean --logs\?/],
    [['analyze', '--logs', 'nothing-here.log'], /nothing-here\.log/],
    [['analyze', '--logs', PARTITION, '--since', 'noon'], /--since is not a valid time/],
    [['analyze', '--logs', PARTITION, '--fail-on', 'awful'], /--fail-on: unknown value "awful"/],
    [['templates'], /no file given/],
    [['analyze'], /no logs given\. Usage: dsdebug analyze --logs FOLDER/],
    [['query', '--text', 'x'], /no logs given/],
    [['trace'], /no logs given/],
    [['check-history'], /exactly one history file/],
    [['trace', PARTITION], /No spans/],
    [['trace', PARTITION, '--visualize', 'tree', '--output', 'x.txt'], /must end in \.html or \.svg/],
  ])('refuses %j with status 2 and says why on stderr', (args, message) => {
    const { status, stdout, stderr } = run(...args);
    expect(status).toBe(2);
    expect(stdout).toBe('');
    expect(stderr).toMatch(message);
  });
});

describe('dsdebug analyze', () => {
  it('accepts an expanded glob, and sets the exit status by severity', () => {
    const files = ['rmq1.log', 'rmq2.log', 'rmq3.log'].map((name) => join(PARTITION, name));
    const plain = run('analyze', '--logs', ...files);
    expect(plain).toMatchObject({ status: 0, stderr: '' });
    expect(plain.stdout).toMatch(/^\*\*/);
    expect(plain.stdout).not.toContain('\u001b');
    const { findings } = JSON.parse(run('analyze', '--logs', ...files, '--json').stdout);
    expect(findings.length).toBeGreaterThan(0);
    expect(run('analyze', '--logs', ...files, '--fail-on', 'info').status).toBe(1);
  });

  it('exits cleanly when the reader closes the pipe', () => {
    const script = `"${process.execPath}" "${CLI}" query "${PARTITION}" --limit 500 --max-bytes 40000 | head -c 1`;
    const { status, stderr } = spawnSync('sh', ['-c', script], { encoding: 'utf8' });
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  });

  it('stays quiet on a healthy cluster', () => {
    const logs = join(GOLDEN, 'etcd-healthy-rolling-restart', 'logs');
    expect(run('analyze', '--logs', logs, '--fail-on', 'high').status).toBe(0);
  });

  it('writes a report', () => {
    const report = join(temporaryFolder(), 'report.html');
    expect(run('analyze', '--logs', PARTITION, '--report', report).stdout).toContain(`Report: ${report}`);
  });
});

describe('dsdebug query', () => {
  it('prints JSON with --json, and the context of a line with --around', () => {
    const found = JSON.parse(run('query', PARTITION, '--levels', 'error', '--limit', '1', '--json').stdout);
    const [record] = found.records;
    const around = run(
      'query',
      PARTITION,
      '--around',
      `${record.file}:${record.line}`,
      '--before',
      '1',
      '--after',
      '1',
    );
    expect(around.stdout).toContain(`${record.file}:${record.line}  `);
  });
});

describe('dsdebug check-history', () => {
  it('distinguishes valid from invalid histories, by exit status on request', () => {
    const row = (process: number, type: string, f: string, value: number | null) =>
      JSON.stringify({ process, type, f, value });
    const write = [row(0, 'invoke', 'write', 1), row(0, 'ok', 'write', 1), row(1, 'invoke', 'read', null)];
    const folder = temporaryFolder();
    const file = (value: number | null): string => {
      const path = join(folder, `read-${value}.jsonl`);
      writeFileSync(path, [...write, row(1, 'ok', 'read', value)].join('\n'));
      return path;
    };
    expect(run('check-history', file(1), '--fail-on-invalid')).toMatchObject({ status: 0, stderr: '' });
    expect(run('check-history', file(null)).stdout).toMatch(/^\*\*invalid: process 1 \(line 4\) read nil/);
    const broken = run('check-history', file(null), '--fail-on-invalid', '--json');
    expect(broken.status).toBe(1);
    expect(JSON.parse(broken.stdout)).toMatchObject({ verdict: 'invalid', model: 'register' });
  });
});

describe('dsdebug templates', () => {
  it('gives one row for every line', () => {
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
    const rows = run('templates', file, '--jsonl')
      .stdout.trim()
      .split('\n')
      .map((row) => JSON.parse(row));
    expect(rows.map((row) => row.line)).toEqual([1, 2, 3, 4, 5, 6]);
    expect(rows[0].template_id).toBe(rows[1].template_id);
    expect(rows[0].template_id).not.toBe(rows[5].template_id);
  });
});

describe('dsdebug doctor', () => {
  it('passes its checks and prints the host configuration', () => {
    const { status, stdout } = run('doctor', GOLDEN);
    expect(status).toBe(0);
    expect(stdout).toContain(GOLDEN);
    expect(stdout).toContain('claude mcp add dsdebug');
    expect(stdout).toContain(CLI);
  });
});

describe.skipIf(spawnSync('prlimit', ['--version']).status !== 0)('a report on a full disk', () => {
  it('is an error that leaves the earlier report intact', () => {
    const folder = temporaryFolder();
    const logs = fileURLToPath(new URL('../../sessions/etcd-leader-cut-off/logs', import.meta.url));
    const args = [CLI, 'analyze', logs, '--report', 'report.md'];
    expect(spawnSync(process.execPath, args, { cwd: folder }).status).toBe(0);
    const before = readFileSync(join(folder, 'report.md'), 'utf8');
    const limited = spawnSync('prlimit', ['--fsize=1000', process.execPath, ...args], {
      cwd: folder,
      encoding: 'utf8',
    });
    expect(limited).toMatchObject({ status: 2, stderr: expect.stringContaining('cannot write') });
    expect(readFileSync(join(folder, 'report.md'), 'utf8')).toBe(before);
    expect(readdirSync(folder)).toEqual(['report.md']);
  });
});
