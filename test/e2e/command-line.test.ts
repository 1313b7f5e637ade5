import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { CLI, spawnCommand } from './built-program.ts';

const GOLDEN = fileURLToPath(new URL('../golden', import.meta.url));
const PARTITION = join(GOLDEN, 'rabbitmq-network-partition', 'logs');
const LOGS = fileURLToPath(new URL('../../sessions/etcd-leader-cut-off/logs', import.meta.url));

describe('the built command', () => {
  it('reads standard input and process substitutions beside a file, and sets the exit status', () => {
    const folder = temporaryFolder();
    const script = `cat "$LOGS/etcd1.log" | "$0" "$1" analyze - <(gzip -c "$LOGS/etcd2.log") "$LOGS/etcd3.log" --json --fail-on info`;
    const { status, stdout, stderr } = spawnSync('bash', ['-c', script, process.execPath, CLI], {
      cwd: folder,
      encoding: 'utf8',
      env: { ...process.env, LOGS, TMPDIR: folder },
    });
    expect({ status, stderr, left: readdirSync(folder) }).toEqual({ status: 1, stderr: '', left: [] });
    const { summary, findings } = JSON.parse(stdout);
    expect(summary.files).toBe(3);
    expect(findings[0]).toMatchObject({ pattern: 'network-partition', culprits: ['etcd3'] });
  });

  it('exits cleanly when the reader closes the pipe', () => {
    const script = `"${process.execPath}" "${CLI}" query "${PARTITION}" --limit 500 --max-bytes 40000 | head -c 1`;
    const { status, stderr } = spawnSync('sh', ['-c', script], { encoding: 'utf8' });
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  });
});

describe('dsdebug doctor', () => {
  it('passes its checks and prints the host configuration', () => {
    const { status, stdout } = spawnCommand(['doctor', GOLDEN]);
    expect(status).toBe(0);
    expect(stdout).toContain(GOLDEN);
    expect(stdout).toContain('claude mcp add dsdebug');
    expect(stdout).toContain(CLI);
  });
});
