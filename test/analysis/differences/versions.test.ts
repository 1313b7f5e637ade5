import { describe, expect, it } from 'vitest';
import { timeAt } from '../diagnosis/diagnose-files.ts';
import { compare, diffFiles } from './compare-runs.ts';

/** One long job on each side, with some lines in its middle. */
function compareJobs(bad: string[], good: string[], args: object = {}) {
  const job = (lines: string[]) =>
    Array.from({ length: 130 }, (_, i) => `unpacked file ${i}`)
      .toSpliced(40, 0, ...lines)
      .map((text, i) => `${timeAt(i)} ${text}\n`)
      .join('');
  return diffFiles({ 'failed/job.txt': job(bad), 'passed/job.txt': job(good) }, args);
}

const CHANGES = [
  ['node: #', 'v18.16.0', 'v16.20.0'],
  ['runtime: #', 'v18', 'v16'],
  ['Found Python # in the cache', '3.12.1', '3.11.7'],
  ['Successfully installed idna-3.4 urllib3-# six-1.16.0', '2.0.2', '1.26.15'],
  ['openjdk version "#"', '21', '17'],
  ['Python #', '3.13', '3.12'],
  ['using libpq #', '17.2', '16.4'],
  ['Runner is ubuntu-#', '24.04', '22.04'],
  ['Pulled image postgres:#', '16.1', '15.4'],
  ['added pg@#', '8.12.0-rc.1', '8.11.3'],
];

describe('a changed version', () => {
  it.each(CHANGES)('is shown for two long jobs: %s', async (line, bad, good) => {
    const { differences } = await compareJobs([line.replace('#', bad)], [line.replace('#', good)]);
    expect(differences).toMatchObject([
      { what: expect.stringMatching(/^untested: /), bad, good, text: line.replace('#', bad), line: 41 },
    ]);
  });

  it.each(CHANGES)('is shown once for few runs and for many: %s', async (line, bad, good) => {
    for (const runs of [1, 6]) {
      const { differences } = await compare((isBad) => [`INFO ${line.replace('#', isBad ? bad : good)}`], {
        runs,
      });
      expect(differences).toMatchObject([{ text: line.replace('#', bad) }]);
    }
  });

  it('is found among many lines of one kind', async () => {
    const lines = (changed: string) =>
      [...'abcdefghijklmnopqrst'].map(
        (name, i) => `Downloading lib${name} ${i === 9 ? changed : `1.${i}.0`}`,
      );
    const { differences } = await compareJobs(lines('2.0.0'), lines('1.9.0'));
    expect(differences).toMatchObject([{ bad: '2.0.0', good: '1.9.0', text: 'Downloading libj 2.0.0' }]);
  });

  it('is counted if there are more than the limit', async () => {
    const line = (major: number) => [
      `installed ${[...'abcdefgh'].map((name, i) => `${name}-${major}.${i}.0`).join(' ')}`,
    ];
    expect((await compareJobs(line(2), line(1))).omissions).toMatchObject([{ count: 2 }]);
  });

  it.each([
    ['an address', 'connected to #', '10.1.0.4', '10.1.0.9'],
    ['a duration', 'resolved in #', '3.11s', '2.95s'],
    ['a number', 'the load is #', '3.11', '2.95'],
    ['a date', 'built on #', '13.11.2026', '12.11.2026'],
    ['the same version', 'node: #', 'v18.16.0', 'v18.16.0'],
  ])('is not %s', async (_, line, bad, good) => {
    expect((await compareJobs([line.replace('#', bad)], [line.replace('#', good)])).differences).toEqual([]);
  });

  it('is not one that varies on the good side', async () => {
    const lines = (...versions: string[]) => versions.map((version) => `peer runs ${version}`);
    expect((await compareJobs(lines('1.2.5'), lines('1.2.3', '1.2.4'))).differences).toEqual([]);
  });
});
