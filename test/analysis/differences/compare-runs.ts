import { callTool } from '#app/tools/call-tool';
import { findDifferencesTool } from '#app/tools/find-differences';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';
import { timeAt } from '../diagnosis/diagnose-files.ts';

/** The text after the time, or the members of a JSON record. */
export type Line = string | object;

/** Compares runs of one file each, with a line every second. `run` counts from 0 in each group. */
export async function compare(linesOf: (isBad: boolean, run: number) => Line[], { runs = 10, ...args } = {}) {
  const files = {};
  for (const isBad of [true, false])
    for (let run = 0; run < runs; run++)
      files[`${isBad ? 'failed' : 'passed'}/run-${run}/api.log`] = linesOf(isBad, run)
        .map((line, i) => {
          const time = timeAt(200 * run + (isBad ? 0 : 100) + i);
          return typeof line === 'string'
            ? `${time} ${line}\n`
            : `${JSON.stringify({ time, level: 'info', msg: 'loaded', ...line })}\n`;
        })
        .join('');
  return diffFiles(files, { unit: 'folder', ...args });
}

/** Compares the files in `failed` with those in `passed`. */
export async function diffFiles(files: Record<string, string>, args: object = {}) {
  const outcome = await callTool(
    findDifferencesTool,
    { paths: ['failed'], baseline_paths: ['passed'], ...args },
    { baseFolder: temporaryFolder(files) } as never,
  );
  if (!outcome.ok) throw outcome.unexpected ?? new Error(outcome.message);
  return { ...outcome.answer.data, differences: outcome.answer.data.differences ?? [] };
}
