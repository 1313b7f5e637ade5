// Real suites must give the same results with the preload for Node.js as without it.
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { CLI } from '../e2e/built-program.ts';
import { reportsOf, runProgram } from '../e2e/node-preload/gate.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { fromConda, fromDebianSource, fromNpm } from './support/install.ts';

const ROOT = join(import.meta.dirname, '../..');
const VITEST = join(ROOT, 'node_modules/vitest/vitest.mjs');
/** Without what the runner of this file tells its workers. */
const ENV = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('VITEST')));

/** Reads a line for each test from what a runner wrote. */
type Results = (text: string) => string[];

const ofMocha: Results = (text) =>
  ['passes', 'pending', 'failures'].flatMap((state) =>
    JSON.parse(text)[state].map((test: { fullTitle: string }) => `${state} ${test.fullTitle}`),
  );
const ofJest: Results = (text) =>
  JSON.parse(text).testResults.flatMap((file: { assertionResults: Record<string, string>[] }) =>
    file.assertionResults.map(({ status, fullName }) => `${status} ${fullName}`),
  );
const ofTap: Results = (text) =>
  Array.from(text.matchAll(/^ {0,40}(ok|not ok) \d+ (.*)/gm), ([, state, name]) => `${state} ${name}`);

/** The source of a package, with its dependencies and those of its tools that are named. */
function sourceOf(name: string, tools: readonly string[], ...undeclared: string[]): string {
  return fromDebianSource(`node-${name}`, (folder) => {
    const file = join(folder, 'package.json');
    const manifest = JSON.parse(readFileSync(file, 'utf8'));
    const needed = Object.entries(manifest.devDependencies).filter(([tool]) => tools.includes(tool));
    writeFileSync(file, JSON.stringify({ ...manifest, devDependencies: Object.fromEntries(needed) }));
    const options = ['--no-package-lock', '--ignore-scripts', '--no-audit', '--no-fund'];
    execFileSync('npm', ['install', ...options, ...undeclared], { cwd: folder, stdio: 'pipe' });
  });
}

const tool = (path: string): string =>
  join(fromNpm('jest', 'mocha', 'sonic-boom', 'proxyquire'), 'node_modules', path);

/** @param args those of `node`, given the file for the results @returns `wire.log` */
async function compare(cwd: string, args: (file: string) => string[], read: Results, atLeast: number) {
  const out = temporaryFolder();
  const run = async (name: string, recorder: string[]) => {
    const file = join(out, name);
    const env = { ...ENV, TMPDIR: temporaryFolder() };
    const { status } = await runProgram([...recorder, process.execPath, ...args(file)], cwd, env);
    return {
      hasPassed: status === 0,
      tests: read(readFileSync(file, 'utf8').replaceAll(env.TMPDIR, 'TMP')).sort(),
    };
  };
  const plain = await run('plain', []);
  expect(plain.tests.filter((line) => /^(?:pass|ok)/.test(line)).length).toBeGreaterThan(atLeast);
  const record = [
    process.execPath,
    CLI,
    'record',
    '--port',
    '0',
    '--instrument',
    '--out',
    join(out, 'run'),
    '--',
  ];
  expect(await run('watched', record)).toEqual(plain);
  return readFileSync(join(out, 'run/wire.log'), 'utf8');
}

const mocha = (file: string): string[] => [
  tool('mocha/bin/mocha.js'),
  '--exit',
  '-t',
  '60000',
  '-R',
  'json',
  '-O',
  `output=${file}`,
];

describe('a real suite gives the same results', () => {
  it('Express, which speaks HTTP, under Mocha', async () => {
    const cwd = sourceOf('express', ['after', 'cookie-parser', 'supertest']);
    const args = (file: string) => [
      ...mocha(file),
      '--require',
      'test/support/env',
      '--check-leaks',
      'test/app.router.js',
      'test/res.send*.js',
    ];
    expect(await compare(cwd, args, ofMocha, 150)).toContain('HTTP/1.1 404 Not Found');
  });

  it('fs-extra, which uses graceful-fs, under Mocha', async () => {
    const cwd = sourceOf(
      'fs-extra',
      ['at-least-node', 'klaw', 'klaw-sync', 'proxyquire', 'read-dir-files'],
      'rimraf@3',
    );
    const log = await compare(
      cwd,
      (file) => [
        ...mocha(file),
        'lib/{empty,fs,json,output-file}/**/*.test.js',
        'lib/copy/__tests__/copy.test.js',
      ],
      ofMocha,
      50,
    );
    expect(log).toMatch(/copyFile .*\(at lib\/copy\//);
  });

  it('proper-lockfile under Jest', async () => {
    const tools = ['@segment/clear-timeouts', 'delay', 'execa', 'mkdirp', 'p-defer', 'rimraf', 'stable'];
    const cwd = sourceOf('proper-lockfile', tools);
    const args = (file: string) => [
      tool('jest/bin/jest.js'),
      '-i',
      '--json',
      `--outputFile=${file}`,
      'check',
      'sync',
    ];
    expect(await compare(cwd, args, ofJest, 15)).toContain('mkdir test/tmp/foo.lock');
  });

  it('sonic-boom, which writes through descriptors, under node --test', async () => {
    const cwd = temporaryFolder();
    cpSync(tool('sonic-boom'), cwd, { recursive: true });
    symlinkSync(tool(''), join(cwd, 'node_modules'));
    const files = ['flush', 'mode', 'reopen'].map((name) => `test/${name}.test.js`);
    const args = (file: string) => [
      '--test',
      '--test-reporter=tap',
      `--test-reporter-destination=${file}`,
      ...files,
    ];
    expect(await compare(cwd, args, ofTap, 15)).toMatch(/write \S+sonic-boom.*\(at index\.js:/);
  });

  it.each(['threads', 'forks'])(
    "this project's tests of files and SQLite, under Vitest with %s",
    async (pool) => {
      const files = ['test/formats/files/rotation.test.ts', 'test/memory/store/driver.test.ts'];
      const options = ['--mode=built', '--project=unit', `--pool=${pool}`, '--reporter=json'];
      const log = await compare(
        ROOT,
        (file) => [VITEST, 'run', ...options, `--outputFile=${file}`, ...files],
        ofJest,
        10,
      );
      expect(log).toContain('CREATE TABLE');
    },
  );
});

/** Its compiled form has other lines than its source. */
const TYPED_TEST = `import { writeFileSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
Date.now();
interface Job {
  name: string;
}

type Names = string[];

test('claims', async () => {
  const job: Job = {
    name: 'lint',
  };

  writeFileSync(job.name, '');
  await mkdir('claims');
  expect(job).toMatchSnapshot();
  await new Promise((resolve) => setTimeout(resolve, 3));
  expect(new Date(Date.now())).toEqual(expect.any(new Date().constructor));
});
`;

function babelSettings(): string {
  const plugins = ['@babel/plugin-transform-typescript', '@babel/plugin-transform-modules-commonjs'];
  // Jest brings this version of Babel.
  const folder = fromNpm(...plugins.map((name) => `${name}@7`));
  return JSON.stringify({ plugins: plugins.map((name) => join(folder, 'node_modules', name)) });
}

describe('under a runner, only what the test does is reported, with its file and its line in the source', () => {
  it.each([
    ['vitest', '--pool=threads'],
    ['vitest', '--pool=forks'],
    ['vitest', '--pool=vmThreads'],
    ['jest', '--runInBand'],
    ['jest', '--coverage'],
  ])('%s %s', async (runner, option) => {
    const cwd = temporaryFolder({
      'claims.test.ts': TYPED_TEST,
      'package.json': '{}',
      '.babelrc': babelSettings(),
    });
    const args =
      runner === 'jest' ? [tool('jest/bin/jest.js'), '--ci=false'] : [VITEST, 'run', '--globals', '-u'];
    const env = { ...ENV, TMPDIR: temporaryFolder() };
    const { status, stderr, reports } = await reportsOf(
      [process.execPath, ...args, option],
      cwd,
      undefined,
      env,
    );
    expect(status, stderr).toBe(0);
    const name = join(cwd, 'claims.test.ts');
    expect(reports.filter(({ type }) => ['file', 'run', 'connect'].includes(type))).toMatchObject([
      { operation: 'writeFile', site: `${name}:15`, test: { runner, name } },
      { operation: 'mkdir', site: `${name}:16`, test: { runner, name } },
    ]);
    const steps = reports.filter((report) => report.type === 'step').filter(({ kind }) => kind !== 'life');
    expect(steps.map((step) => [step.name, step.site ?? step.libraries, step.isLoading])).toEqual([
      ['Date.now', `${name}:3`, undefined],
      ['setTimeout', `${name}:18`, undefined],
      ['Date.now', `${name}:19`, undefined],
      ['new Date', `${name}:19`, undefined],
    ]);
  });
});

describe('an older Node.js', () => {
  it.each([
    [12, []],
    [22, ['hello', 'step', 'file', 'done', 'step']],
  ])('%i runs as before', async (version, types) => {
    const node = join(fromConda(`nodejs=${version}`), 'bin/node');
    const cwd = temporaryFolder({
      'old.js': "process.stdout.write(String(require('fs').existsSync('claim')))",
    });
    const { reports, ...ended } = await reportsOf([node, 'old.js'], cwd);
    expect(ended).toEqual({ status: 0, stdout: 'false', stderr: '' });
    expect(reports.map(({ type }) => type)).toEqual(types);
  });
});
