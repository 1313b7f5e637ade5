import type { FaultRecord } from '#formats/files/recording-manifest';
import type { Fault } from './actions.ts';

/** A fault with what a search or a repeat adds to it: see `FaultRecord`. */
export type PlannedFault = Fault & Pick<FaultRecord, 'quiet_ms' | 'whole' | 'moved'>;

/** What a fault did in a run. It names events by their numbers. */
export interface Firing {
  readonly fault: PlannedFault;
  /** The message or line at which it fired. With `reply`, that is the reply. */
  readonly event: number;
  /** The services that it hit, or the sender and the receiver of the message. */
  readonly hit: readonly string[];
  /** The other side of a partition, and who was taken to lead if it names roles. */
  readonly apart?: FaultRecord['apart'];
  readonly leaders?: FaultRecord['leaders'];
  readonly startMs: number;
  /** Undefined while it lasts. */
  readonly endMs?: number | undefined;
  /** The event that ended it, if its `until` came. */
  readonly until?: number | undefined;
  /** Whether it was ended early for a likelier hold. */
  readonly hasGivenWay?: boolean;
}
