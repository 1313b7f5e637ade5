import { groupBy } from '../../statistics/group-by.ts';
import { isReported, observationsOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, proofOf } from '../hypothesis.ts';

/** A pod that Kubernetes cannot place or start (no room, no image, no secret, no volume), and has not started since. */
export function unstartedPods({ input }: ClusterModel): Hypothesis[] {
  const failures = observationsOf(input, ['startup-failed', 'pod-unplaced']).filter(isReported);
  return [...groupBy(failures, ({ observer }) => observer)].flatMap(([pod, own]) => {
    const [first] = own.filter(({ untimed }) => !untimed).concat(own);
    const last = own.at(-1);
    if (first === undefined || last === undefined) return [];
    // A status without a time tells of the present.
    const later = observationsOf(input, ['process-started'], { observer: pod, fromMs: last.timeMs });
    // Of events people often fetch the warnings alone.
    const hasRun = later.length > 0 || (input.activity.get(pod)?.lastMs ?? 0) > last.timeMs;
    if (hasRun && own.every(({ untimed }) => !untimed)) return [];
    const { title, summary, move } = (last.signal === 'pod-unplaced' ? tellUnplaced : tellUnstarted)(
      pod.name,
    );
    return {
      pattern: 'crash-loop',
      culprits: [pod],
      nodes: [pod],
      startMs: first.timeMs,
      endMs: undefined,
      title,
      summary,
      firstMove: { lasting: move, over: move },
      proofs: [first, ...own.filter((seen) => seen !== first).slice(-2)].map((seen) => proofOf(seen, 6)),
      support: own.length,
      strength: 0.85,
    };
  });
}

const tellUnstarted = (pod: string) => ({
  title: `${pod} cannot be started`,
  summary: `Kubernetes repeatedly fails to start a container of ${pod}. It fails before the program runs, so the program's log does not show why.`,
  move: `fix what the events of ${pod} report (kubectl describe pod), or roll back the last release`,
});

const tellUnplaced = (pod: string) => ({
  title: `${pod} cannot be scheduled`,
  summary: `The scheduler found no node that meets the requirements of ${pod}, and lists what the nodes lack. The pod has not run and has no log.`,
  move: `compare the requests, selectors, tolerations and volumes of ${pod} with what the nodes have available (kubectl describe nodes); if a node is being added, wait for it`,
});
