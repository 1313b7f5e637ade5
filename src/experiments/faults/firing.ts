/** The types for a fault that is planned for a run, and for a firing: the record of what that fault did. */

import type { FaultRecord } from '#formats/files/recording-manifest';
import type { Fault } from './actions.ts';

/** A fault with what a search or a repeat adds to it: see `FaultRecord`. */
export type PlannedFault = Fault & Pick<FaultRecord, 'quiet_ms' | 'whole' | 'moved'>;

/** What a fault did in a run. Events are named by their numbers. */
export interface Firing {
  readonly fault: PlannedFault;
  /** The message or line at which the fault fired. With `reply`, that is the reply. */
  readonly event: number;
  /** The services that the fault hit, or the sender and the receiver of the message. */
  readonly hit: readonly string[];
  /** The other side of a partition, and the replicas that were taken to lead if the fault names roles. */
  readonly apart?: FaultRecord['apart'];
  readonly leaders?: FaultRecord['leaders'];
  readonly startMs: number;
  /** Undefined while the fault lasts. */
  readonly endMs?: number | undefined;
  /** The event that ended the fault, if its `until` came. */
  readonly until?: number | undefined;
  /** Whether a search ended this hold early, for a hold that is likelier to cause a failure. */
  readonly hasGivenWay?: boolean;
}
