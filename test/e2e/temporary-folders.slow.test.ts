// The temporary folders of experiments go with their owner, however it ends.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { removeAbandoned, TemporaryFolder } from '#common/temporary-folder';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { CLI, spawnCommand } from './built-program.ts';
import { RECORD } from './recording.ts';

const PATIENCE = { timeout: 120_000 };
const WAITS = "require('fs').writeFileSync('began', ''); setInterval(() => {}, 1000)";
const oursIn = (folder: string) => readdirSync(folder).filter((name) => name.startsWith('dsdebug-'));

function start(args: readonly string[], cwd: string, env: NodeJS.ProcessEnv) {
  const child = spawn(process.execPath, args, { cwd, env: { ...process.env, ...env } });
  onTestFinished(() => void child.kill('SIGKILL'));
  return child;
}

/** A process that owns a folder, and has no watcher. */
async function startOwner(parent: string) {
  const code = `const { TemporaryFolder } = require(${JSON.stringify(join(CLI, '../common/temporary-folder.js'))});
    globalThis.folder = new TemporaryFolder();
    fs.mkdirSync(folder.path + '/data/wal', { recursive: true });
    console.log(folder.path);
    process.stdin.resume()`;
  const child = start(['-e', code], parent, { TMPDIR: parent });
  return { child, path: String((await once(child.stdout, 'data'))[0]).trim() };
}

describe('the next temporary folder', () => {
  it('removes that of a dead process, and keeps those of live ones', async () => {
    const parent = temporaryFolder();
    using own = new TemporaryFolder(parent);
    const [dead, live] = await Promise.all([startOwner(parent), startOwner(parent)]);
    dead.child.kill('SIGKILL');
    await once(dead.child, 'exit');
    expect(existsSync(dead.path)).toBe(true);
    new TemporaryFolder(parent)[Symbol.dispose]();
    // Probing a folder must not free the lock that this process has on it.
    const last = await startOwner(parent);
    expect(
      oursIn(parent)
        .map((name) => join(parent, name))
        .sort(),
    ).toEqual([own.path, live.path, last.path].sort());
  });

  it('keeps a recording, a folder that is being made, and what a link leads to', async () => {
    const parent = temporaryFolder({ 'dsdebug-recording-a1/test.log': '', 'dsdebug-new/.owner': '' });
    const { child, path } = await startOwner(temporaryFolder());
    child.kill('SIGKILL');
    await once(child, 'exit');
    symlinkSync(path, join(parent, 'dsdebug-link'));
    removeAbandoned(parent);
    expect([oursIn(parent).length, existsSync(join(path, 'data'))]).toEqual([3, true]);
  });
});

describe.skipIf(process.platform === 'win32')('the folder of the preloads', () => {
  it('goes after its owner is killed, without another run', async () => {
    const [cwd, TMPDIR] = [temporaryFolder(), temporaryFolder()];
    const child = start([CLI, ...RECORD, '--instrument', '--', 'node', '-e', WAITS], cwd, { TMPDIR });
    await vi.waitFor(() => expect(readdirSync(cwd)).toContain('began'), PATIENCE);
    expect(oursIn(TMPDIR)).not.toEqual([]);
    child.kill('SIGKILL');
    await vi.waitFor(() => expect(oursIn(TMPDIR)).toEqual([]), PATIENCE);
  });

  it('goes when the host of the server hangs up, and the recording is finished', async () => {
    const cwd = temporaryFolder({
      'waits.cjs': WAITS,
      'system.yaml': 'instrument: true\ncommand: node waits.cjs',
    });
    const TMPDIR = temporaryFolder();
    const child = start([CLI, 'serve', cwd], cwd, { TMPDIR, DSDEBUG_SYSTEMS: `shop=${cwd}/system.yaml` });
    const send = (message: object) =>
      child.stdin.write(`${JSON.stringify({ jsonrpc: '2.0', ...message })}\n`);
    const clientInfo = { name: 'test', version: '1' };
    send({
      id: 1,
      method: 'initialize',
      params: { protocolVersion: '2025-06-18', capabilities: {}, clientInfo },
    });
    send({
      id: 2,
      method: 'tools/call',
      params: { name: 'run_experiment', arguments: { system: 'shop', repeat: 2 } },
    });
    await vi.waitFor(() => expect(readdirSync(cwd)).toContain('began'), PATIENCE);
    child.stdin.end();
    await once(child, 'exit');
    expect(oursIn(TMPDIR)).toEqual([]);
    const recording = readdirSync(cwd).find((name) => name.startsWith('recording-')) ?? '';
    expect(readFileSync(join(cwd, recording, 'unfinished/dsdebug-recording.json'), 'utf8')).toContain(
      'interrupted_at',
    );
  });

  it.each(['sandbox-'.repeat(12), 'é'.repeat(45)])(
    'has a socket if TMPDIR is too long for one: %s',
    (name) => {
      const cwd = temporaryFolder();
      const TMPDIR = join(temporaryFolder(), name);
      mkdirSync(TMPDIR);
      const command = ['node', '-p', "fs.mkdirSync('made'); os.tmpdir()"];
      const { stdout } = spawnCommand([...RECORD, '--instrument', '--', ...command], {
        cwd,
        env: { TMPDIR },
      });
      expect(stdout).toBe(`${TMPDIR}\n`);
      expect(readFileSync(join(cwd, 'run/wire.log'), 'utf8')).toContain('mkdir made');
    },
  );
});
