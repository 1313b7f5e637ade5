/** What reports the events of a system, and makes them wait. */

import type { Selector } from '#common/fault';
import type { Journal } from './journal.ts';
import type { EventKind } from './kinds.ts';
import type { Unseen, UnseenConnection } from './unseen.ts';

/** A program that is about to start. */
export interface Launch {
  /** Its words, or a line for the shell. */
  readonly run: string | readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** Its name, if it is a service. */
  readonly service?: string;
}

/** A program that a process of the system was seen to run. */
export interface ProcessSample {
  readonly pid: number;
  /** The path of its executable. */
  readonly file: string;
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly uid: number | undefined;
}

/** What the machine showed of a run. */
export interface Observed {
  readonly programs: readonly ProcessSample[];
  /** Those that no source has. */
  readonly connections: readonly UnseenConnection[];
}

export interface Source extends Partial<Disposable> {
  readonly kinds: readonly EventKind[];
  /** Called before any program starts. @throws UserError if it cannot work on this machine */
  start(journal: Journal): Promise<void>;
  /** How a program must be started so that it reports here. */
  extend?(launch: Launch): Launch;
  /** For a source that cannot ask about each step: called before the command starts, with the faults of the run. */
  beginCommand?(faults: readonly Selector[], keepsEvents: boolean): void;
  /** Called when the command has ended, to report what is left. @throws UserError if it could not watch that run */
  endCommand?(): void;
  /** Asks a test that does not end to print where it is. @returns whether it will then end */
  askWhereStuck?(): boolean;
  /** For a runner whose output does not tell it from other lines: the first message with which each test has failed. */
  readonly failureMessages?: ReadonlyMap<string, string>;
  /** How long the command has spent on a build that later runs will not need. */
  readonly buildMs?: number;
  /** Whether it has the connection from this local port. */
  hasConnection?(localPort: number): boolean;
  /** Whether it reports the connections of this executable. */
  watches?(file: string): boolean;
  /** What it should have reported of a run, and could not see. */
  unseen(observed: Observed): Unseen[];
  /** Called before the processes are stopped. What they leave unfinished then is no event. */
  end?(): void;
}
