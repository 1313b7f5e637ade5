/** The kinds of event, and what the core may do with each. A source can also bring a kind of its own. */

export interface EventKind {
  /** In the plural, as an answer has it. */
  readonly name: string;
  /** Whether its source waits before it happens, so that a fault can delay or cut it. */
  readonly canBeHeld: boolean;
  /** Whether `wire.log` has it. */
  readonly isLogged: boolean;
  /** What makes it news: `data` is a new read or a write, and `words` are any new words, whatever their numbers. */
  readonly news: 'data' | 'words' | 'never';
  /** Whether a search tries faults at it only if its order with another event on the same key can matter. */
  readonly needsConflict: boolean;
  /**
   * Set for a kind that moves no data, so that only its time matters. Only a hold acts on it, and `wire.log` has it only if
   * a fault hit it or waited for it. A hold makes the step itself late, or stalls its thread after it.
   */
  readonly timing?: 'late' | 'stall';
  /** What its actors are called, if not threads. */
  readonly actors?: 'goroutine';
}

const TIMED = { canBeHeld: true, isLogged: false, news: 'never', needsConflict: false } as const;

export const TIMING_KINDS = {
  timer: { ...TIMED, name: 'timers', timing: 'stall' },
  clock: { ...TIMED, name: 'readings of the clock', timing: 'stall' },
  thread: { ...TIMED, name: 'steps of threads', timing: 'stall' },
  life: { ...TIMED, name: 'starts and exits', timing: 'late' },
  pipe: { ...TIMED, name: 'pipes', timing: 'late' },
  connection: { ...TIMED, name: 'accepts and closes', timing: 'late' },
} as const satisfies Record<string, EventKind>;

/** Begins the name of a step that follows its operation. */
export const AFTER = 'after ';

/** Most of them act on something that other goroutines use too, so their order can matter as well as their time. */
const OF_GOROUTINE = { ...TIMED, news: 'data', timing: 'late', actors: 'goroutine' } as const;

export const GO_KINDS = {
  before: { ...OF_GOROUTINE, name: 'steps of goroutines' },
  after: { ...OF_GOROUTINE, name: 'ends of steps', timing: 'stall' },
  io: { ...OF_GOROUTINE, name: 'steps on files and sockets', isLogged: true },
  failure: {
    name: 'failures of tests',
    canBeHeld: false,
    isLogged: false,
    news: 'never',
    needsConflict: false,
  },
} as const satisfies Record<string, EventKind>;

export const KINDS = {
  message: { name: 'messages', canBeHeld: true, isLogged: true, news: 'data', needsConflict: false },
  file: { name: 'file operations', canBeHeld: true, isLogged: true, news: 'data', needsConflict: true },
  statement: {
    name: 'SQLite statements',
    canBeHeld: true,
    isLogged: true,
    news: 'data',
    needsConflict: true,
  },
  program: { name: 'child programs', canBeHeld: true, isLogged: true, news: 'data', needsConflict: true },
  line: { name: 'lines of output', canBeHeld: false, isLogged: false, news: 'words', needsConflict: false },
  /** A connection that had to wait for the end of a cut. */
  outage: { name: 'late connections', canBeHeld: false, isLogged: true, news: 'never', needsConflict: true },
  /** Of a connection to another machine, only the address is noted. */
  outside: {
    name: 'remote connections',
    canBeHeld: false,
    isLogged: true,
    news: 'never',
    needsConflict: true,
  },
} as const satisfies Record<string, EventKind>;
