import { counted } from '../../logs/plural.ts';
import { observationsOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { countOf } from '../stated-fault.ts';

const GIVEN_UP = ['request-timeout', 'connection-timeout'];
const AT_LEAST = 5;
/** Of its slow records, so many must have a wait that was given up beside them. */
const SHARE = 0.3;

/**
 * A node's slowness laid at those it waited for in vain meanwhile: its durations hold the timeouts that it tells of. The same
 * where it names nobody, or gives up far more seldom than it is slow. `slowRecords`: how many of its records were slow.
 */
export function blameAwaited({ input }: ClusterModel, slow: Hypothesis, slowRecords: number): Hypothesis {
  const [observer] = slow.culprits;
  // Where its own callers slow down with it, the failure that climbs tells more.
  if (observer === undefined || slow.nodes.length > 1) return slow;
  const waits = observationsOf(input, GIVEN_UP, {
    observer,
    fromMs: slow.startMs,
    toMs: slow.endMs ?? input.endMs,
  }).filter(
    ({ subjects: [callee] }) =>
      callee !== undefined && callee.cluster !== observer.cluster && !slow.nodes.includes(callee),
  );
  if (countOf(waits) < Math.max(AT_LEAST, slowRecords * SHARE)) return slow;
  const callees = distinct(waits.flatMap(({ subjects }) => subjects.slice(0, 1)));
  return {
    ...slow,
    culprits: callees,
    nodes: distinct(callees, slow.nodes),
    title: `${observer.name} became slow waiting for ${listNames(callees)}`,
    summary: `${slow.summary} Meanwhile it timed out on ${listNames(callees)} ${counted(countOf(waits), 'time')}: the other end was slow, paused or partitioned.`,
    proofs: [
      ...firstOfEach(waits)
        .slice(0, 2)
        .map((seen) => proofOf(seen, 5)),
      ...slow.proofs,
    ],
    support: slow.support + countOf(waits),
  };
}
