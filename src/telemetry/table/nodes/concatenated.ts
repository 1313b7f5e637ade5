/**
 * Splits files that hold several logs one after another, as `cat *.log` and `kubectl logs -l` write them. A new log
 * shows as a step back in time to about the file's first time. Each such log gets its own streams, so that it can have
 * its own node name.
 *
 * A stream is the records of one file that name the same writer.
 */

import type { Stream, Table, TableFile } from '../table.ts';

/** A stream of one of the logs in such a file. */
interface PartStream extends Stream {
  /** The position of the log in the file, from 1. */
  readonly part: number;
}

/** A step back in a file's times. */
interface TimeStep {
  row: number;
  fromMs: number;
  toMs: number;
}

/** A smaller step back is ordinary disorder between threads. */
const MIN_STEP_MS = 2_000;
/** This many records must stay behind after a step. Fewer are late lines. */
const CONFIRMING_ROWS = 5;
/** A file with more steps is unordered. */
const MAX_STEPS = 64;
/**
 * Another log starts within `ms` of the file's first time, or within `share` of the span of the log before it. The
 * tolerance is wider for repeated steps, which themselves suggest several logs.
 */
const SINGLE_RESTART = { ms: 30_000, share: 0.1 };
const REPEATED_RESTART = { ms: 60_000, share: 0.5 };
/** A step forward of this share of a step back cancels it. */
const CANCELING_SHARE = 0.9;
/** A step of up to this multiple of the longest delay of a single line is a run of late lines. */
const LATE_LINE_FACTOR = 1.1;

const examined = new WeakSet<TableFile>();

export function partOf(stream: Stream | PartStream): number | undefined {
  return 'part' in stream ? stream.part : undefined;
}

/** Gives each log of a concatenated file its own streams. A file is examined once. */
export function splitConcatenated(table: Table): void {
  // A file that is still being read may start over, which drops all streams that were added since its start.
  if (table.files.at(-1)?.report === undefined) return;
  for (const file of table.files) {
    if (examined.has(file) || file.isNewestFirst || file.log.state) continue;
    examined.add(file);
    const starts = logStarts(table, file);
    if (starts.length > 0 && !tellsWritersApart(table, file, starts)) split(table, file, starts);
  }
}

/** The rows at which the time starts over, near the first time of the file. */
function logStarts({ time: times }: Table, { firstRow, endRow }: TableFile): number[] {
  const steps: TimeStep[] = [];
  let [firstMs, lastMs, leapMs, lateMs] = [Number.NaN, Number.NaN, 0, 0];
  for (let row = firstRow; row < endRow && steps.length <= MAX_STEPS; row++) {
    const timeMs = times[row] ?? Number.NaN;
    if (Number.isNaN(timeMs)) continue;
    if (Number.isNaN(firstMs)) firstMs = timeMs;
    const stepMs = timeMs - lastMs;
    if (stepMs > leapMs) leapMs = stepMs;
    if (stepMs < -MIN_STEP_MS) {
      const step = { row, fromMs: lastMs, toMs: timeMs };
      if (staysBehind(times, step, endRow)) steps.push(step);
      else lateMs = Math.max(lateMs, -stepMs);
    }
    lastMs = timeMs;
  }
  // A proxy writes a request when it ends, with the time when it began, so several late lines can come in a row.
  const restarts = steps.filter(({ fromMs, toMs }) => fromMs - toMs > lateMs * LATE_LINE_FACTOR);
  const near = restarts.length > 1 ? REPEATED_RESTART : SINGLE_RESTART;
  const isRestart = ({ fromMs, toMs }: TimeStep): boolean =>
    Math.abs(toMs - firstMs) <= Math.max(near.ms, (fromMs - firstMs) * near.share);
  // A clock that was wrong for a while makes two opposite steps, and seldom lands on the first time of the file.
  const isClockStep = ({ fromMs, toMs }: TimeStep): boolean =>
    restarts.length === 1 && leapMs >= (fromMs - toMs) * CANCELING_SHARE && toMs > firstMs + MIN_STEP_MS;
  const isConcatenated =
    steps.length <= MAX_STEPS && restarts.every((step) => isRestart(step) && !isClockStep(step));
  return isConcatenated ? restarts.map(({ row }) => row) : [];
}

function staysBehind(times: Float64Array, { row, fromMs }: TimeStep, endRow: number): boolean {
  const next = times.subarray(row + 1, Math.min(endRow, row + 1 + CONFIRMING_ROWS));
  return next.length === CONFIRMING_ROWS && !next.some((timeMs) => timeMs >= fromMs - MIN_STEP_MS / 2);
}

/**
 * Whether the records already say who wrote them: they name their files, or a machine and its programs, or several nodes
 * recur after a step, as in a merged log that is out of order. One name that recurs may be a default of all replicas.
 */
function tellsWritersApart(
  table: Table,
  { firstRow, endRow }: TableFile,
  starts: readonly number[],
): boolean {
  const firstParts = new Map<string, number>();
  const recurring = new Set<string>();
  for (let row = firstRow, part = 0; row < endRow; row++) {
    if (row === starts[part]) part++;
    const { node, origin, program } = table.streamOf(row);
    if (origin !== undefined) return true;
    if (node === undefined) continue;
    firstParts.getOrInsert(node, part);
    if (firstParts.get(node) === part) continue;
    if (program !== undefined) return true;
    recurring.add(node);
  }
  return recurring.size > 1;
}

function split(table: Table, { firstRow, endRow }: TableFile, starts: readonly number[]): void {
  for (const [i, start] of [firstRow, ...starts].entries()) {
    const copies = new Map<Stream, number>();
    for (let row = start; row < (starts[i] ?? endRow); row++) {
      const stream = table.streamOf(row);
      let index = copies.get(stream);
      if (index === undefined) {
        const copy: PartStream = { ...stream, part: i + 1 };
        index = table.streams.push(copy) - 1;
        copies.set(stream, index);
      }
      table.stream[row] = index;
    }
  }
}
