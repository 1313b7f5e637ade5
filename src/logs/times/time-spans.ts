import type { Period } from '../../common/interval.ts';
import { takeTurns } from '../../common/take-turns.ts';
import { readLines } from '../../input/files/read-lines.ts';
import type { LogFile } from '../event.ts';
import { createFileContext, END_LINES, latestTimeMs, linesAtEnds } from '../file-context.ts';
import { recordTimes } from '../formats/probe/tail.ts';
import { readEvents } from '../read-events.ts';
import { withoutStrays } from './stray-times.ts';

/** Plain files up to this size are parsed in full, which is exact for any order of records. */
const SMALL_BYTES = 256 * 1024;

interface SpanOptions {
  signal?: AbortSignal | undefined;
  /** `performance.now()` value after which no file is read further. */
  deadlineMs?: number | undefined;
}

/**
 * The time span of each file that has times. Of a large file only the first and last lines are parsed; a compressed one is
 * decompressed to reach them.
 * @param timezone zone of times that carry none; by default the file's own, else UTC
 */
export async function readTimeSpans(
  files: readonly LogFile[],
  timezone: string | undefined,
  options: SpanOptions,
): Promise<Period[]> {
  const { signal, deadlineMs = Infinity } = options;
  const spans: Period[] = [];
  for (const file of files) {
    await takeTurns();
    signal?.throwIfAborted();
    if (spans.length > 0 && performance.now() > deadlineMs) break;
    const zone = timezone ?? file.timezone ?? 'UTC';
    const times: number[] = [];
    const plain = linesAtEnds(file);
    if (plain === undefined || file.bytes > SMALL_BYTES) {
      const context = createFileContext(file, zone);
      for (const ms of recordTimes(plain ?? (await decodeEnds(file, options)), context)) times.push(ms);
    }
    if (times.length === 0) {
      await readEvents(
        file,
        ({ timeMs, line }) => {
          if (timeMs !== undefined) times.push(timeMs);
          return line % 4096 === 0 && performance.now() > deadlineMs ? false : undefined;
        },
        { timezone: zone, deadlineMs, ...(signal && { signal }) },
      );
    }
    const span = { startMs: Infinity, endMs: -Infinity };
    for (const ms of withoutStrays(times, latestTimeMs(file))) {
      span.startMs = Math.min(span.startMs, ms);
      span.endMs = Math.max(span.endMs, ms);
    }
    if (span.startMs <= span.endMs) spans.push(span);
  }
  return spans;
}

/** The first and the last lines of a file that can only be read from its start. */
async function decodeEnds(file: LogFile, { signal, deadlineMs = Infinity }: SpanOptions): Promise<string[]> {
  const lines: string[] = [];
  const keep = (text: string): false | undefined => {
    if (lines.push(text) < 4 * END_LINES) return undefined;
    lines.splice(END_LINES, 2 * END_LINES);
    return performance.now() > deadlineMs ? false : undefined;
  };
  await readLines(file, keep, { deadlineMs, ...(signal && { signal }) });
  return lines;
}
