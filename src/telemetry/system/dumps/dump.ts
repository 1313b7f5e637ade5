/**
 * The model that all kinds of dumps are read into. A dump lists the threads, goroutines or database sessions of a
 * process at one moment, with what each waits for. `Thread` stands for all three.
 */

import type { ObjectPlace } from '#formats/objects/api-object';

/**
 * `blocked`: the thread waits for a lock, a permit or a pooled connection. `waiting`: it waits for anything else, such
 * as a reply. `idle`: it waits for work, or outside the application's code. `unknown`: the dump does not tell.
 */
type ThreadState = 'blocked' | 'waiting' | 'running' | 'idle in transaction' | 'idle' | 'unknown';

export interface Frame {
  /** A function with its source line, or a statement. */
  text: string;
  /** A statement without its values. Statements of one form count as equal. */
  readonly form?: string;
  /** False for the runtime and the standard library. */
  readonly isApplication: boolean;
}

export interface Thread {
  /** As a sentence names it: `thread "main"`, `session 4100`. */
  readonly name: string;
  readonly place: ObjectPlace;
  /** The innermost first. */
  readonly frames: Frame[];
  state: ThreadState;
  /** What the thread waits for: `a mutex`. */
  awaits?: string | undefined;
  /** The identity of that lock, and the threads that the dump names as being in its way. */
  lock?: string | undefined;
  holders?: Thread[];
  /** For a session this is the age of its statement, which is an upper bound. */
  waitedMs?: number | undefined;
}

export interface DumpReader {
  readonly noun: 'thread' | 'goroutine' | 'session';
  /**
   * Whether a line belongs to this dump.
   * @param isAfterGap whether the last line that was not blank belongs to something else
   */
  take(text: string, place: ObjectPlace, isAfterGap: boolean): boolean;
  /** Empty if the lines turn out to be no dump. */
  finish(): Thread[];
  /** What the dump says about itself. */
  details?(): Partial<Pick<Dump, 'timeMs' | 'flaw'>>;
}

/** Returns a reader if a dump can begin with a line. The reader is then given that line. */
export type DumpFormat = (text: string) => DumpReader | undefined;

export interface Dump {
  readonly noun: DumpReader['noun'];
  readonly place: ObjectPlace;
  readonly threads: readonly Thread[];
  /** The container or host in the prefix of its lines, and the time there. */
  readonly label: string | undefined;
  readonly timeMs: number | undefined;
  /** The time that HotSpot prints above the dump, which has no zone, read as if it were UTC. */
  readonly localMs: number | undefined;
  /** Why the dump may lack threads, as a predicate: `is cut off`. */
  readonly flaw?: string;
  /** The line in which the runtime says that no thread can go on. */
  readonly deadlock: ObjectPlace | undefined;
}

/** A state, and what it waits for, if the frames above the application's code match. */
export type WaitRule = readonly [frames: RegExp, state: ThreadState, awaits?: string];

/** Sets the state of a thread by the first rule that matches what its own code called. False if none does. */
export function applyRules(thread: Thread, rules: readonly WaitRule[]): boolean {
  const calls = callsOf(thread);
  const rule = rules.find(([pattern]) => calls.some((call) => pattern.test(call)));
  if (rule) [, thread.state, thread.awaits] = rule;
  return rule !== undefined;
}

/** The library frames that the application's code called, innermost first. At least the top frame is included. */
function callsOf({ frames }: Thread): string[] {
  const applicationFrame = frames.findIndex(({ isApplication }) => isApplication);
  return frames
    .slice(0, applicationFrame < 0 ? undefined : Math.max(1, applicationFrame))
    .map(({ text }) => text);
}

/** Where the workers of a pool take their next task. Servers have their own copies of these classes. */
const NEXT_TASK = /ThreadPoolExecutor\.getTask |\.idleJobPoll /;
const NEXT_CONNECTION = /(?:^|\.)accept /i;

/**
 * Makes an idle thread `waiting` if it has application frames, since it may wait for something that never comes. A
 * thread that waits for its pool's next task or for a connection stays idle.
 */
export function markWaitInApplication(thread: Thread): void {
  const { state, frames } = thread;
  if (state !== 'idle' || !frames.some(({ isApplication }) => isApplication)) return;
  const awaitsWork =
    frames.some(({ text }) => NEXT_TASK.test(text)) ||
    callsOf(thread).some((call) => NEXT_CONNECTION.test(call));
  if (!awaitsWork) thread.state = 'waiting';
}

/** The last part of a path. */
export function fileName(path: string): string {
  return path.slice(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
}
