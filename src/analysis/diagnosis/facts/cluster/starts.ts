/**
 * Finds where a process starts in the log of a node. The difficulty is that components, workers and child
 * processes log start lines too, without any restart. A banner is a line with the signal `process-started`, a
 * burst is a group of start lines close in time, and the preamble is what a process logs before its banner.
 */

import type { Signal } from '#catalog/patterns/names';
import { START_SIGNALS } from '#catalog/signals/signal';
import { partitionPoint } from '#common/binary-search';
import { tally } from '#common/collections';
import type { Rows } from '#common/time-order';
import type { Run } from '../../run/run.ts';
import { hasSignal } from './signal-rows.ts';

/** Positions in the rows of a node. */
export interface Start {
  /** The first record of the process. */
  readonly first: number;
  /** The record that shows the start. */
  readonly sign: number;
  /** The last record that says that it starts or is ready. */
  readonly up: number;
}

/** The positions of start lines that follow each other closely. */
type Burst = [number, ...number[]];

/** The signals with which a process ends, on purpose or not. */
const END_SIGNALS: readonly Signal[] = ['process-stopping', 'panic', 'startup-failed'];

/** The lines of one start are at most this far apart, and a start takes at most `MAX_START_MS`. */
const BURST_GAP_MS = 15_000;
const MAX_START_MS = 60_000;
/** A start line that is repeated within this time comes from another worker of the same start. */
const WORKERS_MS = 1_000;
/** A process logs at most this many records, and for this long, before its banner. */
const PREAMBLE = { rows: 200, ms: 5_000 };
/** A start line that opens more bursts than this is routine, unless something else shows the restart. */
const MAX_RARE = 3;
/** A frequent start line still counts as a restart after a silence of this length. */
const MIN_DOWN_MS = 2_000;
/**
 * A process in a container gets the same low id at each start, so only an id from this one on identifies a
 * process.
 */
const MIN_UNIQUE_PID = 100;
/** This many waits between records show what is usual. */
const USUAL_WAITS = 20;
/** A wait is a silence if it is over ten times the longest of the usual waits. */
const SILENCE_FACTOR = 10;
const MAX_BURSTS = 500;
/** The old process id is sought 1, 2, 4 and so on up to 2,048 records after a start. */
const PID_SAMPLES = 12;

/** Returns a function of the rows of one node that have a time. */
export function startFinder(run: Run): (rows: Rows) => Start[] {
  const { form } = run.table;
  const marked = new Uint8Array(run.table.forms.length);
  for (const [row = 0] of run.signals.formsWith(...START_SIGNALS, ...END_SIGNALS)) marked[form[row] ?? 0] = 1;
  return (rows) => new StartFinder(run, rows, (row) => marked[form[row] ?? 0] === 1).find();
}

class StartFinder {
  readonly #run: Run;
  readonly #rows: Rows;
  /** The positions of the lines that may show a start or an end. */
  readonly #marks: number[] = [];

  constructor(run: Run, rows: Rows, isMark: (row: number) => boolean) {
    this.#run = run;
    this.#rows = rows;
    for (let at = 0; at < rows.length; at++) if (isMark(rows[at] ?? 0)) this.#marks.push(at);
  }

  find(): Start[] {
    const bursts = this.#bursts();
    const counts = tally(bursts.map(([at]) => this.#kind(at)));
    const starts: Start[] = [];
    let model: number | undefined;
    for (const burst of bursts) {
      const [sign, up = sign] = [burst[0], burst.at(-1)];
      const previous = starts.at(-1);
      if (previous === undefined && this.#opensLog(sign)) starts.push({ first: 0, sign, up });
      else {
        const first = this.#firstRecord(sign, previous?.up ?? 0);
        const isRare = (counts.get(this.#kind(sign)) ?? 0) <= MAX_RARE;
        const isUnusual = this.#isUnusualWait(first, previous?.up ?? 0);
        if (!this.#isRestart(burst, first, model, { isRare, isUnusual })) continue;
        starts.push({ first, sign, up });
      }
      model ??= sign;
    }
    return starts;
  }

  #bursts(): Burst[] {
    const bursts: Burst[] = [];
    let open: Burst | undefined;
    for (const at of this.#marks) {
      if (bursts.length >= MAX_BURSTS) break;
      if (this.#has(at, END_SIGNALS)) open = undefined;
      else if (!this.#statesStart(at)) continue;
      else if (open && this.#continues(open, at)) open.push(at);
      else {
        open = [at];
        bursts.push(open);
      }
    }
    return bursts;
  }

  /** The records of a form may differ in a member that holds the message, so the record itself must say it. */
  #statesStart(at: number): boolean {
    const { table, signals } = this.#run;
    const row = this.#rows[at] ?? 0;
    const hasMembers = table.formOf(row).slots.some(({ member }) => member !== undefined);
    return !hasMembers || signals.matchesOf(row).some(({ signal }) => START_SIGNALS.includes(signal));
  }

  #continues(burst: Burst, at: number): boolean {
    const [first, last = first] = [burst[0], burst.at(-1)];
    const sinceMs = this.#time(at) - this.#time(first);
    if (sinceMs > MAX_START_MS || this.#time(at) - this.#time(last) > BURST_GAP_MS) return false;
    return sinceMs <= WORKERS_MS || !this.#isSameLine(at, first);
  }

  #opensLog(sign: number): boolean {
    const sinceMs = this.#time(sign) - this.#time(0);
    const isEarly = sinceMs <= PREAMBLE.ms || (sign <= PREAMBLE.rows && sinceMs <= BURST_GAP_MS);
    return (isEarly || this.#followsLauncher(sign)) && !this.#followsEnd(sign);
  }

  /** An entrypoint script may prepare a process for long. Its lines have no level, unlike those of the process. */
  #followsLauncher(sign: number): boolean {
    const hasLevel = (row: number = 0): boolean => this.#run.table.formOf(row).level !== undefined;
    const first = this.#firstRecord(sign, 0);
    const isBrief = first <= PREAMBLE.rows && this.#time(sign) - this.#time(0) <= MAX_START_MS;
    return isBrief && hasLevel(this.#rows[sign]) && !this.#rows.subarray(0, first).some(hasLevel);
  }

  /**
   * The position of the first record of a process: the one after the longest wait in the preamble, and after
   * any line of a shutdown.
   */
  #firstRecord(sign: number, floor: number): number {
    let first = sign;
    for (let at = sign; at > Math.max(floor, sign - PREAMBLE.rows); at--) {
      if (this.#time(sign) - this.#time(at) > PREAMBLE.ms || this.#has(at, END_SIGNALS)) break;
      if (this.#waitBefore(at) > Math.max(WORKERS_MS / 2, 2 * this.#waitBefore(first))) first = at;
    }
    return first;
  }

  /**
   * Components and child processes log that they start, too. A restart repeats the line of an earlier start, follows an
   * end, or has a new process id.
   * @param model the line of an earlier start
   * @param isUnusual whether the log was silent before it for longer than usual
   */
  #isRestart(
    burst: Burst,
    first: number,
    model: number | undefined,
    { isRare, isUnusual }: { isRare: boolean; isUnusual: boolean },
  ): boolean {
    const [sign] = burst;
    if (this.#followsReload(sign)) return false;
    const wasDown = this.#waitBefore(first) >= MIN_DOWN_MS;
    // On a machine or in a pod, one program may start while the others go on.
    if (!isUnusual && !this.#followsEnd(first) && this.#hasSeveralPrograms(first)) return false;
    if (!wasDown && this.#otherFileGoesOn(first, sign)) return false;
    const [oldPid, pid] = [this.#pid(model ?? first - 1), this.#pid(sign)];
    if (pid !== undefined && pid === oldPid && pid >= MIN_UNIQUE_PID) return false;
    const hasNewPid = pid !== undefined && oldPid !== undefined && pid !== oldPid;
    if (hasNewPid && !this.#followsEnd(first) && this.#logsAgain(oldPid, sign)) return false;
    const hasBanner = burst.some((at) => this.#has(at, ['process-started']));
    const isReady = burst.some((at) => this.#has(at, ['process-ready']));
    if (model === undefined) {
      const cameBack = wasDown && (isReady || this.#endsSilence(first));
      const isOneProcess = this.#pid(first - 2) === oldPid && this.#pid(sign + 1) === pid;
      return this.#followsEnd(first) || (hasBanner && ((hasNewPid && isOneProcess) || cameBack));
    }
    if (!burst.some((at) => this.#isSameLine(at, model)))
      return wasDown && hasBanner && this.#followsEnd(first);
    if (hasNewPid || this.#followsEnd(first)) return true;
    return hasBanner ? isRare || wasDown || (isReady && burst.length > 1) : wasDown && isUnusual;
  }

  /** Whether a log that was regular had fallen silent before a record. */
  #endsSilence(first: number): boolean {
    return first > USUAL_WAITS && this.#isUnusualWait(first, 0, SILENCE_FACTOR);
  }

  #isUnusualWait(first: number, floor: number, factor: number = 2): boolean {
    const length = Math.min(first - 1 - floor, USUAL_WAITS);
    const earlier = Array.from({ length }, (_, i) => this.#waitBefore(first - 1 - i));
    return this.#waitBefore(first) > factor * Math.max(0, ...earlier);
  }

  #hasSeveralPrograms(first: number): boolean {
    const near = this.#rows.subarray(Math.max(0, first - PREAMBLE.rows), first + 1);
    return new Set(Array.from(near, (row) => this.#run.table.streamOf(row).program)).size > 1;
  }

  /** A file that ends before a start was rotated, or is that of the previous process. */
  #otherFileGoesOn(first: number, sign: number): boolean {
    const { table } = this.#run;
    const file = table.fileOf(this.#rows[first - 1] ?? 0);
    return file !== table.fileOf(this.#rows[sign] ?? 0) && table.timeOf(file.endRow - 1) > this.#time(sign);
  }

  /** Whether a process outlives a start, which is then that of a child. Looks at ever greater distances. */
  #logsAgain(pid: number, sign: number): boolean {
    const later = Array.from({ length: PID_SAMPLES }, (_, i) => sign + 2 ** i);
    return pid >= MIN_UNIQUE_PID && later.some((at) => this.#pid(at) === pid);
  }

  /** A server that reads its settings again may replace its workers, and goes on itself. */
  #followsReload(sign: number): boolean {
    for (
      let at = sign - 1;
      at >= Math.max(0, sign - PREAMBLE.rows) && this.#time(sign) - this.#time(at) <= WORKERS_MS;
      at--
    ) {
      if (this.#has(at, END_SIGNALS)) return false;
      if (this.#has(at, ['config-reloaded'])) return true;
    }
    return false;
  }

  #followsEnd(first: number): boolean {
    const before = partitionPoint(this.#marks.length, (i) => (this.#marks[i] ?? 0) < first);
    const mark = this.#marks[before - 1];
    if (mark === undefined || !this.#has(mark, END_SIGNALS)) return false;
    return this.#time(first - 1) - this.#time(mark) <= BURST_GAP_MS;
  }

  /** A banner may differ in its version or its process id, but not in its logger. A server may listen on several ports. */
  #isSameLine(a: number, b: number): boolean {
    if (this.#kind(a) !== this.#kind(b)) return false;
    const [one, other] = [a, b].map((at) => this.#run.access.reader.event(this.#rows[at] ?? 0));
    if (!this.#has(a, ['process-started'])) return one?.message === other?.message;
    return one?.component?.replace(/\d/g, '') === other?.component?.replace(/\d/g, '');
  }

  #has(at: number, signals: readonly Signal[]): boolean {
    return hasSignal(this.#run, this.#rows[at] ?? 0, signals);
  }

  #kind(at: number): ReturnType<Run['kindOf']> {
    return this.#run.kindOf(this.#rows[at] ?? 0);
  }

  #time(at: number): number {
    return this.#run.table.timeOf(this.#rows[at] ?? 0);
  }

  #waitBefore(at: number): number {
    return this.#time(at) - this.#time(Math.max(0, at - 1));
  }

  #pid(at: number): number | undefined {
    const row = this.#rows[at];
    return row === undefined ? undefined : this.#run.access.reader.event(row).pid;
  }
}
