import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { findDifferences } from '#index';
import { expectValidAnswer } from '../app/tools/valid-answer.ts';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { spawnCommand } from './built-program.ts';

const TEST = fileURLToPath(new URL('../../sessions/flaky-export-test/export-test.mjs', import.meta.url));

// Timing decides each run. About half fail, so both outcomes have enough runs for the test.
it('finds the race of a flaky test, and nothing between runs that passed', async () => {
  const baseFolder = temporaryFolder();
  const follow = ['--follow', 'logs/test.log', '--follow', 'logs/store.log'];
  const cwd = temporaryFolder();
  spawnCommand(
    [
      'record',
      '--port',
      '0',
      '--out',
      baseFolder,
      '--repeat',
      '50',
      ...follow,
      '--',
      process.execPath,
      TEST,
      'logs',
    ],
    { cwd },
  );
  const [failed, passed] = ['failed', 'passed'].map((outcome) =>
    readdirSync(join(baseFolder, outcome)).map((run) => `${outcome}/${run}`),
  );

  const answer = await findDifferences({ paths: ['failed'], baseline_paths: ['passed'] }, { baseFolder });
  expectValidAnswer('find_differences', answer);
  expect(answer).toMatchObject({ unit: 'folder', groups: { bad: failed.length, good: passed.length } });
  const figures = { bad: `${failed.length} of ${failed.length}`, good: `0 of ${passed.length}` };
  const first = answer.differences?.slice(0, 3);
  expect(first).toContainEqual(
    expect.objectContaining({
      ...figures,
      what: expect.stringContaining(' before '),
      text: expect.stringMatching(/^select on orders answered \| batch committed/),
    }),
  );
  expect(first).toContainEqual(expect.objectContaining({ ...figures, text: 'export written rows=0' }));

  const halves = { paths: passed.slice(0, 4), baseline_paths: passed.slice(4, 8) };
  const { differences = [] } = await findDifferences(halves, { baseFolder });
  expect(differences.filter(({ text }) => /select on orders.*batch committed|rows=0/.test(text))).toEqual([]);
});
