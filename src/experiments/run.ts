/**
 * The types that strategies and the experiment share. A strategy asks for a run of the command with a `Plan`, and gets
 * back a `Run`: its events, its firings (the faults that fired) and its failure. docs/provoke.md explains the terms.
 */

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
  /** The faults to inject, in addition to those of the system. */
  readonly faults: readonly PlannedFault[];
  /** `new` restarts the services. `same` needs those of the last run, so nothing may come between the two. */
  readonly services: 'new' | 'same' | 'any';
  /** The subfolder of its recording, such as `tried`. Empty for none. */
  readonly group: string;
  /** Whether the strategy will read its events. */
  readonly needsEvents: boolean;
  /** Used unless the system has a timeout. */
  readonly timeoutMs?: number | undefined;
  /** A sight that differs from the last run's restarts the services. */
  readonly sight?: Sight;
  /** Whether to look for connections that are not recorded. */
  readonly findsUnseen?: boolean;
  /** If the run passes after `until` ended a hold early, whether it is replaced by a run with the hold's whole time. */
  readonly triesWholeHolds?: boolean;
  /** How many of the runs that are requested together may go side by side, each with a system of its own. */
  readonly slots?: number;
  /** Replaces the system's command, as when one test of a suite runs alone. */
  readonly command?: { readonly run: readonly string[] | string } | undefined;
  /** If the experiment has run for this long, the run is not made, and is missing from the answer. */
  readonly notAfterMs?: number;
  /** Whether no run follows. */
  readonly isLast?: boolean;
  /** Gets the run as soon as it has ended, even if others that were asked for with it never do. */
  onEnded?(run: Run): void;
}

export interface Failure {
  /** The line that tells of the failure, with its secrets masked. */
  readonly line: string;
  /** Identifies the failure. Lines that differ only in their numbers and ids have the same kind. */
  readonly kind: string;
  /** Whether the command printed `line`. Otherwise `line` tells how the command ended. */
  readonly isQuoted: boolean;
  /** How the command or its check ended: `exited with status 1`. */
  readonly ending: string;
  /** Whether the search looks for this failure. Without `--fails-with`, every failure is wanted. */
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
  /** The number of tests that passed or failed. */
  readonly tests: number;
  /** The number of test files. 0 unless the runners count or name them. */
  readonly files: number;
  /** Whether the runners have reported, and had no test at all. */
  readonly isEmpty: boolean;
  readonly hasCoverage: boolean;
}

export interface Run {
  /** From 1. */
  readonly number: number;
  /** The faults of the run's plan. */
  readonly faults: readonly PlannedFault[];
  /** A firing for each of `faults` that fired, in the same order. */
  readonly firings: readonly Firing[];
  /** What the manifest says of `faults`, and then of the system's own faults. */
  readonly records: readonly FaultRecord[];
  /** The messages, and the lines of the services and the command, in the order in which they came. */
  readonly events: readonly Event[];
  /** The kinds of event that the run's sources report, and the kinds of which it had more than `events` can keep. */
  readonly kinds: readonly EventKind[];
  readonly overflowed: ReadonlySet<EventKind>;
  /** Undefined if it passed. */
  readonly failure: Failure | undefined;
  /** The failures that a runner has reported although the command passed, as behind `| tee`. */
  readonly hidden?: readonly Pick<Failure, 'line' | 'kind'>[] | undefined;
  /** In the order of the runner's report. Empty if it passed. */
  readonly failedTests: readonly FailedTest[];
  readonly tally: Tally;
  /** The test runners that its command started. Empty without the preloads. */
  readonly runners: readonly RunnerLaunch[];
  /** Whether `--shard` has left it no test. Its failure, if any, then means nothing. */
  readonly isEmptyShare: boolean;
  /** Set if the pass is no evidence, because the runner replayed a cached result or skipped all tests. */
  readonly vacuous: 'replayed' | 'skipped' | undefined;
  /** The names of the command's children that had a preload. */
  readonly children: ReadonlySet<string>;
  /** The programs and connections that were not recorded. Connections are looked for only with `findsUnseen`. */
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
  /**
   * The time of the command, and the time including the start of the services and all waits. Both leave out builds that
   * later runs reuse.
   */
  readonly commandMs: number;
  readonly totalMs: number;
  /** The processor time of all processes that ended during it, if the machine tells that. */
  readonly cpuMs: number | undefined;
  /** When it ended, in the time that the experiment has run. */
  readonly endedMs: number;
  /** Its recording. The path changes if the folder is moved. */
  readonly folder: { readonly path: string };
}

/**
 * A generator that yields the plans of some runs, and gets those runs back in the same order as the value of its
 * `yield`.
 */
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

/** Decides the next runs from the earlier ones. A strategy does no I/O, so it can be tested on a simulated system. */
export interface Strategy<Asked = Plan, Made = Run> {
  steps(): Steps<void, Asked, Made>;
  /** A line for the user. */
  readonly progress: string;
}
