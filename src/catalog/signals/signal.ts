/**
 * The result of matching a log record against the catalog. A *signal* is an event that logs report, such as
 * `peer-unreachable`, and a *phrase* is one wording of it, which may capture values.
 */

import type { Signal } from '../patterns/names.ts';

/** The values that a phrase captured. */
export interface SignalAttrs {
  /** A duration in milliseconds. */
  ms?: number;
  /** A size in bytes; units count in powers of 1,024. */
  bytes?: number;
  n?: number;
  term?: number;
  /** Another node, as written: host, host:port, ID or name. */
  peer?: string;
  word?: string;
}

/** A signal that a record matches, and where. */
export interface SignalMatch {
  /** The signal's ID in the catalog. */
  signal: Signal;
  /** 0 is the record's first line, k is `rest[k - 1]`. */
  lineOffset: number;
  /** The span of the match in that line, as string indices. */
  start: number;
  end: number;
  attrs: SignalAttrs;
}

/** The signals for a process that starts and that is ready to serve. */
export const START_SIGNALS: readonly Signal[] = ['process-started', 'process-ready'];
