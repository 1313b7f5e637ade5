// What the runs without faults teach the guard. test/e2e/project-files.slow.test.ts has real processes.
import fs from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { FileGuard } from '#experiments/preloads/guard/file-guard';
import { Originals } from '#experiments/preloads/guard/originals';
import { PreloadedProcess } from '#experiments/preloads/processes';
import { Scratch } from '#experiments/system/scratch';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

const STEPS = {
  writeFile: (path: string, text: string) => fs.writeFileSync(path, text),
  rename: (path: string, to: string) => fs.renameSync(path, to),
  rm: (path: string) => fs.rmSync(path),
};
type Step = [operation: keyof typeof STEPS, name: string, argument?: string];

function experiment() {
  const home = fs.realpathSync(temporaryFolder({ config: 'mine' }));
  const sentences: string[] = [];
  const guard = new FileGuard({
    originals: new Originals(home, []),
    delays: { areActive: false, areRecent: false, isPaused: () => false, release() {} },
    newFolder: () => new Scratch(),
    nameOf: basename,
    report: (sentence) => sentences.push(sentence),
  });
  onTestFinished(() => guard[Symbol.dispose]());
  /** @param isKilled whether the run has faults, and its process ends during a hold after these steps */
  const run = (steps: readonly Step[], isKilled = false): boolean => {
    guard.beginRun();
    if (isKilled) guard.arm();
    const speaker = new PreloadedProcess('test', process.pid, 'command', undefined);
    speaker.threads++;
    const writer = guard.follow(speaker);
    for (const [call, [operation, name, argument = '']] of steps.entries()) {
      const [path, other] = [join(home, name), operation === 'rename' ? join(home, argument) : undefined];
      guard.noteCall(writer, {
        type: 'file',
        call,
        operation,
        paths: other ? [path, other] : [path],
      });
      guard.beginCall(writer, call);
      STEPS[operation](path, other ?? argument);
      guard.endCall(writer, call);
    }
    const isUnsafe = guard.isUnsafe(writer);
    if (isKilled) guard.hold(writer);
    speaker.loseThread();
    guard.endRun();
    return isUnsafe;
  };
  const files = (): Record<string, string> =>
    Object.fromEntries(fs.readdirSync(home).map((name) => [name, fs.readFileSync(join(home, name), 'utf8')]));
  return { home, run, files, sentences };
}

describe.skipIf(process.platform === 'win32')('the guard of files', () => {
  it.for<Step[]>([
    [
      ['rename', 'config', 'backup'],
      ['writeFile', 'config', 'for the test'],
      ['rename', 'backup', 'config'],
    ],
    [
      ['writeFile', 'config', 'for the test'],
      ['writeFile', 'config', 'mine'],
    ],
  ])('puts back a file that the test replaces only while it runs (%#)', (steps) => {
    const { run, files, sentences } = experiment();
    run(steps);
    run(steps.slice(0, -1), true);
    expect(files()).toEqual({ config: 'mine' });
    expect(sentences).toEqual([expect.stringContaining('left config ')]);
  });

  it('keeps a completed write to a file that the test rewrites for good', () => {
    const { run, files, sentences } = experiment();
    run([['writeFile', 'config', 'mine']]);
    run([['writeFile', 'config', 'new']], true);
    expect([files(), sentences]).toEqual([{ config: 'new' }, []]);
  });

  it('does not put back a lock that the test always removes', () => {
    const { run, files } = experiment();
    const steps: Step[] = [
      ['writeFile', 'config', 'locked'],
      ['rm', 'config'],
    ];
    run(steps);
    run(steps, true);
    expect(files()).toEqual({});
  });

  it.for([
    [2 ** 27, true],
    [2 ** 20, false],
  ] as const)('tells in a run without faults whether removing %d bytes is unsafe', ([size, isUnsafe]) => {
    const { home, run } = experiment();
    fs.truncateSync(join(home, 'config'), size);
    expect(run([['rm', 'config']])).toBe(isUnsafe);
  });

  it('knows a file that a program without a preload has replaced', () => {
    const { home, run, files } = experiment();
    fs.writeFileSync(join(home, 'next'), 'edited');
    fs.renameSync(join(home, 'next'), join(home, 'config'));
    run([['rm', 'config']], true);
    expect(files()).toEqual({ config: 'edited' });
  });
});
