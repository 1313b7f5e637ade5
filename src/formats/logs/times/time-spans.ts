/** Finds the period that each log file covers, mostly without parsing the whole file. */
import type { Period } from '#common/interval';
import { takeTurns } from '#common/take-turns';
import { readLines } from '../../files/read-lines.ts';
import type { LogFile } from '../event.ts';
import { createFileContext, END_LINES, latestTimeMs, linesAtEnds } from '../file-context.ts';
import { recordTimes } from '../parsers/probe/tail.ts';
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
    const plain = linesAtEnds(file);
    const isSmall = plain !== undefined && file.bytes <= SMALL_BYTES;
    const lines = isSmall
      ? await decodeEnds(file, options, Infinity)
      : (plain ?? (await decodeEnds(file, options)));
    const times = recordTimes(lines, createFileContext(file, zone));
    const span = { startMs: Infinity, endMs: -Infinity };
    for (const ms of withoutStrays(times, latestTimeMs(file))) {
      span.startMs = Math.min(span.startMs, ms);
      span.endMs = Math.max(span.endMs, ms);
    }
    if (span.startMs <= span.endMs) spans.push(span);
  }
  return spans;
}

/** At least `count` of the first and of the last lines of a file, which is read from its start. */
async function decodeEnds(
  file: LogFile,
  { signal, deadlineMs = Infinity }: SpanOptions,
  count: number = END_LINES,
): Promise<string[]> {
  const lines: string[] = [];
  const keep = (text: string): false | undefined => {
    // Lines are dropped from the middle in batches, which leaves `count` lines at each end.
    if (lines.push(text) < 4 * count) return undefined;
    lines.splice(count, 2 * count);
    return performance.now() > deadlineMs ? false : undefined;
  };
  await readLines(file, keep, { deadlineMs, ...(signal && { signal }) });
  return lines;
}
