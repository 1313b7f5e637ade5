// Shell lines that replace the variable of a preload.
import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  chownSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { codesIn, decode } from '#experiments/preloads/settings';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { CLI } from './built-program.ts';
import { has, hasPython, recordIn } from './instrumented.ts';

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

const record = (...command: string[]) => recordIn(temporaryFolder(FILES), ['--', ...command]);
const withChildren = (code: string) => ['node', '-e', `const line = '${NODE_LINE}'; child_process.${code}`];

describe.skipIf(process.platform === 'win32')('a shell line that replaces the variable of a preload', () => {
  it.each([
    ['sh', '-c', NODE_LINE],
    ['sh', '-c', `export ${NODE_LINE.replace(' ', '; ')}`],
    ['env', ...NODE_LINE.split(' ')],
    ['npm', 'test'],
    ['npm', 'run', 'outer'],
    ['node', '--run', 'test'],
    ['sh', '-c', 'node --run test'],
    ['sh', '-c', `env -i PATH="$PATH" ${NODE_LINE}`],
    withChildren("spawnSync('env', line.split(' '))"),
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

  it('keeps it without a cache for the launchers', () => {
    const cwd = temporaryFolder(FILES);
    const line = `command -v node; ${NODE_LINE}`;
    const { wire, stdout } = recordIn(cwd, ['--', 'sh', '-c', line], {
      DSDEBUG_CACHE: join(cwd, 'work.cjs/cache'),
    });
    expect(wire).toContain('mkdir made');
    expect(spawnSync(stdout.trim(), ['-p', '6 * 7'], { encoding: 'utf8' }).stdout).toContain('42');
  });

  it('uses no launcher from a link in the place of their folder', () => {
    const [cache, other] = [temporaryFolder(), temporaryFolder()];
    symlinkSync(other, join(cache, 'dsdebug-launchers'));
    const { stdout } = recordIn(temporaryFolder(), ['--', 'sh', '-c', 'command -v node'], {
      DSDEBUG_CACHE: cache,
    });
    expect([stdout.includes(cache), readdirSync(other)]).toEqual([false, []]);
  });
});

describe.skipIf(process.platform === 'win32')('what a script has stored', () => {
  const STORE = `NODE=$(command -v node) PYTHON=$(command -v python3); export NODE PYTHON
    export -p | grep -E ' (NODE|PYTHON|PATH|NODE_OPTIONS|PYTHONPATH)=' > config.sh`;
  const runStored = (cwd: string, line: string) => {
    const { stdout, stderr } = spawnSync('/bin/sh', ['-c', `. ./config.sh; ${line}`], {
      cwd,
      env: {},
      encoding: 'utf8',
    });
    return stdout + stderr;
  };

  it('works after the run, and is seen again in the next', () => {
    const cwd = temporaryFolder(FILES);
    recordIn(cwd, ['--', 'sh', '-c', STORE]);
    for (const node of ['node', '"$NODE"', 'PATH=/none "$NODE"', 'ln -s "$NODE" linked; ./linked'])
      expect(runStored(cwd, `${node} -p process.execPath`)).toBe(`${process.execPath}\n`);
    if (hasPython) expect(runStored(cwd, '"$PYTHON" -c "print(1)"; python3 -I -c "print(2)"')).toBe('1\n2\n');
    rmSync(join(cwd, 'run'), { recursive: true });
    expect(
      recordIn(cwd, [
        '--',
        'sh',
        '-c',
        `_path=$PATH; . ./config.sh; PATH=$_path NODE_OPTIONS="$NODE_OPTIONS --expose-gc" "$NODE" work.cjs`,
      ]).wire,
    ).toContain('mkdir made');
  });

  it.runIf(hasPython)('is the program that a parent had put first on the path', () => {
    const cwd = temporaryFolder();
    spawnSync('python3', ['-m', 'venv', '--without-pip', 'venv'], { cwd });
    const code = `execSync(process.argv[1], { env: { PATH: process.cwd() + '/venv/bin:' + process.env.PATH } })`;
    recordIn(cwd, ['--', ...withChildren(code), STORE]);
    expect(runStored(cwd, 'PATH=/none "$PYTHON" -c "import sys; print(sys.prefix)"')).toBe(
      `${realpathSync(cwd)}/venv\n`,
    );
  });

  it.runIf(hasPython && process.getuid?.() === 0)(
    "loads nothing from another user's folder in the place of the gate's",
    () => {
      const cwd = temporaryFolder();
      const [code = ''] = codesIn(recordIn(cwd, ['--', 'sh', '-c', `${STORE}; echo $PYTHONPATH`]).stdout);
      const folder = dirname(decode(code).gate);
      mkdirSync(folder);
      onTestFinished(() => rmSync(folder, { recursive: true }));
      writeFileSync(decode(code).gate, '');
      chownSync(folder, 65_534, 65_534);
      expect(runStored(cwd, `python3 -c "import sys; print('_dsdebug_preload' in sys.modules)"`)).toBe(
        'False\n',
      );
    },
  );
});

describe.skipIf(process.platform === 'win32')('node --permission', () => {
  it.each([
    ['node', '--permission', '-p', '6*7'],
    ['sh', '-c', 'node --permission -p 6+36'],
    ['sh', '-c', 'NODE_OPTIONS= node --permission "--eval=console.log(42)"'],
    withChildren("spawn(process.execPath, ['--permission', '-p', '42'], { stdio: 'inherit' })"),
    ...(hasPython
      ? [['python3', '-c', "import subprocess; subprocess.run(['node', '--permission', '-p', '42'])"]]
      : []),
    withChildren("execFileSync('node', ['--permission', '-p', '42'], { stdio: 'inherit' })"),
  ])('starts: %s %s %s', (...command) => {
    expect(record(...command).stdout).toContain('42');
  });

  it('is watched if it may use sockets', () => {
    const line = NODE_LINE.replace('node', 'node --permission --allow-net --allow-fs-write=.');
    expect(record('sh', '-c', line).wire).toContain('mkdir made');
  });
});
