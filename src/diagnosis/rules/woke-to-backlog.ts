import { counted } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { sentMeanwhile } from '../absences/silent-nodes.ts';
import { workedOffMuch } from '../absences/worked-off-much.ts';
import { type Case, observationsAbout, observationsBy, observationsOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { clock, duration } from '../wording.ts';
import { networkPartition } from './network-partition.ts';

const LEAST_SILENCE_MS = 8_000;
/** Who speaks again sooner after it was first missed may never have been away. */
const MISSED_FOR_MS = 4_000;
const USUAL_FOR_MS = 20_000;
const AT_ONCE_MS = 1_000;
const NEAR_MS = 3_000;
/** One that falls silent so soon after a start may never have been found at its new address. */
const STARTING_MS = 10_000;

/** A silence and what was written as it ended. */
interface Waking {
  fromMs: number;
  toMs: number;
  records: number;
}

/**
 * A node that did not answer and wrote nothing, and then works off much in one second: what was sent to it had come
 * as far as its machine and waited there. Over a link that is mended it comes bit by bit, as each sender's timer runs
 * out (RFC 6298, 5.5).
 */
export function wokeToBacklog(model: ClusterModel): Hypothesis[] {
  return networkPartition(model).flatMap((loss) => {
    const [node, ...more] = loss.culprits;
    if (!loss.undecided || loss.pattern !== 'network-partition' || !node || more.length > 0) return [];
    const waking = wakingOf(model.input, node, loss);
    if (waking === undefined || isOfNetwork(model.input, node, waking)) return [];
    return startsOrStops(model, node, waking) ? [] : stoodStill(model.input, loss, node, waking);
  });
}

/** Whether what it writes at once is what it writes as it comes or goes. */
function startsOrStops({ input, lives }: ClusterModel, node: Node, { fromMs, toMs }: Waking): boolean {
  const span = { observer: node, fromMs: fromMs + 1, toMs: toMs + NEAR_MS };
  return (
    observationsOf(input, ['process-stopping'], span).length > 0 ||
    (lives.get(node) ?? []).some(
      ({ startBy, startMs }) => startBy && startMs >= fromMs - STARTING_MS && startMs <= span.toMs,
    )
  );
}

function wakingOf(input: Case, node: Node, { startMs }: Hypothesis): Waking | undefined {
  const activity = input.activity.get(node);
  const missedMs = observationsAbout(input, node).find(
    ({ tone, timeMs }) => tone === 'bad' && timeMs >= startMs,
  )?.timeMs;
  if (activity === undefined || missedMs === undefined) return undefined;
  const [fromMs, toMs] = [activity.lastBefore(missedMs), activity.firstAfter(missedMs)];
  if (fromMs === undefined || toMs === undefined) return undefined;
  if (toMs - fromMs < LEAST_SILENCE_MS || toMs - missedMs < MISSED_FOR_MS) return undefined;
  const usualPerMs = activity.count(fromMs - USUAL_FOR_MS, fromMs) / USUAL_FOR_MS;
  const records = activity.count(toMs - 50, toMs + AT_ONCE_MS);
  return workedOffMuch(input, node, toMs, usualPerMs) ? { fromMs, toMs, records } : undefined;
}

/** Whether its machine did not answer either, it sent meanwhile, or it had begun to miss the others when it fell silent. */
function isOfNetwork(input: Case, node: Node, { fromMs, toMs }: Waking): boolean {
  return (
    sentMeanwhile(input, node, { fromMs, toMs }) ||
    observationsAbout(input, node).some(
      ({ signal, timeMs }) => signal === 'connect-unanswered' && timeMs >= fromMs && timeMs <= toMs,
    ) ||
    observationsBy(input, node).some(
      ({ tone, timeMs }) => tone === 'bad' && timeMs >= fromMs - NEAR_MS && timeMs <= fromMs,
    )
  );
}

function stoodStill(
  input: Case,
  loss: Hypothesis,
  node: Node,
  { fromMs, toMs, records }: Waking,
): Hypothesis {
  const callers = loss.nodes.filter((other) => other !== node);
  const woke = observationsBy(input, node).filter(
    ({ timeMs }) => timeMs > fromMs && timeMs <= toMs + AT_ONCE_MS,
  );
  return {
    ...loss,
    pattern: 'process-pause',
    endMs: toMs,
    title: `${node.name} was paused or unreachable for about ${duration(toMs - loss.startMs)}`,
    summary: `${listNames(callers)} could not reach ${node.name} from ${clock(loss.startMs)} on. It logged nothing from ${clock(fromMs)} to ${clock(toMs)}, then ${counted(records, 'line')} in one second. Most likely it was paused and resumed to a backlog.`,
    proofs: [
      ...woke.slice(0, 1).map((seen) => ({ ...proofOf(seen, 4), note: 'on resuming' })),
      ...loss.proofs,
    ],
    absorbs: [loss],
    strength: loss.strength + 0.01,
  };
}
