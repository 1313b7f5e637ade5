import { hash } from 'node:crypto';
import { lstatSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { startRecording } from '../recording.ts';
import { runProgram } from './gate.ts';

const SCRIPTS = join(import.meta.dirname, 'random');
const FOLDERS = ['.', 'left', 'right'];
const FINISHED_AT_EXIT =
  'writeFile exclusive appendFile mkdir unlink chmod rename link symlink copyFile descriptor handle';
const OTHER_FILE_STEPS = 'rm truncate cp readFile realpath readdir opendir stream';
const SOCKET_STEPS = 'send send send sendText sendText end destroy';
/** More than a program makes. */
const REQUESTS = 250;

const oneOf = (words: string) => fc.constantFrom(...words.split(' '));
const path = oneOf('file other new tree tree/leaf tree/new new/deep');
const stepOf = (kinds: string) =>
  fc.record({
    kind: oneOf(kinds),
    form: oneOf('sync callback callback promise promise'),
    spelling: oneOf('text text dotted buffer url'),
    path,
    other: path,
    size: fc.constantFrom(1, 5, 300, 20_000),
    fill: oneOf('a b c d e f'),
    isSecure: fc.boolean(),
    disturbance: oneOf('reuse chdir chdir chdir umask signal'),
    folder: fc.constantFrom(...FOLDERS),
    mask: fc.constantFrom(0, 0o022, 0o077),
  });

const programs = fc.record({
  steps: fc.array(stepOf(`${FINISHED_AT_EXIT} ${OTHER_FILE_STEPS} ${SOCKET_STEPS}`), {
    maxLength: 30,
    size: 'max',
  }),
  last: stepOf(`${FINISHED_AT_EXIT} send`),
  ending: oneOf('return exit throw kill'),
  heldReplies: fc.uniqueArray(fc.integer({ min: 1, max: 40 })),
});

function outcomeIn(cwd: string) {
  const work = join(cwd, 'work');
  const files = readdirSync(work, { recursive: true, encoding: 'utf8' }).map((name) => {
    const [file, stats] = [join(work, name), lstatSync(join(work, name))];
    const content = stats.isFile() && hash('sha1', readFileSync(file));
    const target = stats.isSymbolicLink() && readlinkSync(file).replace(cwd, '');
    return `${name} ${stats.mode.toString(8)} ${content || target}`;
  });
  return { ...JSON.parse(readFileSync(join(cwd, 'outcome.json'), 'utf8')), files: files.sort() };
}

async function recorded(files: Record<string, string>, mode: string, faults: readonly object[]) {
  const options = faults.flatMap((fault) => ['--fault', JSON.stringify(fault)]);
  const { cwd, ended } = startRecording(
    ['--instrument', ...options, '--', process.execPath, 'host.mjs', mode],
    files,
  );
  const { status, stderr } = await ended;
  expect(status, stderr).toBe(0);
  return outcomeIn(cwd);
}

/** Random programs leave the same files, deliver the same bytes and see the same results, whatever is held. */
export function checkRandomPrograms(
  parameters: Pick<fc.Parameters, 'seed' | 'numRuns' | 'endOnFailure'>,
): Promise<void> {
  const property = fc.asyncProperty(programs, async ({ heldReplies, ...program }) => {
    const files = Object.fromEntries([
      ['steps.json', JSON.stringify(program)],
      ...readdirSync(SCRIPTS).map((name) => [name, readFileSync(join(SCRIPTS, name), 'utf8')]),
      ...FOLDERS.flatMap((folder) =>
        ['file', 'other', 'tree/leaf'].map((name) => [`start/${folder}/${name}`, `${name} of ${folder}`]),
      ),
    ]);
    const cwd = temporaryFolder(files);
    expect(await runProgram([process.execPath, 'host.mjs', 'plain'], cwd, process.env)).toMatchObject({
      status: 0,
    });
    const plain = outcomeIn(cwd);
    expect(plain.error).toBe(program.ending === 'throw' ? 'Error: the end' : undefined);
    expect(await recorded(files, 'plain', [])).toEqual(plain);
    const hold = { action: 'hold', on: '/./', from: 'perform', ms: 5 };
    const faults = [
      ...Array.from({ length: REQUESTS }, (_, at) => ({ ...hold, nth: at + 1 })),
      ...heldReplies.map((nth) => ({ ...hold, nth, reply: true })),
    ];
    expect(await recorded(files, 'held', faults)).toEqual(plain);
  });
  return fc.assert(property, parameters);
}
