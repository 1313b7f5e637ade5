import { counted } from '../../logs/plural.ts';
import { factsOf, observationsOf } from '../case.ts';
import type { ClusterModel, Hypothesis } from '../hypothesis.ts';
import { proofsOfSilence } from '../plain-proofs.ts';
import { clock } from '../wording.ts';
import type { Edge } from './reachability.ts';

const AGAINST_HABIT = 3;
const TRIES = 3;
const STRENGTH = 0.7;

/**
 * A busy server that takes no connection and has nothing to write just as long, and then goes on as before, was cut off: no work
 * reached it. One that stands still takes connections until their queue is full (listen(2)), so the first must go unanswered too.
 * Any other partition stays as it is.
 */
export function withSilence(
  { input }: ClusterModel,
  partition: Hypothesis,
  edges: readonly Edge[],
): Hypothesis {
  const [server, ...more] = partition.culprits;
  if (server === undefined || more.length > 0 || !partition.undecided) return partition;
  const span = { fromMs: edges[0]?.timeMs ?? 0, toMs: edges.at(-1)?.timeMs ?? 0 };
  const tries = observationsOf(input, ['connect-unanswered'], span).filter(({ subjects }) =>
    subjects.includes(server),
  );
  const [first] = tries;
  if (first?.timeMs !== span.fromMs || tries.length < TRIES) return partition;
  const silence = factsOf(input, 'silence').find(
    ({ node, startMs, endMs, surprise, after }) =>
      node === server &&
      after !== undefined &&
      surprise >= AGAINST_HABIT &&
      startMs <= first.timeMs &&
      endMs > first.timeMs,
  );
  if (silence === undefined) return partition;
  const { startMs, endMs } = silence;
  const move = `find what took ${server.name} off the network at <time> (link events in its kernel log, firewall changes), or whether its hypervisor paused it`;
  return {
    ...partition,
    startMs,
    endMs,
    isSeenToEnd: true,
    title: `${server.name} accepted no connections and did no work`,
    summary: `${server.name} logged nothing from ${clock(startMs)} to ${clock(endMs)}, then resumed. Meanwhile ${counted(tries.length, 'connection attempt')} got no response, although the host of a paused process would still accept connections. Most likely it was partitioned, or the whole host was paused.`,
    firstMove: { lasting: move, over: move },
    proofs: [...partition.proofs, ...proofsOfSilence(silence, server, 4)],
    strength: Math.max(partition.strength, STRENGTH),
  };
}
