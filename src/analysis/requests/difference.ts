/** A row of the table: one measure of one component that differs from its normal or from its peers. */

import type { Interval } from '#common/interval';
import type { BadRequests } from './bad-requests.ts';

/**
 * `time`: spent in the component. `transit`: lost on the way to it. `pool`: waits for its own connections. `calls`: made
 * for each request. `result`: the size of its answers. `steps`: what it calls and logs for each request. `uptime`: it restarts or stops reporting. `replica`: it
 * differs from its peers. `state`: a broken object, a silent node, a finding.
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
  /** From 0 to 1: the harm that it shows or, for a contributing factor, can do. */
  readonly harm: number;
  /**
   * `own`: it arises in the component. `inclusive`: it may be passed on from what the component calls. `other-end`:
   * the component is the less likely end of a call. `contributing`: it counts only beside harm.
   */
  readonly scope: 'own' | 'inclusive' | 'other-end' | 'contributing';
  /** Undefined if it fills the input or has no time. */
  readonly period: Interval | undefined;
  /**
   * For a time, or the duration of failed requests: its usual and its present value, in a unit that all rows of its
   * source share, and the share of the requests that it is about.
   */
  readonly times?: { readonly before: number; readonly during: number; readonly share?: number } | undefined;

  readonly file: string;
  readonly line: number;
  /** The services that are known to fail or wait because of it. */
  readonly suffering?: readonly string[];
  /** The requests that it is about, if it passed their test. */
  readonly problem?: BadRequests | undefined;
}

export interface Difference extends Measurement {
  /** One sentence with its numbers, masked. */
  readonly why: string;
  /** Whether it states one measure for each peer. */
  readonly isOfPeers?: boolean;
  /** What the peers were compared on, if it is requests. Not masked. */
  readonly operation?: string;
}
