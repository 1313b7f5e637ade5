// A project that uses `race` as its tests would, for each runner.
import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

export const ROOT = join(import.meta.dirname, '../../..');

const TESTS = `
const file = __FOLDER__ + '/n';
const options = { setup: () => writeFile(file, '0'), observe: () => readFile(file, 'utf8') };
async function add() {
  const n = Number(await readFile(file, 'utf8'));
  await writeFile(file, String(n + 1));
}
const append = () => appendFile(file, 'x');
test('lost update', () => race({ ...options, operations: { a: add, b: add } }), TIMEOUT);
test('appends', () => race({ ...options, operations: { a: append, b: append } }), TIMEOUT);
`;

/** One of the two tests must fail, with the lines of its race. @param head two lines of imports, and `TIMEOUT` */
export function expectRaceUnder(args: readonly string[], name: string, head: string): void {
  const cwd = temporaryFolder();
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(ROOT, join(cwd, 'node_modules/distributed-systems-debugging'));
  symlinkSync(join(ROOT, 'node_modules/vitest'), join(cwd, 'node_modules/vitest'));
  writeFileSync(join(cwd, 'package.json'), '{}');
  writeFileSync(join(cwd, name), head + TESTS.replace('__FOLDER__', JSON.stringify(cwd)));
  const inherited = Object.entries(process.env).filter(([variable]) => !variable.startsWith('VITEST'));
  const env = { ...Object.fromEntries(inherited), NO_COLOR: '1', FORCE_COLOR: undefined };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8' });
  const output = stdout + stderr;
  expect(output).toContain('No serial order gives this: observed is "1"; one after the other, "2".');
  expect(output).toMatch(new RegExp(`a {2}readFile n.* \\(${name}:6\\)`));
  expect(output).toMatch(new RegExp(`a {2}writeFile n.* \\(${name}:7\\)`));
  expect(output).toMatch(/pass 1\b|\b1 passed/);
  expect(output).toContain(`${name}:10:`);
  expect(status).toBe(1);
}

export const IMPORTS = `import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { race } from 'distributed-systems-debugging';`;
export const REQUIRES = `const { appendFile, readFile, writeFile } = require('node:fs/promises');
const { race } = require('distributed-systems-debugging');`;
