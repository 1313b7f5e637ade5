// Shell lines that replace the variable of a preload.
import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, readFileSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { CLI, spawnCommand } from './built-program.ts';
import { RECORD } from './recording.ts';

const has = (program: string, ...args: string[]) => spawnSync(program, args).status === 0;
const hasPython = has('python3', '-c', 'import sys; sys.exit(sys.version_info < (3, 10))');
const NODE_LINE = 'NODE_OPTIONS=--expose-gc node work.cjs';
const PYTHON_LINE = 'PYTHONPATH=lib python3 work.py';
/** Each program fails without the value that its line sets. */
const FILES = {
  'work.cjs': "gc(); require('fs').mkdirSync('made')",
  'work.py': "import os, sys, own; os.mkdir('made'); print(sys.prefix, sys.executable)",
  'test_work.py': "import os, own\ndef test_work(): os.mkdir('made')",
  'lib/own.py': '',
  'package.json': JSON.stringify({ scripts: { test: NODE_LINE, outer: 'NODE_OPTIONS= npm test' } }),
  Makefile: `test:\n\t${PYTHON_LINE}\n`,
  'system.yaml': `command: ${NODE_LINE}`,
};

function recordIn(cwd: string, args: readonly string[], env = {}) {
  const { status, stdout, stderr } = spawnCommand([...RECORD, '--instrument', ...args], {
    cwd,
    env,
    timeout: 60_000,
  });
  expect(status, stdout + stderr).toBe(0);
  const log = join(cwd, 'run/wire.log');
  return { stdout, wire: existsSync(log) ? readFileSync(log, 'utf8') : '' };
}

const record = (...command: string[]) => recordIn(temporaryFolder(FILES), ['--', ...command]);
const withChildren = (code: string) => ['node', '-e', `const line = '${NODE_LINE}'; child_process.${code}`];

describe.skipIf(process.platform === 'win32')('a shell line that replaces the variable of a preload', () => {
  it.each([
    ['sh', '-c', NODE_LINE],
    ['sh', '-c', `export ${NODE_LINE.replace(' ', '; ')}`],
    ['env', ...NODE_LINE.split(' ')],
    ['npm', 'test'],
    ['npm', 'run', 'outer'],
    withChildren('exec(line)'),
    withChildren(
      "fork('work.cjs', { execArgv: ['--expose-gc'], env: { ...process.env, NODE_OPTIONS: undefined } })",
    ),
    withChildren('execSync(line)'),
    withChildren("spawnSync('sh', ['-c', line])"),
    withChildren("execFileSync('sh', ['-c', line], { env: Object.create(process.env) })"),
  ])('keeps that of Node.js: %s %s %s', (...command) => {
    expect(record(...command).wire).toContain('mkdir made');
  });

  it.runIf(hasPython)('puts that of Python before a folder with a sitecustomize, which still runs', () => {
    const cwd = temporaryFolder({ ...FILES, 'lib/sitecustomize.py': "print('customized')" });
    const { wire, stdout } = recordIn(cwd, [
      '--',
      'sh',
      '-c',
      'PYTHONPATH="lib:$PYTHONPATH" python3 work.py',
    ]);
    expect([wire, stdout]).toEqual([
      expect.stringContaining('mkdir made'),
      expect.stringContaining('customized'),
    ]);
  });

  it('keeps it in a system file', () => {
    expect(recordIn(temporaryFolder(FILES), ['--system', 'system.yaml']).wire).toContain('mkdir made');
  });

  it
    .runIf(hasPython)
    .for([
      ['sh', '-c', PYTHON_LINE],
      ['make'],
      ['env', 'PYTHONPATH=lib', 'pytest'],
      ['python3', '-c', `import subprocess; subprocess.run('${PYTHON_LINE}', shell=True, check=True)`],
    ])('keeps that of Python: %j', (command, { skip }) => {
    skip(['make', 'pytest'].some((program) => command.includes(program) && !has(program, '--version')));
    expect(record(...command).wire).toContain('mkdir made');
  });

  it.runIf(hasPython)('finds a virtual environment, on the path or activated by the script', () => {
    const venv = join(temporaryFolder(), 'venv');
    spawnSync('python3', ['-m', 'venv', '--without-pip', venv]);
    const env = { PATH: `${venv}/bin:${process.env.PATH}` };
    const onPath = recordIn(temporaryFolder(FILES), ['--', 'sh', '-c', PYTHON_LINE], env);
    const activated = record('sh', '-c', `. '${venv}/bin/activate'; ${PYTHON_LINE}`);
    expect(onPath.wire).toContain('mkdir made');
    for (const { stdout } of [onPath, activated]) expect(stdout).toContain(`${venv} ${venv}/bin/python3`);
  });

  it.each(['exec ', ''])('passes a shim that starts the first other node on the path: %s', (exec) => {
    const shim = `#!/bin/sh
      IFS=:
      for entry in $PATH; do
        [ -x "$entry/node" ] && [ "$entry/node" != "$0" ] && { ${exec}"$entry/node" "$@"; exit; }
      done`;
    const cwd = temporaryFolder({ ...FILES, "it's here/node": shim });
    chmodSync(join(cwd, "it's here/node"), 0o700);
    const env = { PATH: `${cwd}/it's here:${process.env.PATH}` };
    expect(recordIn(cwd, ['--', 'sh', '-c', NODE_LINE], env).wire).toContain('mkdir made');
  });

  it('keeps it under a nested dsdebug', () => {
    const cwd = temporaryFolder(FILES);
    const inner = `'${process.execPath}' '${CLI}' record --instrument --port 0 --out inner -- sh -c '${NODE_LINE}'`;
    recordIn(cwd, ['--', 'sh', '-c', inner]);
    expect(readFileSync(join(cwd, 'inner/wire.log'), 'utf8')).toContain('mkdir made');
  });

  it('makes no missing program seem to exist', () => {
    const PATH = temporaryFolder({ python3: 'not executable' });
    symlinkSync(process.execPath, join(PATH, 'node'));
    const line = 'command -v python3 || command -v pytest || echo missing';
    expect(recordIn(temporaryFolder(), ['--', '/bin/sh', '-c', line], { PATH }).stdout).toBe('missing\n');
    const code =
      "execSync('command -v node || echo missing', { env: { ...process.env, PATH: '/none' }, stdio: 'inherit' })";
    expect(record(...withChildren(code)).stdout).toBe('missing\n');
  });

  it('leaves a direct start its path, its name and variables with odd names', () => {
    const print = "console.log(process.argv0, process.env['a.b'], process.env.PATH)";
    const code = `spawn('node', ['-e', "${print}"], { argv0: 'own', stdio: 'inherit' })`;
    const { stdout } = recordIn(temporaryFolder(), ['--', ...withChildren(code)], { 'a.b': 'kept' });
    expect(stdout).toBe(`own kept ${process.env.PATH}\n`);
  });

  it('has launchers that work without a path, and end with the system', () => {
    const { stdout } = record('sh', '-c', 'command -v node; env -i "$(command -v node)" -p process.version');
    const [launcher = '', version] = stdout.split('\n');
    expect([version, existsSync(dirname(launcher))]).toEqual([process.version, false]);
  });
});

describe.skipIf(process.platform === 'win32')('node --permission', () => {
  it.each([
    ['node', '--permission', '-p', '6*7'],
    ['sh', '-c', 'node --permission -p 6+36'],
    ['sh', '-c', 'NODE_OPTIONS= node --permission "--eval=console.log(42)"'],
    withChildren("spawn(process.execPath, ['--permission', '-p', '42'], { stdio: 'inherit' })"),
    withChildren("execFileSync('node', ['--permission', '-p', '42'], { stdio: 'inherit' })"),
  ])('starts: %s %s %s', (...command) => {
    expect(record(...command).stdout).toContain('42');
  });

  it('is watched if it may use sockets', () => {
    const line = NODE_LINE.replace('node', 'node --permission --allow-net --allow-fs-write=.');
    expect(record('sh', '-c', line).wire).toContain('mkdir made');
  });
});
