// What is decided by the name of the platform alone. `test/servers/windows.test.ts` runs Node.js for Windows.
import { describe, expect, it, onTestFinished } from 'vitest';
import { type Action, formatFault } from '#common/fault';
import { additionFor, assignmentFor, quoteFor } from '#common/safety/shell-syntax';
import { parseFault } from '#experiments/faults/check';
import { sharedReading } from '#experiments/machine/programs';
import { forShell } from '#experiments/machine/shell';
import { chooseActions } from '#experiments/provoke';
import { checkSystem } from '#experiments/system/check-system';
import { NO_SYSTEM, type SystemSpec as System } from '#experiments/system/spec';
import { programName, wordsOf } from '#formats/files/program-name';

function asWindows(): void {
  const { platform } = process;
  Object.defineProperty(process, 'platform', { value: 'win32' });
  onTestFinished(() => void Object.defineProperty(process, 'platform', { value: platform }));
}

describe('on Windows', () => {
  const system = (more: Partial<System>): System => ({ ...NO_SYSTEM, command: { run: ['test'] }, ...more });
  const service = {
    name: 'api',
    command: 'node api.js',
    folder: undefined,
    ready: undefined,
    tap: undefined,
  };

  it('a search leaves pause out, unless it is asked for', () => {
    asWindows();
    const chosen = (actions?: Action[], given?: Action[]) => chooseActions(system({ actions }), given);
    expect([chosen(), chosen(['pause', 'kill'])]).toEqual([['hold', 'isolate'], ['kill']]);
    expect(() => chosen(['pause'])).toThrow('pause is not possible on Windows');
    expect(() => chosen(undefined, ['hold', 'pause'])).toThrow('pause is not possible on Windows');
  });

  it.each<[Partial<System>, string]>([
    [
      { services: [service], faults: [{ action: 'pause', ms: 5, on: 'up' }] },
      'pause is not possible on Windows',
    ],
    [{ command: { run: 'npm run build\nnpm test' } }, '"command" has several lines'],
    [{ services: [{ ...service, folder: '\\\\nas\\shop' }] }, 'service api would run in \\\\nas\\shop'],
  ])('%j is refused', async (more, message) => {
    await checkSystem(system(more));
    asWindows();
    await expect(checkSystem(system(more))).rejects.toThrow(message);
  });

  it('a service gets its port in place of the variable', () => {
    asWindows();
    // biome-ignore lint/suspicious/noTemplateCurlyInString: the syntax of the shell
    expect(forShell('serve $PORT ${PORT}0 $PORTAL', { PORT: '81' })).toBe('serve 81 810 $PORTAL');
  });

  it('a fault is written without double quotes, and read back', () => {
    asWindows();
    const fault = { action: 'hold', ms: 250, on: "/PUT \\S+ it's/" } as const;
    expect(quoteFor('win32', formatFault(fault))).toBe(`"{action: hold, ms: 250, on: '/PUT \\S+ it''s/'}"`);
    expect(parseFault(formatFault(fault), '--fault')).toEqual(fault);
  });

  it.each([
    ['--group-by', '--group-by'],
    ['run/api.log', 'run/api.log'],
    ['C:\\My logs', '"C:\\My logs"'],
    ['node,level', '"node,level"'],
    ['--', '"--"'],
    ['@all', '"@all"'],
    ["a & b's", '"a & b\'s"'],
    ['C:\\logs\\', "'C:\\logs\\'"],
    ["$(date)'; x", "'$(date)''; x'"],
    ['\u201d; x \u2019', "'\u201d; x \u2019\u2019'"],
  ])('%s is quoted as %s', (word, quoted) => {
    expect(quoteFor('win32', word)).toBe(quoted);
  });

  it('variables are set as in PowerShell', () => {
    expect(assignmentFor('win32', 'DELAY', '200')).toBe("$env:DELAY = '200'");
    expect(assignmentFor('darwin', 'DELAY', 'a b')).toBe("export DELAY='a b'");
    expect(additionFor('win32', 'LIST', 'a b')).toBe("$env:LIST += ' a b'");
    expect(additionFor('darwin', 'LIST', 'a b')).toBe(`export LIST="$LIST "'a b'`);
  });
});

it.each([
  ['npm.cmd run e2e', 'e2e'],
  ['cmd /d /s /c npm test', 'test'],
  ['"C:\\Program Files\\nodejs\\NODE.EXE" "C:\\My shop\\check.mjs"', 'check'],
  ['py -3 tests\\order.py', 'order'],
  ['docker.exe compose up', 'compose'],
  ['docker-compose.exe up', 'compose'],
  ['/opt/homebrew/Python.app/Contents/MacOS/Python worker.py', 'worker'],
  ['sh -c "/bin/sleep 5"', 'output'],
])('%s is named %s', (line, name) => {
  expect(programName(wordsOf(line))).toBe(name);
});

it('gives a burst of calls one reading, and a call during that reading the next', async () => {
  let count = 0;
  let during: Promise<number> | undefined;
  const read: () => Promise<number> = sharedReading(async () => {
    const own = ++count;
    await Promise.resolve();
    during ??= read();
    return own;
  });
  expect([await Promise.all([read(), read(), read()]), await during]).toEqual([[1, 1, 1], 2]);
});
