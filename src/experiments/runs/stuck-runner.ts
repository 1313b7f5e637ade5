/** Notices that a test runner has reported a failure, and is kept from ending by something that a test has left open. */

import { basename } from 'node:path';
import { OutputReader } from '#catalog/tests/output-reader';
import { matchLine, runnerNamed } from '#catalog/tests/runners';
import { type ProcessStart, startsOf } from '../machine/process-starts.ts';
import { languageOf } from '../preloads/languages.ts';
import type { TestActivity } from '../preloads/runner-watch.ts';
import { addLine } from '../verdicts/reported-failures.ts';

const POLL_MS = 100;
const QUIET_MS = 1_000;
/**
 * A runner may clean up in silence after its summary. It gets 1 s plus twice the longest such silence of an earlier
 * run: 5 s after one of 2 s. With no earlier run it gets 5 s, or 120 s if it may have to restore a file of the user.
 */
const CLEAN_UP = { unknownMs: 5_000, restoringMs: 120_000, factor: 2 };
/** A summary is looked for in the last 200 lines. */
const LAST_LINES = 200;
/** Without a preload, a silent test cannot be told from a stuck runner, so the silence must last 10 s. */
const BLIND_QUIET_MS = 10_000;
/** A line may be read this long after it was written, when the next step of a script has already begun. */
const READ_LAG_MS = 100;
const MAX_UNREAD = 5_000;
const RUNNERS = ['node --test', 'TAP', 'Vitest', 'Jest', 'Mocha', 'AVA', 'pytest', 'unittest'];
/** These runners print their summary only once the process of each test file has ended. */
const WAIT_FOR_FILES = ['node --test', 'TAP'];
/** A quick filter: until a line matches, no runner has reported a failure. */
const MAY_FAIL = /fail|error|not ok|[✖✘]/i;
const RUNNER_WORD = /^(?:--test$|\(?(?:vitest|jest|_?mocha|ava|tap|py\.?test|unittest)\b)/;

export interface WatchedCommand {
  /** Empty where the machine cannot tell. */
  pids(): number[];
  activity(): TestActivity;
  isDelayed(): boolean;
  /** False only if it is known to have changed no file that existed before. */
  mayHaveChangedFiles(): boolean;
}

interface Line {
  readonly text: string;
  readonly atMs: number;
}

/** The longest silence that any run which ended by itself has had after its runner's summary. */
export interface CleanUps {
  longestMs?: number;
}

export class StuckRunner implements Disposable {
  readonly #cleanUps: CleanUps;
  readonly #startMs = performance.now();
  /** Lines are read only in a silence, so that a run that ends by itself costs nothing. */
  #unread: Line[] = [];
  #reader: OutputReader | undefined;
  #count = 0;
  #mayHaveFailed = false;
  #lastLineMs = this.#startMs;
  #delayedMs = 0;
  /** When the last totals of each runner came. */
  readonly #totalsMs = new Map<string, number>();
  #timer: NodeJS.Timeout | undefined;

  constructor(cleanUps: CleanUps) {
    this.#cleanUps = cleanUps;
  }

  /** Learns from a command that has ended by itself. */
  noteEnd(): void {
    const last = this.#unread.slice(-LAST_LINES);
    const at = last.findLastIndex(({ text }) => RUNNERS.some((runner) => isTotals(runner, text)));
    const summaryMs = last[at]?.atMs ?? Math.max(...this.#totalsMs.values());
    if (summaryMs === -Infinity) return;
    const times = [summaryMs, ...last.slice(at + 1).map(({ atMs }) => atMs), performance.now()];
    const silences = times.map((ms, i) => ms - (times[i - 1] ?? ms));
    this.#cleanUps.longestMs = Math.max(this.#cleanUps.longestMs ?? 0, ...silences);
  }

  add(text: string): void {
    this.#lastLineMs = performance.now();
    this.#mayHaveFailed ||= MAY_FAIL.test(text);
    if (this.#unread.push({ text, atMs: this.#lastLineMs }) > MAX_UNREAD)
      this.#unread.splice(MAX_UNREAD / 2, MAX_UNREAD / 4);
  }

  /** Calls `onStuck` at most once. */
  watch(command: WatchedCommand, onStuck: () => void): void {
    let lookedMs = 0;
    this.#timer = setInterval(() => {
      if (command.isDelayed()) this.#delayedMs = performance.now();
      if (
        !this.#mayHaveFailed ||
        performance.now() < Math.max(this.#lastLineMs + QUIET_MS, lookedMs + QUIET_MS / 2)
      )
        return;
      lookedMs = performance.now();
      if (!this.#isStuck(command)) return;
      clearInterval(this.#timer);
      onStuck();
    }, POLL_MS);
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  #isStuck(command: WatchedCommand): boolean {
    const { isBusy, idleSinceMs, isLingering } = command.activity();
    if (isBusy) return false;
    const results = this.#read().results();
    const failed = results.filter(({ runner, failures }) => RUNNERS.includes(runner) && failures.length > 0);
    if (failed.length === 0) return false;
    const open = results.filter(({ isComplete }) => !isComplete);
    if (!open.every((one) => failed.includes(one) && WAIT_FOR_FILES.includes(one.runner))) return false;
    const pids = command.pids();
    const processes = startsOf(pids);
    if (open.length === 0) {
      const reportMs = Math.max(
        ...failed.map(({ runner }) => this.#totalsMs.get(runner) ?? this.#lastLineMs),
      );
      const { longestMs } = this.#cleanUps;
      const unknownMs = command.mayHaveChangedFiles() ? CLEAN_UP.restoringMs : CLEAN_UP.unknownMs;
      const patienceMs = longestMs === undefined ? unknownMs : QUIET_MS + CLEAN_UP.factor * longestMs;
      // A fault that delays the clean-up restarts the wait.
      if (performance.now() < Math.max(this.#lastLineMs, this.#delayedMs) + patienceMs) return false;
      return pids.length === 0 || this.#outlives(processes, reportMs);
    }
    if (idleSinceMs === undefined)
      return (
        performance.now() > this.#lastLineMs + BLIND_QUIET_MS &&
        !command.isDelayed() &&
        this.#outlives(processes, this.#lastLineMs)
      );
    // If no test file's process lingers, a child of one may be holding the output open, or the next file may be
    // starting.
    const isNextStarting = processes.some(({ startMs }) => startMs > idleSinceMs);
    return (
      performance.now() > idleSinceMs + QUIET_MS &&
      (isLingering || (!isNextStarting && this.#outlives(processes, idleSinceMs)))
    );
  }

  #read(): OutputReader {
    this.#reader ??= new OutputReader();
    for (const { text, atMs } of this.#unread.splice(0)) {
      addLine(this.#reader, text, this.#count++);
      for (const runner of RUNNERS) if (isTotals(runner, text)) this.#totalsMs.set(runner, atMs);
    }
    return this.#reader;
  }

  /** Whether the runner that was at work at this time is still there. Otherwise a script has gone on to its next step. */
  #outlives(processes: readonly ProcessStart[], atMs: number): boolean {
    const beforeMs = atMs - Math.min(READ_LAG_MS, (atMs - this.#startMs) / 2);
    const names = processes
      .filter(({ words: [program = ''], startMs }) => startMs < beforeMs && isRuntime(program))
      .flatMap(({ words }) => words.map((word) => (word.startsWith('/') ? basename(word) : word)));
    if (names.some((name) => RUNNER_WORD.test(basename(name)))) return true;
    // A file that runs its own tests cannot be told from a script around a runner, unless that starts its next step.
    return names.some((name) => /test|spec/.test(name)) && processes.every(({ startMs }) => startMs < atMs);
  }
}

function isTotals(runner: string, text: string): boolean {
  return matchLine(runnerNamed(runner), [text.trim()])?.role === 'totals';
}

function isRuntime(program: string): boolean {
  return languageOf(program.toLowerCase()) !== undefined || RUNNER_WORD.test(basename(program));
}
