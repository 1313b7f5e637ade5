import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { CLI } from './built-program.ts';

const { engines } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'));
const OLDEST = engines.node.replace('>=', '');
const LIBRARY = new URL('../../dist/index.js', import.meta.url);

const run = (preload, ...args) =>
  spawnSync(process.execPath, [`--import=data:text/javascript,${preload}`, ...args], { encoding: 'utf8' });
const as = (version) => `Object.defineProperty(process.versions, 'node', { value: '${version}' })`;

it.each(['20.19.0', '24.16.0', '26.9.1'])('refuses Node.js %s in one sentence', (version) => {
  expect(run(as(version), CLI, 'serve')).toMatchObject({
    status: 2,
    stdout: '',
    stderr: `dsdebug needs Node.js ${OLDEST} or later, but ${process.execPath} is Node.js ${version}.\n`,
  });
});

it.each([`${OLDEST}.0`, '27.0.0'])('runs on Node.js %s', (version) => {
  expect(run(as(version), CLI, '--version')).toMatchObject({ status: 0, stderr: '' });
});

it('refuses a build without Temporal', () => {
  expect(run('delete globalThis.Temporal', CLI, '--version').stderr).toContain('with Temporal');
});

it('refuses to load as a library', () => {
  const script = `import('${LIBRARY}').catch((error) => console.log(error.message))`;
  expect(run(as('24.16.0'), '--eval', script).stdout).toMatch(/^dsdebug needs Node.js/);
});
