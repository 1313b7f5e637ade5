import { type Observation, observationsOf } from '../case.ts';
import { firstOfEach, onePerRecord } from '../complaints.ts';
import { type ClusterModel, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { clock } from '../wording.ts';
import { networkPartition } from './network-partition.ts';

/** What a process says that does not get to its work in time. No broken link makes it say so. */
const LATE = ['cpu-starvation', 'pause-noted', 'gc-pause', 'heartbeat-late', 'slow-disk'];
/** Others bear with a slow member for so long. */
const BEFORE_MS = 15_000;
const LASTING_MS = 5_000;
const SURER_BY = 0.1;

/**
 * A process that runs in fits and starts, for want of CPU, in swap or waiting for its disk, and says so. Where others lose
 * it for that, it looks cut off.
 */
export function heldUp(model: ClusterModel): Hypothesis[] {
  return networkPartition(model).flatMap((loss) => {
    const late = lateWordsIn(model, loss);
    return late.length > 0 ? tooSlowToAnswer(loss, late) : [];
  });
}

/** What a node says of being late from before the others lost it until well afterwards; nothing where it does not. */
function lateWordsIn({ input }: ClusterModel, loss: Hypothesis): Observation[] {
  const { pattern, culprits, startMs, endMs = input.endMs } = loss;
  const [observer] = culprits;
  if (pattern === 'node-crash' || pattern === 'crash-loop' || culprits.length !== 1 || !observer) return [];
  if (observationsOf(input, ['no-route'], { fromMs: startMs, toMs: endMs }).length > 0) return [];
  const late = onePerRecord(
    observationsOf(input, LATE, { observer, fromMs: startMs - BEFORE_MS, toMs: endMs }),
  );
  const isFirst = late.some(({ timeMs }) => timeMs < startMs);
  const lasts = late.some(({ timeMs }) => timeMs > startMs + LASTING_MS && timeMs < endMs - LASTING_MS);
  return isFirst && lasts ? late : [];
}

function tooSlowToAnswer(loss: Hypothesis, late: readonly Observation[]): Hypothesis {
  const who = listNames(loss.culprits);
  const startMs = late[0]?.timeMs ?? loss.startMs;
  return {
    ...loss,
    pattern: 'process-pause',
    startMs,
    title: `${who} ran too slowly to answer`,
    summary: `From ${clock(startMs)} on ${who} tells of its own delays, and from ${clock(loss.startMs)} on it seems cut off. No network makes a process late: look at its CPU limit, swap and disk.`,
    proofs: [...firstOfEach(late).map((seen) => proofOf(seen, 6)), ...loss.proofs],
    absorbs: [loss],
    support: loss.support + late.length,
    strength: Math.min(0.95, loss.strength + SURER_BY),
  };
}
