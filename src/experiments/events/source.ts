/**
 * Defines a source: something that reports the events of a system and can make them wait, such as the taps or the
 * preloads.
 */

import type { Selector } from '#common/fault';
import type { Journal } from './journal.ts';
import type { EventKind } from './kinds.ts';
import type { Unseen, UnseenConnection } from './unseen.ts';

/** A program that is about to start. */
export interface Launch {
  /** The program with its arguments, or a line for the shell. */
  readonly run: string | readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** The service's name, if the program is a service. */
  readonly service?: string;
}

/** A program that a process of the system was seen to run. */
export interface ProcessSample {
  readonly pid: number;
  /** The path of the executable. */
  readonly file: string;
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly uid: number | undefined;
}

/** What sampling the machine's processes and sockets showed of a run. */
export interface Observed {
  readonly programs: readonly ProcessSample[];
  /** The connections that no source has recorded. */
  readonly connections: readonly UnseenConnection[];
}

export interface Source extends Partial<Disposable> {
  readonly kinds: readonly EventKind[];
  /** Called before any program starts. @throws UserError if the source cannot work on this machine */
  start(journal: Journal): Promise<void>;
  /** Changes a launch so that the program reports to this source. */
  extend?(launch: Launch): Launch;
  /** For a source that cannot ask about each step: called before the command starts, with the faults of the run. */
  beginCommand?(faults: readonly Selector[], keepsEvents: boolean): void;
  /**
   * Called when the command has ended, to report remaining events. @throws UserError if the run could not be watched
   */
  endCommand?(): void;
  /** Asks a test that hangs to print where it is stuck. @returns whether the test will then end */
  askWhereStuck?(): boolean;
  /** The first failure message of each test, for a runner whose output does not mark that message. */
  readonly failureMessages?: ReadonlyMap<string, string>;
  /** How long the command has spent on a build that later runs will not need. */
  readonly buildMs?: number;
  /** Whether this source records the connection from this local port. */
  hasConnection?(localPort: number): boolean;
  /** Whether this source reports the connections of this executable. */
  watches?(file: string): boolean;
  /** Lists what this source should have reported of a run, and could not see. */
  unseen(observed: Observed): Unseen[];
  /** Called before the processes are stopped. Operations that they leave unfinished after this are not events. */
  end?(): void;
}
