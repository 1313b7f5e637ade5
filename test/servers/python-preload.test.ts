// The preload for Python: its linter and type checker, the oldest and the latest Python, and real suites.
import { spawnSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { recordIn, reportsOf, testPreload } from '../e2e/python-preload.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { fromConda, fromDebianRelease } from './support/install.ts';

const SOURCE = resolve(import.meta.dirname, '../../src/experiments/preloads/python');

const oldest = () => join(fromConda('python=3.10'), 'bin/python');
const latest = () => join(fromConda('python=3.15', 'pytest', 'joblib'), 'bin/python');

it.each(['ruff check --no-cache', 'ruff format --check --no-cache', 'mypy --cache-dir /dev/null'])(
  'passes %s',
  (command) => {
    const [program = '', ...args] = command.split(' ');
    const path = join(fromConda('ruff', 'mypy'), 'bin', program);
    const { status, stdout, stderr } = spawnSync(path, args, { cwd: SOURCE, encoding: 'utf8' });
    expect(status, stdout + stderr).toBe(0);
  },
);

describe('Python 3.10', () => testPreload(oldest));
describe('Python 3.15', () => testPreload(latest));

it("names pytest's test, and leaves out pytest's own files", () => {
  const { cwd, reports } = reportsOf(latest(), ['-m', 'pytest', '--basetemp=tmp'], {
    'test_a.py': 'import os\ndef test_b(tmp_path):\n    os.mkdir(tmp_path / "mine")',
  });
  expect(reports.filter(({ type }) => type === 'file')).toMatchObject([
    {
      operation: 'mkdir',
      site: join(cwd, 'test_a.py:3'),
      test: { runner: 'pytest', name: 'test_a.py::test_b' },
    },
  ]);
});

it("marks what happens during pytest's start and collection", () => {
  const { reports } = reportsOf(latest(), ['-m', 'pytest'], {
    'conftest.py': 'import time\ndef pytest_configure():\n    time.time()',
    'test_a.py': 'import time\ntime.monotonic()\ndef test_b():\n    time.perf_counter()',
  });
  expect(
    reports.flatMap((one) =>
      one.type === 'step' && one.kind === 'clock' ? [[one.name, one.isLoading]] : [],
    ),
  ).toEqual([
    ['time.time', true],
    ['time.monotonic', true],
    ['time.perf_counter', undefined],
  ]);
});

it('lets freezegun and time-machine set the clock, and still reports its readings', () => {
  const python = join(fromConda('python=3.13', 'freezegun', 'time-machine'), 'bin/python');
  const { cwd, reports } = reportsOf(python, ['main.py'], {
    'main.py': `import datetime, time, freezegun, time_machine
from time import time as imported
for fake in (freezegun.freeze_time, lambda day: time_machine.travel(day, tick=False)) * 2:
    with fake(datetime.datetime(2001, 9, 9, 1, 46, 40, tzinfo=datetime.UTC)):
        assert time.time() == imported() == time.time_ns() / 1e9 == 1e9
        assert datetime.datetime.now().year == 2001
    assert time.time() > 1e9 and datetime.datetime.now().year > 2001`,
  });
  for (const name of ['time.time', 'datetime.now'])
    expect(reports).toContainEqual(expect.objectContaining({ name, site: join(cwd, 'main.py:7') }));
});

describe('a real suite has the same results with and without the preload', () => {
  /** Runs the command both ways. `isResult` picks the lines of output that give a test's result. */
  function compare(cwd: string, command: string[], isResult: (line: string) => boolean) {
    const [program = '', ...args] = command;
    const resultsOf = ({ stdout, stderr }: { stdout: string; stderr: string }) =>
      `${stdout}\n${stderr}`.split('\n').filter(isResult);
    const results = resultsOf(spawnSync(program, args, { cwd, encoding: 'utf8' }));
    // Whether the suite passes on this machine is not the question.
    const recorded = recordIn(cwd, ['sh', '-c', '"$@"; true', 'sh', ...command]);
    expect(resultsOf(recorded)).toEqual(results);
    return {
      passed: results.filter((line) => /(?: ok|PASSED.{0,300})$/.test(line)).length,
      wire: recorded.wire,
    };
  }

  it("CPython's tests of sqlite3", () => {
    const root = fromDebianRelease('trixie', ['libpython3.13-testsuite', 'libpython3.13-stdlib'], () => {});
    const cwd = temporaryFolder();
    for (const name of ['__init__.py', 'support', 'test_sqlite3'])
      cpSync(join(root, 'usr/lib/python3.13/test', name), join(cwd, 'test', name), { recursive: true });
    const command = [
      join(fromConda('python=3.13'), 'bin/python'),
      '-m',
      'unittest',
      '-v',
      'test.test_sqlite3',
    ];
    const { passed, wire } = compare(cwd, command, (line) => line.includes(' ... '));
    expect(passed).toBeGreaterThan(450);
    expect(wire).toContain('(at test/test_sqlite3/test_factory.py:');
  });

  it("joblib's tests of its cache on disk, under pytest", () => {
    const modules = ['memory', 'disk', 'backports'].map((name) => `joblib.test.test_${name}`);
    const command = [latest(), '-m', 'pytest', '-q', '-rA', '--pyargs', ...modules];
    const { passed, wire } = compare(temporaryFolder(), command, (line) =>
      /^(?:PASSED|FAILED|ERROR) /.test(line),
    );
    expect(passed).toBeGreaterThan(50);
    expect(wire).toContain('(at joblib/_store_backends.py:');
  });
});
