/** The files of recordings, for the tests of a verification. */

import { diagnoseFiles, timeAt } from './diagnose-files.ts';

type Files = Record<string, string>;
export interface Setup {
  manifest?: object;
  failure?: string;
  /** All that the command prints. */
  output?: string;
  /** What the worker logs in the middle of the run. */
  worker?: string[];
}

export const HOLD = { action: 'hold', ms: 250, on: 'PUT /owner', fired: true };
export const under = (...faults: object[]): Setup => ({ manifest: { faults } });

export function recording(folder: string, hasFailed: boolean, setup: Setup = {}, run?: number): Files {
  const { manifest, output, failure = 'ERROR task 7 was done twice', worker = [] } = setup;
  const start = 20 * (run ?? 0);
  const log = (lines: string[]) => lines.map((line, i) => `${timeAt(start + 1 + i / 2)} ${line}\n`).join('');
  const work = [1, 2, 3, 4].map((n) => `INFO polled queue size=${n}`);
  return {
    [`${folder}/test.log`]: output ?? log(['INFO test began', hasFailed ? failure : 'INFO all is well']),
    [`${folder}/worker.log`]: log([...work, ...worker]),
    [`${folder}/dsdebug-recording.json`]: JSON.stringify({
      format: 1,
      command: ['node', 'test.mjs'],
      command_log: 'test.log',
      started_at: timeAt(start),
      command_started_at: timeAt(start),
      command_ended_at: timeAt(start + 10),
      ended_at: timeAt(start + 11),
      exit_status: Number(hasFailed),
      services: [{ name: 'worker', command: 'node worker.mjs' }],
      complete: true,
      run,
      ...manifest,
    }),
  };
}

/** @param runs `F` for each failed run and `.` for each passed one */
export function repeated(folder: string, runs: string, setup: Setup | ((run: number) => Setup) = {}): Files {
  const files = [...runs].map((mark, i) =>
    recording(
      `${folder}/${mark === 'F' ? 'failed' : 'passed'}/run-${i + 1}`,
      mark === 'F',
      typeof setup === 'function' ? setup(i + 1) : setup,
      i + 1,
    ),
  );
  return Object.assign(
    recording(`${folder}/services`, false, { manifest: { exit_status: undefined } }, 0),
    ...files,
  );
}

export async function compare(files: Files[], after = 'after', before = 'before') {
  const args = { paths: [after], before_paths: [before] };
  const { verdict, verification, page } = await diagnoseFiles(Object.assign({}, ...files), args);
  return { verdict, page, ...verification };
}
