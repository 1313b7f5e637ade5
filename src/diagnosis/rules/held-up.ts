import type { Node } from '../../nodes/node-directory.ts';
import { inOnePhase } from '../absences/in-one-phase.ts';
import { type Observation, observationsBy, observationsOf } from '../case.ts';
import { firstOfEach, onePerRecord } from '../complaints.ts';
import { type ClusterModel, type Hypothesis, proofOf } from '../hypothesis.ts';
import type { Span } from '../span.ts';
import { clock } from '../wording.ts';
import { networkPartition } from './network-partition.ts';

/** What a process says that does not get to its work in time. No broken link makes it say so. */
const LATE = ['cpu-starvation', 'pause-noted', 'gc-pause', 'heartbeat-late', 'slow-disk'];
const LOSSES = new Set(['network-partition', 'membership-flapping']);
/** Others bear with a slow member for so long. */
const BEFORE_MS = 15_000;
const LASTING_MS = 5_000;
/** The last complaints come when it runs freely again. */
const FREED_MS = 1_000;
const SURER_BY = 0.1;

/**
 * A process that runs in fits and starts, for want of CPU, in swap or waiting for its disk, and so seems cut off: it says
 * that it is late, or the times of its records show a CPU quota.
 */
export function heldUp(model: ClusterModel): Hypothesis[] {
  return networkPartition(model).flatMap((loss) => {
    const { pattern, culprits, startMs, endMs = model.input.endMs } = loss;
    const [node, ...more] = culprits;
    if (!LOSSES.has(pattern) || node === undefined || more.length > 0) return [];
    const span = { fromMs: startMs, toMs: endMs };
    if (observationsOf(model.input, ['no-route'], span).length > 0) return [];
    const said = late(model, loss, node, span);
    const shown = throttled(model, loss, node, span);
    return shown ? { ...shown, startMs: said?.startMs ?? startMs } : (said ?? []);
  });
}

function throttled(
  { input }: ClusterModel,
  loss: Hypothesis,
  node: Node,
  span: Span,
): Hypothesis | undefined {
  const own = observationsBy(input, node).filter(({ timeMs }) => timeMs > span.fromMs && timeMs <= span.toMs);
  const lastMs = own.findLast(({ tone }) => tone === 'bad')?.timeMs ?? span.toMs;
  const moments = inOnePhase(own.filter(({ timeMs }) => timeMs < lastMs - FREED_MS));
  if (moments.length === 0) return undefined;
  return {
    ...tooSlow(loss, node, moments),
    structural: true,
    summary: `From ${clock(loss.startMs)} on, ${node.name} appears partitioned, but all ${moments.length} of its reports fall in the same few milliseconds of each 100 ms period. That is typical of a process throttled by its CPU quota.`,
    firstMove: {
      lasting: `check the CPU limit of ${node.name} and how often it is throttled (nr_throttled in cpu.stat)`,
      over: `compare the CPU limit of ${node.name} with its usage at ${clock(loss.startMs)} (nr_throttled in cpu.stat)`,
    },
  };
}

/** Where it says that it is late from before the others lost it until well afterwards. */
function late({ input }: ClusterModel, loss: Hypothesis, node: Node, span: Span): Hypothesis | undefined {
  const { fromMs, toMs } = span;
  const said = onePerRecord(
    observationsOf(input, LATE, { observer: node, fromMs: fromMs - BEFORE_MS, toMs }),
  );
  const startMs = said[0]?.timeMs ?? fromMs;
  const lasts = said.some(({ timeMs }) => timeMs > fromMs + LASTING_MS && timeMs < toMs - LASTING_MS);
  if (startMs >= fromMs || !lasts) return undefined;
  return {
    ...tooSlow(loss, node, said),
    startMs,
    summary: `From ${clock(startMs)} on, ${node.name} reports internal delays, and from ${clock(fromMs)} on it appears partitioned. A network fault would not cause those delays.`,
    firstMove: {
      lasting: `check the CPU limit, swap and disk of ${node.name}`,
      over: `check CPU, swap and disk activity on ${node.name} from ${clock(startMs)} on`,
    },
  };
}

function tooSlow(loss: Hypothesis, node: Node, shown: readonly Observation[]): Hypothesis {
  return {
    ...loss,
    pattern: 'process-pause',
    title: `${node.name} ran too slowly to respond`,
    firstMove: undefined,
    undecided: false,
    proofs: [
      ...firstOfEach(shown)
        .slice(0, 4)
        .map((seen) => proofOf(seen, 6)),
      ...loss.proofs,
    ],
    absorbs: [loss],
    support: loss.support + shown.length,
    strength: Math.min(0.95, loss.strength + SURER_BY),
  };
}
