import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsAbout, observationsBy } from '../case.ts';
import type { Life } from '../lives/lives.ts';
import { quotesServerError } from '../server-error.ts';
import { BACK, UNREACHABLE } from '../signal-groups.ts';
import type { Absence } from './absences.ts';

/** Who complained so shortly before its last record was still running when the trouble came. */
const TROUBLED_MS = 10_000;
/** A node that was cut off would have said so by then. */
const UNHEARD_MS = 3_000;

/**
 * What others say of missing a node after its last record, where nobody reaches it again and nothing tells of the network:
 * the logs were taken while it was away.
 */
export function missedToEnd(input: Case, life: Life | undefined): Observation[] {
  if (life?.ending !== 'running') return [];
  const { node, endMs } = life;
  const told = observationsAbout(input, node).filter(({ timeMs, untimed }) => timeMs > endMs && !untimed);
  const missed = told.filter((seen) => UNREACHABLE.includes(seen.signal) && !quotesServerError(seen));
  const [first] = missed;
  const lastMs = missed.at(-1)?.timeMs ?? 0;
  if (first === undefined || hasComplained(input, node, first.timeMs - TROUBLED_MS)) return [];
  // The queue of connections of a process that stands still fills; then new ones go unanswered there too.
  const isOfNetwork = (signal: string, timeMs: number): boolean =>
    signal === 'no-route' || (signal === 'connect-unanswered' && fellowsAmong(missed, node, timeMs - 1) < 2);
  return told.some(
    ({ signal, timeMs }) => isOfNetwork(signal, timeMs) || (BACK.includes(signal) && timeMs >= lastMs),
  )
    ? []
    : missed;
}

/** How many of its own software have missed a node by a time. */
function fellowsAmong(missed: readonly Observation[], { cluster: family }: Node, byMs: number): number {
  const said = missed.filter(({ observer, timeMs }) => observer.cluster === family && timeMs <= byMs);
  return new Set(said.map(({ observer }) => observer)).size;
}

function hasComplained(input: Case, node: Node, sinceMs: number): boolean {
  return observationsBy(input, node).some(({ tone, timeMs }) => tone === 'bad' && timeMs >= sinceMs);
}

/**
 * A pause that outlasts the logs: two fellows wait for a member in vain, and it has no word of them. Cut off, it would have
 * missed them by the same timeouts; dead, its machine would refuse them.
 */
export function pauseToEnd(input: Case, life: Life | undefined): Absence[] {
  if (life === undefined) return [];
  const { node, endMs } = life;
  const missed = missedToEnd(input, life);
  if (missed.some(({ signal }) => signal === 'connection-refused')) return [];
  if (fellowsAmong(missed, node, input.endMs) < 2 || input.endMs - (missed[0]?.timeMs ?? 0) < UNHEARD_MS)
    return [];
  return [{ node, kind: 'pause', fromMs: endMs, toMs: undefined, life, silence: undefined, waking: [] }];
}
