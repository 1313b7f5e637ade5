/** Counts lines without parsing them, so that an input beyond the limit on records is refused at once. */

import { NEWLINE } from '#common/chars';
import type { RunContext } from '#common/run-context';
import { readBytes } from '#formats/files/read-bytes';
import type { LogFile } from '#formats/logs/event';

/** Whether some files have more lines than a limit. False if the time runs out first. */
export async function hasMoreLines(
  files: readonly LogFile[],
  limit: number,
  { signal, deadlineMs = Infinity }: RunContext,
): Promise<boolean> {
  let lines = 0;
  const count = (chunk: Buffer): boolean => {
    for (let at = 0; at < chunk.length; at++) if (chunk[at] === NEWLINE) lines++;
    return lines <= limit;
  };
  for (const file of files) {
    await readBytes(file, count, { deadlineMs, ...(signal && { signal }) });
    if (lines > limit || performance.now() > deadlineMs) break;
  }
  return lines > limit;
}
