import type { Observation } from '../case.ts';
import { CLOSED, WAITED_OR_UNROUTED } from '../signal-groups.ts';

/** A kernel closes all connections of a process as that ends; clocks differ a little. */
const ONE_BLOW_MS = 1_000;
/** Who closed a connection itself, for want of an answer, soon waits in vain for a new one. */
const REDIAL_MS = 5_000;

/**
 * Whether the first that several hear of a node's loss is that its connections are closed: a cut or a standstill closes none.
 * `told`: what others say of missing it, in order of time.
 */
export function isClosedAtOneBlow(told: readonly Observation[]): boolean {
  const within = (ms: number): Observation[] =>
    told.filter(({ timeMs }) => timeMs <= (told[0]?.timeMs ?? 0) + ms);
  const closed = within(ONE_BLOW_MS).filter(({ signal }) => CLOSED.includes(signal));
  return (
    new Set(closed.map(({ observer }) => observer)).size > 1 &&
    !within(REDIAL_MS).some(({ signal }) => WAITED_OR_UNROUTED.includes(signal))
  );
}
