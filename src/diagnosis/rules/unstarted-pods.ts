import { groupBy } from '../../statistics/group-by.ts';
import { isReported, observationsOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, proofOf } from '../hypothesis.ts';

/** A pod whose container Kubernetes cannot start (no image, no secret, no volume), and has not started since. */
export function unstartedPods({ input }: ClusterModel): Hypothesis[] {
  const failures = observationsOf(input, ['startup-failed']).filter(isReported);
  return [...groupBy(failures, ({ observer }) => observer)].flatMap(([pod, own]) => {
    const [first] = own.filter(({ untimed }) => !untimed).concat(own);
    const last = own.at(-1);
    if (first === undefined || last === undefined) return [];
    // A status without a time tells of the present.
    const later = observationsOf(input, ['process-started'], { observer: pod, fromMs: last.timeMs });
    // Of events people often fetch the warnings alone.
    const hasRun = later.length > 0 || (input.activity.get(pod)?.lastMs ?? 0) > last.timeMs;
    if (hasRun && own.every(({ untimed }) => !untimed)) return [];
    const move = `mend what the events of ${pod.name} name (kubectl describe pod), or undo the last release`;
    return {
      pattern: 'crash-loop',
      culprits: [pod],
      nodes: [pod],
      startMs: first.timeMs,
      endMs: undefined,
      title: `${pod.name} cannot be started`,
      summary: `Kubernetes tries again and again to start a container of ${pod.name}: it fails before the program runs, so the program's log does not tell why.`,
      firstMove: { lasting: move, over: move },
      proofs: [first, ...own.filter((seen) => seen !== first).slice(-2)].map((seen) => proofOf(seen, 6)),
      support: own.length,
      strength: 0.85,
    };
  });
}
