/** The kinds of event, and what faults and searches may do with each. A source can also define its own kind. */

export interface EventKind {
  /** The plural name, as answers show it. */
  readonly name: string;
  /** Whether the source waits before such an event happens, so that a fault can delay or cut the event. */
  readonly canBeHeld: boolean;
  /** Whether `wire.log` lists such events. */
  readonly isLogged: boolean;
  /**
   * When such an event counts as new (`news.ts`): `data` for a new read or a write, `words` for new words apart from
   * numbers.
   */
  readonly news: 'data' | 'words' | 'never';
  /** Whether a search tries faults at such an event only if it conflicts with another event on the same key. */
  readonly needsConflict: boolean;
  /**
   * Set for a kind that moves no data, so that only its time matters. Only a hold acts on such a step, and `wire.log`
   * lists the step only if a fault hit it or waited for it. A hold makes the step itself `late`, or can `stall` the
   * thread after the step.
   */
  readonly timing?: 'late' | 'stall';
  /** What the actors of this kind are called, if not threads. */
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

/** Most steps of a goroutine act on something shared, so their order can matter as well as their time. */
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
