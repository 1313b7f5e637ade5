import { sumBy } from '../../common/counting.ts';
import type { RunContext } from '../../common/run-context.ts';
import { bufferContent } from '../../input/files/content.ts';
import { readLines } from '../../input/files/read-lines.ts';
import type { LogFile } from '../../logs/event.ts';
import { filePart, fileTail } from '../../logs/formats/probe/file-ends.ts';

/** Logs up to this size in all are their own sample. */
const WHOLE_BYTES = 2 ** 20;
/** The size of the sample of larger logs, and the least that is taken of each file. */
const SAMPLE_BYTES = 2 ** 19;
const MIN_FILE_BYTES = 4_096;
const SLICES = 8;

/**
 * Stand-ins for some files that are quick to scan. A small file is itself. Of a large one, whole lines are taken from
 * its start and, unless it is compressed, from evenly spaced places up to its end.
 */
export async function sampleFiles(
  files: readonly LogFile[],
  { signal, deadlineMs }: RunContext,
): Promise<LogFile[]> {
  const isSmall = sumBy(files, ({ bytes }) => bytes) <= WHOLE_BYTES;
  const share = isSmall ? WHOLE_BYTES : Math.max(MIN_FILE_BYTES, Math.floor(SAMPLE_BYTES / files.length));
  const samples: LogFile[] = [];
  for (const file of files) {
    const isPlain = fileTail(file) !== '';
    if (file.bytes === 0 || (isPlain && file.bytes <= share)) {
      samples.push(file);
      continue;
    }
    const head: string[] = [];
    let room = isPlain ? share / 2 : share;
    const take = (text: string): undefined | false => {
      room -= text.length + 1;
      return head.push(text) > 0 && room > 0 ? undefined : false;
    };
    const { isIncomplete } = await readLines(file, take, { deadlineMs, ...(signal && { signal }) });
    if (room > 0 && !isIncomplete) {
      samples.push(file);
      continue;
    }
    const length = Math.floor(share / 2 / SLICES);
    const stepBytes = (file.bytes - share / 2) / SLICES;
    const slices = Array.from({ length: isPlain ? SLICES : 0 }, (_, i) => {
      const part = filePart(file, Math.floor(file.bytes - (SLICES - 1 - i) * stepBytes - length), length);
      // A slice of UTF-16 cannot be decoded by itself.
      return Buffer.from(
        part.includes('\0') ? '' : part.slice(part.indexOf('\n') + 1, part.lastIndexOf('\n') + 1),
        'latin1',
      );
    });
    const text = Buffer.concat([Buffer.from(`${head.join('\n')}\n`), ...slices]);
    // A sample has other line numbers than its file.
    const exported = file.exported && { ...file.exported, lines: new Set<number>() };
    samples.push({ ...file, exported, bytes: text.length, content: bufferContent(text, file.modifiedMs) });
  }
  return samples;
}
