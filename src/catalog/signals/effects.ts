/**
 * Lists the *signals* (events that logs report) that are typical effects of some other problem, and so say little
 * about the cause.
 */

import type { Signal } from '../patterns/names.ts';

/** What nearly any problem leads to: timeouts, failed connections and requests, retries and restarts. */
export const EFFECT_SIGNALS: ReadonlySet<string> = new Set<Signal>([
  'request-timeout',
  'connection-timeout',
  'connection-refused',
  'connection-reset',
  'peer-unreachable',
  'upstream-failed',
  'request-failed',
  'retry',
  'process-started',
  'process-exited',
]);

/** What a client logs once such effects pile up. */
const BACKLOG_SIGNALS: readonly Signal[] = ['pool-exhausted', 'circuit-open', 'retries-exhausted'];

/** Whether a line has signals, and all of them are typical effects or follow from such effects. */
export function isTypicalEffect(signals: readonly Signal[]): boolean {
  return (
    signals.length > 0 &&
    signals.every((signal) => EFFECT_SIGNALS.has(signal) || BACKLOG_SIGNALS.includes(signal))
  );
}
