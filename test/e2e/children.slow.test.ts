// Every child has its preload, whatever its parent does to the environment.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { hasPython, recordIn } from './instrumented.ts';

const PYTHON = spawnSync('python3', ['-c', 'import sys; print(sys.executable)'], {
  encoding: 'utf8',
}).stdout?.trim();
const NODE = process.execPath;
/** Each makes the folder that its last argument names. */
const CHILDREN = {
  'child.cjs': "require('fs').mkdirSync(process.argv.at(-1)); if (process.connected) process.disconnect()",
  'child.py': 'import os, sys; os.mkdir(sys.argv[-1])',
};

const madeIn = (wire: string) =>
  Array.from(wire.matchAll(/#\d+: mkdir ([\w-]+)/g), ([, name]) => name).sort();

describe.skipIf(process.platform === 'win32')('a parent in Node.js', () => {
  const STARTS = {
    spawn: "await once(cp.spawn(node, ['child.cjs', name], { env }), 'exit')",
    fork: "await once(cp.fork('child.cjs', [name], { env, execArgv: [] }), 'exit')",
    exec: "await once(cp.exec([node, 'child.cjs', name].join(' '), { env }), 'exit')",
    spawnSync: "cp.spawnSync(node, ['child.cjs', name], { env })",
    execSync: "cp.execSync([node, 'child.cjs', name].join(' '), { env })",
    execFileSync: "cp.execFileSync(node, ['child.cjs', name], { env })",
    'worker-env': "await once(new Worker('./child.cjs', { env, argv: [name] }), 'exit')",
    'worker-both': "await once(new Worker('./child.cjs', { env, execArgv: [], argv: [name] }), 'exit')",
    ...(hasPython && {
      python: "await once(cp.spawn(python, ['child.py', name], { env }), 'exit')",
      isolated: "await once(cp.spawn(python, ['-I', 'child.py', name]), 'exit')",
      'isolated-sync': "cp.spawnSync(python, ['-BEm', 'child', name])",
    }),
    ...(hasPython && {
      line: "await once(cp.exec(['cd . && A=b PYTHONPATH=.', python, 'child.py', name].join(' ')), 'exit')",
      'line-sync': "cp.execSync(['export PYTHONPATH=\"$PWD\";', python, 'child.py', name].join(' '))",
      'line-twice':
        "cp.execSync(['PYTHONPATH=. true; NODE_OPTIONS= PYTHONPATH=.', python, 'child.py', name].join(' '))",
      env: "cp.spawnSync('env', ['PYTHONPATH=.', python, 'child.py', name])",
    }),
    deleted: "delete process.env.NODE_OPTIONS; cp.spawnSync(node, ['child.cjs', name])",
    'worker-plain': "await once(new Worker('./child.cjs', { argv: [name] }), 'exit')",
    'worker-shared':
      "await once(new Worker('./child.cjs', { env: SHARE_ENV, execArgv: [], argv: [name] }), 'exit')",
    cluster: "cluster.setupPrimary({ exec: 'child.cjs', args: [name] }); await once(cluster.fork(), 'exit')",
    execve: "process.execve(node, [node, 'child.cjs', name], env)",
  };
  const parent = (body: string) => `import * as cp from 'node:child_process';
    import cluster from 'node:cluster';
    import { once } from 'node:events';
    import { SHARE_ENV, Worker } from 'node:worker_threads';
    const [node, python, env] = ${JSON.stringify([NODE, PYTHON, { ROLE: 'a' }])};
    ${body}`;

  it('passes the preloads on in every way of starting a child', () => {
    const starts = Object.entries(STARTS).map(([name, code]) => `{ const name = '${name}'; ${code} }`);
    const cwd = temporaryFolder({ ...CHILDREN, 'parent.mjs': parent(starts.join('\n')) });
    expect(madeIn(recordIn(cwd, ['--', NODE, 'parent.mjs']).wire)).toEqual(Object.keys(STARTS).sort());
  });

  it('and its children see what they would without them', () => {
    const cwd = temporaryFolder({
      'show.cjs': "require('fs').writeSync(1, JSON.stringify([process.env, process.execArgv]) + '\\n')",
      'parent.mjs': parent(`
        cp.spawnSync(node, ['show.cjs'], { env: { ...env, NODE_OPTIONS: '--no-warnings' }, stdio: 'inherit' });
        await once(new Worker('./show.cjs', { env }), 'exit');
        await once(new Worker('./show.cjs', { env, execArgv: ['--no-warnings'] }), 'exit');
        class Pool extends Worker { size = 2 }
        const pool = new Pool('', { env, eval: true });
        console.log(pool instanceof Pool, pool instanceof Worker, pool.size, Worker.name, Worker.prototype.constructor === Worker);
        const shown = ['-I', '-c', 'import os; print(os.environ.get("PYTHONPATH"), os.environ.get("NODE_OPTIONS"))'];
        if (python) console.log(cp.spawn(python, shown, { env }).spawnargs, String(cp.execFileSync(python, shown, { env })));
        for (const args of [[node, 'words'], [node, [], 5], [node, [], []], [5]])
          try { cp.spawnSync(...args) } catch (error) { console.log(error.message) }`),
    });
    const plain = spawnSync(NODE, ['parent.mjs'], { cwd, encoding: 'utf8' });
    expect(plain.stdout).toContain('"ROLE":"a"');
    expect(recordIn(cwd, ['--', NODE, 'parent.mjs']).stdout).toBe(plain.stdout);
  });

  it("passes them to a server of the MCP SDK's stdio client", () => {
    const sdk = fileURLToPath(import.meta.resolve('@modelcontextprotocol/sdk/client/stdio.js'));
    const code = `const { StdioClientTransport } = require(${JSON.stringify(sdk)});
      new StdioClientTransport({ command: process.execPath, args: ['child.cjs', 'served'] }).start()`;
    expect(madeIn(recordIn(temporaryFolder(CHILDREN), ['--', NODE, '-e', code]).wire)).toEqual(['served']);
  });
});

describe.runIf(hasPython && process.platform !== 'win32')('a parent in Python', () => {
  const STARTS = {
    run: 'subprocess.run([python, "child.py", name], env={})',
    bytes: 'subprocess.run([python, "child.py", name], env={b"PYTHONPATH": b"."})',
    node: 'subprocess.run([node, "child.cjs", name], env={})',
    shell: 'subprocess.run(f"{python} child.py {name}", shell=True, env={})',
    isolated: 'subprocess.run([python, "-X", "utf8", "-IS", "child.py", name])',
    spawn: 'os.waitpid(os.posix_spawn(python, [python, "child.py", name], {}), 0)',
    spawnve: 'os.spawnve(os.P_WAIT, python, [python, "-E", "child.py", name], {})',
    asyncio: 'asyncio.run(in_loop(name))',
    'system-path': 'os.system(f"PYTHONPATH=. {python} child.py {name}")',
    'shell-path': 'subprocess.run(f"cd . && PYTHONPATH=. {python} child.py {name}", shell=True)',
    'sh-path': 'subprocess.run(["sh", "-c", f"export PYTHONPATH=\'.\'; {python} child.py {name}"])',
    system: 'os.system(f"PYTHONPATH=. python3 child.py {name}")',
    cleared: 'os.environ.clear(); subprocess.run([python, "child.py", name])',
    'cleared-system': 'os.system(f"{node} child.cjs {name}")',
    multiprocessing:
      'child = multiprocessing.get_context("spawn").Process(target=make, args=[name]); child.start(); child.join()',
    execv: 'os.execv(python, [python, "child.py", name])',
  };

  it.each([[], ['-I']])('passes the preloads on in every way of starting a child: python %s', (...flags) => {
    const parent = `import asyncio, multiprocessing, os, subprocess
node, python = ${JSON.stringify([NODE, PYTHON])}
def make(name): os.mkdir(name)
async def in_loop(name): await (await asyncio.create_subprocess_exec(python, "child.py", name, env={})).wait()
if __name__ == "__main__":
${Object.entries(STARTS)
  .map(([name, code]) => `    name = "${name}"; ${code}`)
  .join('\n')}`;
    const cwd = temporaryFolder({ ...CHILDREN, 'parent.py': parent });
    const { wire } = recordIn(cwd, ['--', 'sh', '-c', `python3 ${flags.join(' ')} parent.py`]);
    expect(madeIn(wire)).toEqual(Object.keys(STARTS).sort());
  });

  it('keeps a variable that only the C library has', () => {
    const code = 'import os, subprocess; os.putenv("ROLE", "a"); subprocess.run(["printenv", "ROLE"])';
    expect(recordIn(temporaryFolder(), ['--', PYTHON, '-c', code]).stdout).toBe('a\n');
  });
});

describe.runIf(hasPython && process.platform !== 'win32')('Python with -I, -E or -S', () => {
  const SHOW = `import os, sys
print(sys.flags, sys.argv, sys.orig_argv[-2:], sys.path, sorted(globals()), globals().get("__file__"), __name__)
if sys.argv[-1] == "fails": 1 / 0
os.makedirs("made", exist_ok=True)
sys.exit(3)`;
  const LINES = [
    '-I show.py a',
    '-E -W ignore show.py -I',
    '-S -u show.py a',
    '-Em show a',
    '-I -c "$(cat show.py)" a',
    '-Ic "$(cat show.py)" a',
    '-I app a',
    '-I show.py fails',
    '-I broken.py',
    '-I missing.py',
    '-uc "$(cat show.py)" -I',
    'show.py -I',
  ];

  it('runs its program as it does without the preload', () => {
    const script = LINES.map((line) => `python3 ${line} 2>&1; echo "status $?"`).join('\n');
    const cwd = temporaryFolder({
      'show.py': SHOW,
      'app/__main__.py': SHOW,
      'broken.py': 'x = (',
      'all.sh': script,
    });
    const env = { PYTHONUNBUFFERED: '1' };
    const plain = spawnSync('sh', ['all.sh'], { cwd, env: { ...process.env, ...env }, encoding: 'utf8' });
    const { stdout, wire } = recordIn(cwd, ['--', 'sh', 'all.sh'], env);
    expect(stdout).toBe(plain.stdout);
    expect(madeIn(wire)).toHaveLength(plain.stdout.split('status 3').length - 1);
  });
});
