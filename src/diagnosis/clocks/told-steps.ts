import { toldMs } from '../absences/told-duration.ts';
import { type Case, factsOf, type NodeFact, observationsOf } from '../case.ts';
import { proofOf } from '../hypothesis.ts';

const LEAST_MS = 2_000;

/**
 * Steps back of a clock that a single record shows. One record out of order proves nothing, unless it is the very one in
 * which the process notices that its time is amiss. One that names a duration may be dated when that began.
 */
export function toldSteps(input: Case): (NodeFact & { kind: 'time-backwards' })[] {
  const known = new Set(factsOf(input, 'time-backwards').map(({ node }) => node));
  return observationsOf(input, ['pause-noted', 'time-jump', 'clock-set-back']).flatMap((seen) => {
    const { observer: node, stream, previous, writtenMs = seen.timeMs } = seen;
    if (previous?.timeMs === undefined || seen.untimed || known.has(node)) return [];
    const jumpMs = writtenMs - previous.timeMs;
    if (jumpMs > -LEAST_MS || toldMs(seen) !== undefined) return [];
    const span = { startMs: previous.timeMs, endMs: previous.timeMs };
    return [{ kind: 'time-backwards', node, stream, jumpMs, ...span, excerpts: [previous, proofOf(seen)] }];
  });
}
