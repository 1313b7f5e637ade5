/**
 * Finds the dumps in the input files, and keeps their lines out of the logs. A dump lists the threads, goroutines or
 * database sessions of a process at one moment. It may be a file of its own or lie inside a log. The spans and metrics
 * that an OpenTelemetry Collector printed into a log are kept out in the same way.
 */

import { counted } from '#common/plural';
import type { RunContext } from '#common/run-context';
import { readText } from '#formats/files/read-bytes';
import { readLines } from '#formats/files/read-lines';
import type { LogFile } from '#formats/logs/event';

import { CollectorBatches } from './collector-batches.ts';
import type { Dump } from './dump.ts';
import { DumpSplitter } from './dump-splitter.ts';

export interface LoadedDumps {
  readonly dumps: Dump[];
  /**
   * The files to read as logs. If a file also holds a dump or a Collector's output, `dumpLines` has the lines to skip.
   */
  readonly logs: LogFile[];
  /** The files that hold nothing but dumps. */
  readonly aside: LogFile[];
  /** The number of lines of dumps. */
  lines: number;
  readonly warnings: string[];
  /** What was not read completely, as clauses such as `2 files with dumps could not be read to the end`. */
  readonly gaps: string[];
}

/**
 * Every dump or Collector output contains one of these texts. If a text has a regular expression, the bytes around the
 * text must match it too. Only files with such a marker are parsed, since searching bytes costs far less than reading
 * lines. The search is fastest for a text that is long or begins with a rare character.
 */
const MARKERS: readonly (readonly [text: string, around?: RegExp])[] = [
  ['java.lang.Thread.State: '],
  [' Id=', / Id=\d{1,19} (?:in )?(?:RUNNABLE|BLOCKED|WAITING|TIMED_WAITING)/],
  ['"threadDump"'],
  // The text form of `Thread.dump_to_file` has no fixed heading, but every Java process has this thread.
  ['$ReferenceHandler.run('],
  ['" virtual'],
  ['(most recent call first)'],
  ['(idle)', /Thread \w{1,20} \(idle/],
  ['(active', /Thread \w{1,20} \(active/],
  ['_event', /wait_event/],
  ['WAIT_EVENT'],
  ['Wait Event'],
  ['ResourceSpans #'],
  ['ResourceMetrics #'],
  // A panic prints only the running goroutine and is no dump, so the state `running` does not count.
  ['goroutine ', /goroutine (?:profile: |\d{1,12} (?:gp=[\w =]{1,80})?\[(?!running))/],
];
/** A marker's regular expression sees this many bytes before the marker, and `MARKER_BYTES` from its start. */
const LEAD_BYTES = 32;
const MARKER_BYTES = 128;

/** @param skipped the paths of the files that are known to hold no dump */
export async function loadDumps(
  files: readonly LogFile[],
  context: RunContext,
  skipped: ReadonlySet<string> = new Set(),
): Promise<LoadedDumps> {
  const loaded: LoadedDumps = { dumps: [], logs: [], aside: [], lines: 0, warnings: [], gaps: [] };
  const { signal, deadlineMs = Infinity } = context;
  // The search gets a quarter of the remaining time, which leaves the rest for reading the logs.
  const options = { deadlineMs: (3 * performance.now() + deadlineMs) / 4, ...(signal && { signal }) };
  // `cut` counts the files with dumps that were read only in part, and `late` the files reached after the deadline.
  let [cut, late] = [0, 0];
  for (const file of files) {
    const splitter = new DumpSplitter(file.name);
    const batches = new CollectorBatches();
    const push = (text: string, line: number): void => {
      splitter.push(text, line);
      batches.push(text, line);
    };
    const isLate = performance.now() > options.deadlineMs;
    // A file with `state` holds the state of a cluster, and is not searched.
    const isSearched = !file.state && file.bytes > 0 && !isLate && !skipped.has(file.path);
    if (isLate) late++;
    const report = isSearched && (await mayHoldDump(file, options)) && (await readLines(file, push, options));
    splitter.end();
    const { dumps, lines, hasLog } = splitter;
    if (batches.hasMetrics)
      loaded.warnings.push(
        `${file.name}: the metrics that the Collector printed were not analyzed. Write them with its file exporter.`,
      );
    if (!report || dumps.length === 0) {
      loaded.logs.push(batches.lines.size > 0 ? { ...file, dumpLines: batches.lines } : file);
      continue;
    }
    for (const dump of dumps) loaded.dumps.push(dump);
    loaded.lines += hasLog ? lines.size : report.lines;
    if (report.isIncomplete) cut++;
    if (hasLog || report.isIncomplete) loaded.logs.push({ ...file, dumpLines: lines.union(batches.lines) });
    else {
      loaded.aside.push(file);
      loaded.warnings.push(...report.warnings);
    }
  }
  if (late > 0 && performance.now() < deadlineMs)
    loaded.warnings.push(
      `The time budget left ${counted(late, 'file')} unsearched for thread dumps. Pass fewer files.`,
    );
  if (cut > 0) loaded.gaps.push(`${counted(cut, 'file')} with dumps could not be read to the end`);
  return loaded;
}

async function mayHoldDump(file: LogFile, options: Parameters<typeof readText>[2]): Promise<boolean> {
  let isFound = false;
  let last = Buffer.alloc(0);
  const search = (chunk: Buffer): boolean => {
    // The second search finds a marker that spans two chunks.
    isFound ||= hasMarker(chunk) || hasMarker(Buffer.concat([last, chunk.subarray(0, MARKER_BYTES)]));
    last = Buffer.from(chunk.subarray(-MARKER_BYTES));
    return !isFound;
  };
  await readText(file, search, options);
  return isFound;
}

/** Whether some bytes have a text that only a dump is likely to have. */
export function hasMarker(bytes: Buffer): boolean {
  return MARKERS.some(([text, around]) => {
    for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at + 1))
      if (!around || around.test(bytes.toString('latin1', Math.max(0, at - LEAD_BYTES), at + MARKER_BYTES)))
        return true;
    return false;
  });
}
