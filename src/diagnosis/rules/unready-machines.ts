import { groupBy } from '../../statistics/group-by.ts';
import { isReported, observationsOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, proofOf } from '../hypothesis.ts';
import { episodesOf } from '../stated-fault.ts';
import { clock } from '../wording.ts';

/** A kubelet that starts is not ready for a moment. */
const STARTING_MS = 30_000;
/** A machine that was drained so shortly before was meant to go. */
const DRAINED_MS = 1_800_000;
const SAME_TIME_MS = 120_000;

/** A machine of which Kubernetes says that it is not ready: it only knows that its kubelet fell silent, or complains. */
export function unreadyMachines({ input }: ClusterModel): Hypothesis[] {
  const unready = observationsOf(input, ['node-not-ready']).filter(isReported);
  return [...groupBy(unready, ({ observer }) => observer)].flatMap(([machine, own]) =>
    episodesOf(own, SAME_TIME_MS).flatMap((told) => {
      const startMs = told[0]?.timeMs ?? 0;
      const [back] = observationsOf(input, ['peer-reachable'], { observer: machine, fromMs: startMs });
      const before = { observer: machine, fromMs: startMs - DRAINED_MS, toMs: startMs };
      if (observationsOf(input, ['node-cordoned'], before).length > 0) return [];
      if (back !== undefined && back.timeMs - startMs < STARTING_MS) return [];
      const { name } = machine;
      return {
        pattern: 'node-crash',
        culprits: [machine],
        nodes: [machine],
        startMs,
        endMs: back?.timeMs,
        onset: { earliestMs: undefined, latestMs: startMs },
        title: `node ${name} was not ready`,
        summary: `Kubernetes marked ${name} not ready at ${clock(startMs)} and evicts its pods if that lasts. A failed or removed host, a hung kubelet and a partition look the same.`,
        firstMove: {
          lasting: `check whether ${name} is up and reachable; if so, read its kubelet log (journalctl -u kubelet)`,
          over: `read the kernel and kubelet logs of ${name} at <time>`,
        },
        undecided: true,
        proofs: told.slice(0, 3).map((seen) => proofOf(seen, 6)),
        support: told.length,
        strength: 0.85,
      };
    }),
  );
}
