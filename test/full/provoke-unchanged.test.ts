// `dsdebug provoke` in front of a command, without a system file or a tap.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { spawnCommand } from '../e2e/built-program.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';

const session = (name) =>
  readFileSync(new URL(`../../sessions/agents-share-files/${name}`, import.meta.url), 'utf8');
const AGENTS = { 'agent.mjs': session('agent.mjs'), 'agents.test.mjs': session('agents.test.mjs') };

function provoke(files, options, ...command) {
  const cwd = temporaryFolder(files);
  return {
    cwd,
    ...spawnCommand(['provoke', '--port', '0', '--out', 'run', ...options, '--', ...command], { cwd }),
  };
}

describe.runIf(process.platform === 'linux')('dsdebug provoke without set-up', () => {
  it('names the two lines that race, once', () => {
    const { status, stdout, stderr } = provoke(AGENTS, ['--json', '--max-runs', '70'], 'node', '--test');
    expect([status, JSON.parse(stdout).failures]).toMatchObject([
      1,
      [
        {
          faults: [
            { action: 'hold', at: 'agent.mjs:9', until: { on: 'exists TMP/lint.claim', at: 'agent.mjs:8' } },
          ],
          overtaken: true,
        },
      ],
    ]);
    expect(stderr).toMatch(
      /failed with .*done 2 times.*found .*\(agent.mjs:9\) until agent(?:-2)?'s .*\(agent.mjs:8\)/s,
    );
  });

  it.each([
    [['wait.mjs'], true],
    [['-e', 'setTimeout(() => {}, 1000)'], true],
    [['--allow-net', 'wait.mjs'], false],
  ])('names a program if --permission keeps its preload out: %j', (args, isNamed) => {
    const files = { 'wait.mjs': 'setTimeout(() => {}, 1000)' };
    const { status, stdout } = provoke(files, [], 'node', '--permission', ...args);
    expect([status, stdout.includes('they ran under --permission')]).toEqual([isNamed ? 2 : 0, isNamed]);
  });

  it('says if the command passes only without the preloads', () => {
    const files = { 'check.mjs': 'process.exit(process.env.NODE_OPTIONS?.includes(".dsdebug") ? 1 : 0)' };
    const { status, stderr } = provoke(files, [], 'node', 'check.mjs');
    expect([status, stderr]).toEqual([2, expect.stringMatching(/without the preloads/)]);
  });

  it('names a connection that it cannot see, with the tap to add', async () => {
    await using server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address();
    const files = { 'check.sh': `exec 3<>/dev/tcp/127.0.0.1/${port}; sleep 1` };
    const { status, stdout } = provoke(files, [], 'bash', 'check.sh');
    expect([status, stdout]).toEqual([
      2,
      expect.stringMatching(`to port ${port}.*--tap server=\\d+:${port}`),
    ]);
  });

  it('names a program whose script has replaced the variable of its preload', () => {
    const files = {
      'wait.mjs': 'setTimeout(() => {}, 1000)',
      'test.sh': `NODE_OPTIONS=--no-warnings '${process.execPath}' wait.mjs`,
    };
    const { status, stdout } = provoke(files, [], 'sh', 'test.sh');
    expect([status, stdout]).toEqual([2, expect.stringContaining('their NODE_OPTIONS was replaced: wait.')]);
  });

  it('gives no all-clear if only one of its programs had the preload, however small the budget', () => {
    const files = {
      ...AGENTS,
      'agent.mjs': AGENTS['agent.mjs'].replace("'w' }", "'wx' }"),
      'wait.mjs': 'setTimeout(() => {}, 500)',
      'test.sh': `node agents.test.mjs && NODE_OPTIONS= '${process.execPath}' wait.mjs`,
    };
    const { status, stdout } = provoke(files, ['--max-runs', '4'], 'sh', 'test.sh');
    expect([status, stdout]).toEqual([
      2,
      expect.stringMatching(/^No all-clear.* in 4 runs.*was removed from their environment: wait/),
    ]);
  });

  it('masks the passphrase of a database', () => {
    const cwd = temporaryFolder({
      'open.mjs': `const database = new (await import('node:sqlite')).DatabaseSync(':memory:');
        for (const sql of ["PRAGMA key='sesame'", 'pragma main.rekey = "sesame"', "ATTACH '' AS b KEY 'sesame'"]) database.exec(sql);`,
    });
    spawnCommand(['record', '--instrument', '--port', '0', '--out', 'run', '--', 'node', 'open.mjs'], {
      cwd,
    });
    const wire = readFileSync(join(cwd, 'run/wire.log'), 'utf8');
    expect([wire.match(/REDACTED/g).length, wire.includes('sesame')]).toEqual([3, false]);
  });

  it('records of a file neither its content nor a checksum that is the same elsewhere', () => {
    const files = {
      'pin\u2028.txt': '4711',
      'read.mjs': "(await import('node:fs')).readFileSync('pin\\u2028.txt')",
    };
    const marks = [1, 2].map(() => {
      const cwd = temporaryFolder(files);
      spawnCommand(['record', '--instrument', '--port', '0', '--out', 'run', '--', 'node', 'read.mjs'], {
        cwd,
      });
      return / 4 bytes (\w{6}) /.exec(readFileSync(join(cwd, 'run/wire.log'), 'utf8'))[1];
    });
    expect(marks[0]).not.toBe(marks[1]);
  });
});
