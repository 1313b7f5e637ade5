/** One run of the command: faults in; events, firings and the failure out. */

import type { FaultRecord } from '#formats/files/recording-manifest';
import type { Event } from './events/event.ts';
import type { EventKind } from './events/kinds.ts';
import type { RunnerLaunch } from './events/runner-launch.ts';
import type { Unseen } from './events/unseen.ts';
import type { Firing, PlannedFault } from './faults/firing.ts';

/** How a system that is instrumented is watched: `none` leaves the preloads out, and `traced` finds every source line. */
export type Sight = 'none' | 'usual' | 'traced';

/** What a strategy asks for. */
export interface Plan {
  /** They are injected beside those of the system. */
  readonly faults: readonly PlannedFault[];
  /** `new` restarts the services. `same` needs those of the last run, so nothing may come between the two. */
  readonly services: 'new' | 'same' | 'any';
  /** The subfolder of its recording, such as `tried`. Empty for none. */
  readonly group: string;
  /** Whether the strategy will read its events. */
  readonly needsEvents: boolean;
  /** Used unless the system has a timeout. */
  readonly timeoutMs?: number | undefined;
  /** Another than the last one restarts the services. */
  readonly sight?: Sight;
  /** Whether to look for connections that are not recorded. */
  readonly findsUnseen?: boolean;
  /** Whether a run that passed after `until` ended a hold is made again with the whole hold, which then takes its place. */
  readonly triesWholeHolds?: boolean;
  /** So many of the runs that are asked for together may go side by side, each with a system of its own. */
  readonly slots?: number;
  /** Takes the place of the system's, such as one test of a suite. */
  readonly command?: { readonly run: readonly string[] | string } | undefined;
  /** If the experiment has run for this long, the run is not made, and is missing from the answer. */
  readonly notAfterMs?: number;
  /** Whether no run follows. */
  readonly isLast?: boolean;
  /** Gets the run as soon as it has ended, even if others that were asked for with it never do. */
  onEnded?(run: Run): void;
}

export interface Failure {
  /** Masked. */
  readonly line: string;
  /** The same for lines that differ only in their numbers and ids. */
  readonly kind: string;
  /** Whether the command printed it. Otherwise it tells how the command ended. */
  readonly isQuoted: boolean;
  /** How the command or its check ended: `exited with status 1`. */
  readonly ending: string;
  /** Whether it is the failure that is looked for. Any is, unless one was named. */
  readonly isWanted: boolean;
  /** The name of the test that failed, if a runner gave one. */
  readonly test?: string;
  /** Whether it is worded as a time-out, or the run hung. */
  readonly isTimeout: boolean;
  /** The limit of a time-out, if its message, its runner or the run's own timeout gives one. */
  readonly limitMs?: number;
}

export interface FailedTest extends Failure {
  /** As its runner prints it. Not masked. */
  readonly name: string;
  /** As its runner prints it: absolute, or from the runner's folder. For Go, the import path of its package. */
  readonly file?: string;
  /** The titles of the suites and tests around it, the outermost first, unless its name has them. */
  readonly parents?: readonly string[];
  /** The format of its report: a name of `patterns/runners.yaml`. */
  readonly runner: string;
}

/** What the runners of a run have printed of it as a whole. */
export interface Tally {
  /** Those that passed or failed. */
  readonly tests: number;
  /** 0 unless they count or name their files. */
  readonly files: number;
  /** Whether they have reported, and had no test at all. */
  readonly isEmpty: boolean;
  readonly hasCoverage: boolean;
}

export interface Run {
  /** From 1. */
  readonly number: number;
  /** Those of its plan. */
  readonly faults: readonly PlannedFault[];
  /** Of those faults, in the same order. One that did not fire has none. */
  readonly firings: readonly Firing[];
  /** What its manifest says of those faults, and then of the system's. */
  readonly records: readonly FaultRecord[];
  /** The messages, and the lines of the services and the command, in the order in which they came. */
  readonly events: readonly Event[];
  /** The kinds that its sources report, and those of which it had more than `events` can keep. */
  readonly kinds: readonly EventKind[];
  readonly overflowed: ReadonlySet<EventKind>;
  /** Undefined if it passed. */
  readonly failure: Failure | undefined;
  /** A test that its runner has reported as failed although the command passed, as behind `| tee`. */
  readonly hidden?: Pick<Failure, 'line' | 'kind'> | undefined;
  /** In the order of the runner's report. Empty if it passed. */
  readonly failedTests: readonly FailedTest[];
  readonly tally: Tally;
  /** The test runners that its command started. Empty without the preloads. */
  readonly runners: readonly RunnerLaunch[];
  /** Whether `--shard` has left it no test. Its failure, if any, then means nothing. */
  readonly isEmptyShare: boolean;
  /** Why its pass is no evidence, if so. */
  readonly vacuous: 'replayed' | 'skipped' | undefined;
  /** The names of the command's children that had a preload. */
  readonly children: ReadonlySet<string>;
  /** Empty unless its plan asked for them. */
  readonly unseen: readonly Unseen[];
  /** The executables that no source watches, as far as the search for unseen connections has met them. */
  readonly programs: readonly string[];
  /** The ports and the paths of sockets at which its processes listened, or to which they connected. */
  readonly addresses: ReadonlySet<string>;
  /** In a cluster, sentences about the links that no partition cuts. */
  readonly bypasses: readonly string[];
  /** Whether its services were started for it. */
  readonly hasNewServices: boolean;
  /** The services that had ended with an error by themselves. */
  readonly crashed: readonly string[];
  /** The time of the command, and the time with the start of the services and all waits. Neither has a build that is kept. */
  readonly commandMs: number;
  readonly totalMs: number;
  /** The processor time of all processes that ended during it, if the machine tells that. */
  readonly cpuMs: number | undefined;
  /** When it ended, in the time that the experiment has run. */
  readonly endedMs: number;
  /** Its recording. The path changes if the folder is moved. */
  readonly folder: { readonly path: string };
}

/** Asks for some runs at a time, and gets them in the same order as the value of its `yield`.  */
export type Steps<Result = void, Asked = Plan, Made = Run> = Generator<
  readonly Asked[],
  Result,
  readonly Made[]
>;

export function* perform<Asked = Plan, Made = Run>(plan: NoInfer<Asked>): Steps<Made, Asked, Made> {
  const [run] = yield [plan];
  if (run === undefined) throw new Error('a plan got no run');
  return run;
}

/** From earlier runs to the next faults, without I/O. So it can be tried on a simulated system. */
export interface Strategy<Asked = Plan, Made = Run> {
  steps(): Steps<void, Asked, Made>;
  /** A line for the user. */
  readonly progress: string;
}
