// npm run test:quick [PATH...]: runs the tests of some files or folders from source, or else those of what has changed.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, posix } from 'node:path';

/** These tests start the built program, and would try an old build. */
const NEEDS_BUILD = /built-program|shell-blocks|dist\//;
/** The tests of what is not in `src`, by the start of a path. */
const OTHERS = [
  ['patterns/', 'test/catalog'],
  ['sessions/', 'test/sessions.test.ts'],
  ['eval/', 'test/eval'],
];
/** A module that many tests import gets only the nearest of them. */
const MOST_IMPORTERS = 8;

const tests = new Map(
  globSync('test/**/*.test.ts', { exclude: ['test/{e2e,full,servers,browser,regex}', '**/*.slow.test.ts'] })
    .map((file) => [file.replaceAll('\\', '/'), readFileSync(file, 'utf8')])
    .filter(([file, text]) => !NEEDS_BUILD.test(text) || file === 'test/docs.test.ts'),
);

function testsBelow(path) {
  return [...tests.keys()].filter((file) => file === path || file.startsWith(`${path}/`));
}

/** The test with a module's name and those that import it, or else the tests of the nearest folder that has any. */
function testsOfModule(path) {
  const mirror = path.replace(/^src\//, 'test/');
  const specifier = path.startsWith('src/') ? `'#${path.slice(4, -3)}'` : `/${posix.basename(path)}'`;
  const distance = (file) => posix.relative(mirror, file).split('/').length;
  const importers = [...tests].flatMap(([file, text]) => (text.includes(specifier) ? [file] : []));
  const found = [
    ...testsBelow(mirror.replace(/\.ts$/, '.test.ts')),
    ...importers.sort((a, b) => distance(a) - distance(b)).slice(0, MOST_IMPORTERS),
  ];
  for (let folder = dirname(mirror); found.length === 0 && folder.includes('/'); folder = dirname(folder))
    found.push(...testsBelow(folder));
  return found;
}

function testsOf(path) {
  const below = testsBelow(path.replace(/^src(?=\/|$)/, 'test'));
  if (below.length > 0) return below;
  if (path.endsWith('.md')) return ['test/docs.test.ts'];
  if (/^(?:src|test)\//.test(path)) return path.endsWith('.test.ts') ? [] : testsOfModule(path);
  return OTHERS.flatMap(([start, folder]) => (path.startsWith(start) ? testsBelow(folder) : []));
}

function changedFiles() {
  const git = (...args) => execFileSync('git', args, { encoding: 'utf8' }).split('\0').filter(Boolean);
  return [
    ...git('diff', '-z', '--name-only', 'HEAD'),
    ...git('ls-files', '-z', '--others', '--exclude-standard'),
  ];
}

const named = process.argv
  .slice(2)
  .map((path) => posix.normalize(path.replaceAll('\\', '/')).replace(/\/$/, ''));
const missing = named.find((path) => !existsSync(path));
if (missing) {
  process.stderr.write(`${missing} does not exist. Name a file or folder from the root of the repository.\n`);
  process.exit(2);
}
const paths = named.length > 0 ? named : changedFiles();
const files = [...new Set(paths.flatMap(testsOf))];
if (files.length === 0) {
  process.stderr.write(
    paths.length === 0
      ? 'Nothing has changed since the last commit. Name a file or folder: npm run test:quick -- src/formats\n'
      : 'No quick test covers these files. npm test and npm run test:full have the tests that need a build.\n',
  );
  process.exit(named.length > 0 ? 2 : 0);
}
const vitest = ['node_modules/vitest/vitest.mjs', 'run', '--project', 'unit', ...files];
process.exitCode = spawnSync(process.execPath, vitest, { stdio: 'inherit' }).status ?? 1;
