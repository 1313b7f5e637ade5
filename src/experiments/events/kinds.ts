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
}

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
  /** Of a connection to another machine, only the address is noted. */
  outside: {
    name: 'remote connections',
    canBeHeld: false,
    isLogged: true,
    news: 'never',
    needsConflict: true,
  },
} as const satisfies Record<string, EventKind>;
