import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { logOf } from '../../analysis/diagnosis/diagnose-files.ts';
import { runCommand } from '../../app/run-command.ts';
import { temporaryFolder } from './temporary-folder.ts';

const work = (failsFrom = Infinity): string =>
  logOf(600, (second) => [
    'INFO tile served',
    second % 3 === 0 && 'INFO billing began',
    second % 3 === 0 && second >= failsFrom && 'ERROR tariff has no zone',
  ]);
const END = { format: 1, ended_at: '2026-11-03T08:10:00.000Z', exit_status: 0, complete: true };

/** A folder with a faulty run in `before`, and a healthy one with this manifest in `run`. */
function runs(manifest: object | string | undefined, files: Record<string, string> = {}): string {
  const text = typeof manifest === 'object' ? JSON.stringify(manifest, null, 2) : manifest;
  return temporaryFolder({
    'before/api.log': work(300),
    'run/api.log': work(),
    'run/.gitignore': '*\n',
    ...(text !== undefined && { 'run/dsdebug-recording.json': text }),
    ...files,
  });
}

async function analyze(cwd: string, ...args: string[]) {
  const { status, stdout } = await runCommand(['analyze', ...args, '--json', '--fail-on=high'], { cwd });
  return { status, ...JSON.parse(stdout) };
}

describe('the manifest of a recording', () => {
  it.each([
    ['a run that succeeded', END],
    ['a run without a command', { ...END, exit_status: undefined }],
    ['no manifest', undefined],
  ])('changes nothing for %s', async (_, manifest) => {
    const cwd = runs(manifest);
    const { status, verdict, summary, warnings } = await analyze(cwd, 'run');
    expect([status, summary.files, warnings]).toEqual([0, 1, undefined]);
    expect(verdict).toMatch(/^No failure found/);
    expect((await analyze(cwd, 'run', '--before=before')).verification.outcome).toBe('not seen again');
  });

  it.each([
    ['killed or is still running', { format: 1, complete: false }],
    ['not saved', { ...END, complete: false }],
    ['cannot be read', ''],
    ['may be incomplete', { ...END, format: 2 }],
  ])('gives a partial result that says "%s"', async (why, manifest) => {
    const cwd = runs(manifest);
    const { status, verdict } = await analyze(cwd, 'run');
    expect([status, verdict]).toEqual([1, expect.stringMatching(`^Partial result: .*${why}`)]);
    expect((await analyze(cwd, 'run', '--before=before')).verification.outcome).toBe('not exercised');
    expect((await runCommand(['analyze', 'run'], { cwd })).status).toBe(0);
  });

  it.each([
    ['failed with exit status 3', { exit_status: 3 }],
    ['was killed by SIGKILL', { exit_status: 137, signal: 'SIGKILL' }],
  ])('says that the command %s', async (ending, fields) => {
    const cwd = runs({ ...END, ...fields });
    expect(await analyze(cwd, 'run')).toMatchObject({
      status: 1,
      verdict: expect.stringMatching(`^The command recorded in run ${ending}. Nothing stands out`),
    });
    expect((await runCommand(['analyze', 'run'], { cwd })).status).toBe(0);
    expect(await analyze(cwd, 'run', '--before=before')).toMatchObject({
      status: 1,
      verdict: expect.stringMatching(`^Not exercised: .*${ending}`),
    });
  });

  it.each([[['run/api.log']], [['run/api.log', 'run/dsdebug-recording.json']], [['run.tar']]])(
    'is found for %j, and is no log',
    async (paths) => {
      const cwd = runs({ ...END, complete: false });
      spawnSync('tar', ['cf', 'run.tar', 'run'], { cwd });
      const { verdict, summary } = await analyze(cwd, ...paths);
      expect([verdict, summary.files]).toEqual([expect.stringContaining('in run is incomplete'), 1]);
    },
  );

  it.each([
    [true, 0],
    [false, 1],
  ])('with complete %s makes a threshold exit with %i', async (complete, status) => {
    const cwd = runs({ ...END, complete }, { 'run/m.csv': 'time,depth\n1700000000,1\n1700000010,2\n' });
    const args = ['metrics', 'run/m.csv', '--threshold', 'depth<9', '--fail-on-breach'];
    expect((await runCommand(args, { cwd })).status).toBe(status);
  });
});
