import { observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames } from '../hypothesis.ts';
import { loneRestart } from '../lives/lone-restart.ts';
import { proofOfStart } from '../plain-proofs.ts';
import { clock } from '../wording.ts';

/** Replicas connect anew within so long of each other. */
const TOGETHER_MS = 10_000;

/**
 * Several replicas that all differ from their source once that is back from a restart have not each gone astray: the source
 * came back with other data. To rebuild them from it would destroy the only copies of what it lacks.
 * `diverged`: what says that single nodes differ.
 */
export function divergedAtSource({ input, lives }: ClusterModel, diverged: Hypothesis[]): Hypothesis[] {
  const [first] = diverged.toSorted((a, b) => a.startMs - b.startMs);
  const start = first && loneRestart(lives, first.startMs);
  if (first === undefined || start === undefined) return diverged;
  const source = start.node;
  const then = { fromMs: first.startMs, toMs: first.startMs + TOGETHER_MS };
  const stops = observationsOf(input, ['replication-broken'], then).filter(({ subjects }) =>
    subjects.includes(source),
  );
  const together = diverged.filter(
    ({ startMs, culprits }) =>
      startMs <= then.toMs && stops.some(({ observer }) => culprits.includes(observer)),
  );
  const replicas = distinct(together.flatMap(({ culprits }) => culprits));
  if (replicas.length < 2) return diverged;
  const move = `stop writes to ${source.name}, and do not rebuild ${listNames(replicas)} from it before comparing positions: they may hold changes that it lost`;
  const atSource: Hypothesis = {
    ...first,
    culprits: [source],
    nodes: [source, ...replicas],
    title: `${source.name} came back with data that does not match its replicas`,
    summary: `${listNames(replicas)} all stopped replicating from ${source.name} just after its restart at ${clock(start.startMs)}; ask whether its data or log was restored, reset or replaced.`,
    firstMove: { lasting: move, over: move },
    proofs: [...proofOfStart(start, 4.5), ...together.flatMap(({ proofs }) => proofs)],
    support: together.reduce((sum, { support }) => sum + support, 0),
    tellsChange: true,
  };
  return [atSource, ...diverged.filter((one) => !together.includes(one))];
}
