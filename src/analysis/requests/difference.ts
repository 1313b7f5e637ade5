/**
 * The input type of `rankSuspects`. A *row* is one measure of one component that differs from its normal or from its
 * peers, such as the error rate of `cart`. The *table* is the list of all rows. `table/`, `peers/`, `problems/` and the
 * analysis of metrics make the rows.
 */

import type { Interval } from '#common/interval';
import type { BadRequests } from './bad-requests.ts';

/**
 * What a row measures. The less obvious values:
 * - `time`: the time spent in the component itself
 * - `transit`: the time lost on the way to the component
 * - `pool`: waits for the component's own connection pool
 * - `calls`: the number of calls per request
 * - `result`: the size of the component's answers
 * - `steps`: what the component calls and logs for each request
 * - `uptime`: the component restarts or stops reporting
 * - `replica`: a replica reports another value than its peers
 * - `state`: a broken object, a silent node or a finding
 */
export type Measure =
  | 'errors'
  | 'rejections'
  | 'time'
  | 'transit'
  | 'pool'
  | 'calls'
  | 'queue'
  | 'result'
  | 'steps'
  | 'traffic'
  | 'resource'
  | 'saturation'
  | 'uptime'
  | 'replica'
  | 'state';

export interface Measurement {
  readonly measure: Measure;
  /** A service, an instance, a host or an outside peer. */
  readonly component: string;
  /** The service of an instance. Any other component stands for itself. */
  readonly service: string;
  /** From 0 to 1: the harm that the row shows or, for a contributing factor, the harm that it can do. */
  readonly harm: number;
  /**
   * How far the row points to its component as the cause.
   * - `own`: the difference arises in the component
   * - `inclusive`: the difference may be passed on from something that the component calls
   * - `other-end`: the component is the less likely end of a bad call
   * - `contributing`: a factor, such as high CPU use, that counts in full only if another row shows harm
   */
  readonly scope: 'own' | 'inclusive' | 'other-end' | 'contributing';
  /** Undefined if the difference lasts for the whole input or has no time. */
  readonly period: Interval | undefined;
  /**
   * For a delay, or for the duration of failed requests: the usual and the present value, in a unit that all rows of
   * the same source share, and the share of requests that are affected.
   */
  readonly times?: { readonly before: number; readonly during: number; readonly share?: number } | undefined;

  readonly file: string;
  readonly line: number;
  /** The services that are known to fail or wait because of this difference. */
  readonly suffering?: readonly string[];
  /** The result of `findBadRequests` from which the row was made, if any. */
  readonly problem?: BadRequests | undefined;
}

export interface Difference extends Measurement {
  /** One sentence with its numbers, masked. */
  readonly why: string;
  /** Whether the row compares peers with each other, so that `why` states a value for each. */
  readonly isOfPeers?: boolean;
  /** The operation on which the peers were compared, if they were compared by requests. Not masked. */
  readonly operation?: string;
}
