import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsAbout, observationsBy } from '../case.ts';
import type { Life } from '../lives/lives.ts';
import { quotesServerError } from '../server-error.ts';
import { type Absence, UNREACHABLE } from './absences.ts';

const BACK = new Set(['peer-reachable', 'connection-established', 'replication-resumed', 'member-joined']);
const CUT_OFF = new Set(['no-route', 'connect-unanswered']);
/** Who complained so shortly before its last record was still running when the trouble came. */
const TROUBLED_MS = 10_000;
/** A node that was cut off would have said so by then. */
const UNHEARD_MS = 8_000;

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
  return told.some(({ signal, timeMs }) => CUT_OFF.has(signal) || (BACK.has(signal) && timeMs >= lastMs))
    ? []
    : missed;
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
  const ofFellows = missed.filter(({ observer }) => observer.family === node.family);
  const says = (signal: string): boolean => missed.some((seen) => seen.signal === signal);
  if (new Set(ofFellows.map(({ observer }) => observer)).size < 2 || says('connection-refused')) return [];
  if (!says('connection-timeout') || input.endMs - (ofFellows[0]?.timeMs ?? 0) < UNHEARD_MS) return [];
  return [{ node, kind: 'pause', fromMs: endMs, toMs: undefined, life, silence: undefined, waking: [] }];
}
