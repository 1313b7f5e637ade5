import { placeOf } from '../case.ts';
import { OF_MENDING } from '../ends/until-mended.ts';
import { type ClusterModel, type Hypothesis, isOver } from '../hypothesis.ts';
import { clock } from '../wording.ts';
import { lapsesOf, lastToldMs, proofOfLapse } from './lapses-of.ts';

/** Faults that keep nodes from their work with each other for as long as they last. */
const PARTING = new Set([
  'asymmetric-partition',
  'dns-failure',
  'network-partition',
  'node-crash',
  'process-pause',
  'tls-auth-failure',
]);
/** Tries that began before it was mended fail so long after. */
const STRAGGLING_MS = 5_000;

/** A fault of which no words say that it is over, ended where the work that it had stopped is taken up again. */
export function untilResumed({ input }: ClusterModel, fault: Hypothesis): Hypothesis {
  if (!PARTING.has(fault.pattern) || isOver(fault)) return fault;
  const [lapse] = lapsesOf(input, fault)
    .filter(({ next }) => next.timeMs >= lastToldMs(fault) - STRAGGLING_MS)
    .sort((a, b) => a.next.timeMs - b.next.timeMs);
  if (lapse === undefined) return fault;
  const { observer, subject, next } = lapse;
  return {
    ...fault,
    endMs: next.timeMs,
    endUnconfirmed: false,
    summary: `${fault.summary} Recovered by ${clock(next.timeMs)}, when ${observer.name} resumed routine activity with ${subject.name} (${placeOf(next)}).`,
    proofs: [...fault.proofs, proofOfLapse(lapse, 'next', OF_MENDING)],
  };
}
