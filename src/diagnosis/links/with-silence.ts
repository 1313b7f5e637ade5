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
  const move = `find what took ${server.name} off the network at <time> (link events in its kernel log, firewall changes), or whether its hypervisor stopped it`;
  return {
    ...partition,
    startMs,
    endMs,
    isSeenToEnd: true,
    title: `${server.name} took no connection and had no work`,
    summary: `${server.name} wrote nothing from ${clock(startMs)} to ${clock(endMs)} and then went on as before. Meanwhile ${tries.length} calls for a connection to it went unanswered, which the machine of a process that stands still would have taken: most likely it was cut off, or the whole machine stood still.`,
    firstMove: { lasting: move, over: move },
    proofs: [...partition.proofs, ...proofsOfSilence(silence, server, 4)],
    strength: Math.max(partition.strength, STRENGTH),
  };
}
