/**
 * The state of a search: the points that its plain (fault-free) runs showed, and which of them have been tried. A fault
 * is masked if another fault of the same run may have hidden its effect.
 */

import type { Action } from '#common/fault';
import type { Event } from '../events/event.ts';
import type { Failure, Run } from '../run.ts';
import type { Attempt, Candidate } from './candidates.ts';
import type { Offshoots } from './offshoots.ts';
import type { Point } from './point.ts';
import type { Scatter } from './scatter.ts';
import type { Schedule } from './schedule.ts';

export interface Coverage {
  /** A run that passed. */
  readonly plain: Run;
  /** Set if the command fails on services that it has used before. */
  readonly onReuse: Failure | undefined;
  /** The points at which one of the search's actions can fire, and the messages that no fault can select. */
  readonly points: readonly Point[];
  readonly unnamed: readonly Event[];
  /** Whether the plain run had points at which none of the search's actions can fire. */
  readonly hasIdlePoints: boolean;
  /** Whether a plain run had more events than a run keeps. */
  readonly isTruncated: boolean;
  /** The single faults of each track's first stage. */
  readonly candidates: readonly Candidate[];
  /** A delay at each point that is not spare, in the order of the run. */
  readonly delays: readonly Candidate[];
  readonly scatter: Scatter;
  readonly offshoots: Offshoots;
  /** The points at which a fault has fired that no other can have masked. */
  readonly tried: Set<Point>;
  /** The actions that have fired. */
  readonly used: Set<Action>;
  schedule: Schedule;
  /** The partitions that are still to be tried. They come before the schedule. */
  readonly partitions: Attempt[];
  /** Whether any message passed a delayed one. */
  hasReordered: boolean;
}
