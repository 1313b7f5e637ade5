import type { Fault } from '#common/fault';

/** What a fault did in a run. It names events by their numbers. */
export interface Firing {
  readonly fault: Fault;
  /** The message or line at which it fired. With `reply`, that is the reply. */
  readonly event: number;
  /** The service that it hit, or the sender and the receiver of the message. */
  readonly hit: readonly string[];
  readonly startMs: number;
  /** Undefined while it lasts. */
  readonly endMs: number | undefined;
  /** The event that ended it, if its `until` came. */
  readonly until: number | undefined;
}
