import { CRASH_REPORT } from '../../scan/unworded-excerpt.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { isReported, type Observation, observationsOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, overlap, proofOf } from '../hypothesis.ts';
import { LONGEST_BACK_OFF_MS } from '../lives/starts-in-vain.ts';
import { episodesOf, type StatedFault, statedFaults } from '../stated-fault.ts';
import { clock } from '../wording.ts';

/** Kubernetes waits with a start only from the second end on: one word of it tells of several. */
const BACKS_OFF: StatedFault = {
  pattern: 'crash-loop',
  signals: ['crash-loop-noted'],
  atLeast: 1,
  strength: [0.85, 0.92],
  always: true,
  calmMs: LONGEST_BACK_OFF_MS,
  place: ({ observer }) => observer,
  unless: (seen) => !isReported(seen),
  move: (who) =>
    `read the last lines of ${who} before it exited (for a pod: kubectl logs --previous) to find the cause`,
  title: (who) => `${who} exits repeatedly`,
};

/** What Kubernetes or Docker tells of containers that ended: in a loop, or once. */
export function restartedPods(model: ClusterModel): Hypothesis[] {
  const loops = loopsOf(model);
  const isInLoop = (end: Hypothesis): boolean =>
    loops.some((loop) => loop.culprits[0] === end.culprits[0] && overlap(loop, end, LONGEST_BACK_OFF_MS));
  return [...loops, ...endsOf(model).filter((end) => !isInLoop(end))];
}

/** So far apart are the times at which several reports tell one end. */
const SAME_END_MS = 60_000;

function endsOf({ input }: ClusterModel): Hypothesis[] {
  const ends = observationsOf(input, [CRASH_REPORT, 'killed-by-probe']).filter(isReported);
  return [...groupBy(ends, ({ observer }) => observer)].flatMap(([pod, own]) =>
    episodesOf(own, SAME_END_MS).flatMap((told) => {
      // A status tells its times to the second; events and tables tell ages.
      const exit = told.find(({ timeMs }) => timeMs % 1_000 === 0) ?? told[0];
      if (exit === undefined) return [];
      const isProbed = told.some(({ signal }) => signal === 'killed-by-probe');
      const [back] = observationsOf(input, ['process-started'], { observer: pod, fromMs: exit.timeMs });
      return {
        pattern: 'node-crash',
        culprits: [pod],
        nodes: [pod],
        startMs: exit.timeMs,
        endMs: back?.timeMs,
        title: `${pod.name} ${isProbed ? 'was restarted by its liveness probe' : 'crashed'}`,
        summary: `The platform reported on ${pod.name} at ${clock(exit.timeMs)}: ${exit.text}.`,
        proofs: told.slice(0, 3).map((seen) => proofOf(seen, 6)),
        support: told.length,
        strength: 0.8,
      };
    }),
  );
}

/** A pod whose restarts are held back, with what is told of their reason: its memory limit, or its liveness probe. */
function loopsOf(model: ClusterModel): Hypothesis[] {
  return statedFaults(model, BACKS_OFF).map((found) => {
    const [pod] = found.culprits;
    const told = (signal: string): Observation[] =>
      observationsOf(model.input, [signal], {
        fromMs: found.startMs - LONGEST_BACK_OFF_MS,
        toMs: (found.endMs ?? model.input.endMs) + LONGEST_BACK_OFF_MS,
      }).filter((seen) => seen.observer === pod && isReported(seen));
    const summary = `${pod?.name} has been restarting with increasing back-off since ${clock(found.startMs)} or earlier.`;
    const loop = { ...found, summary };
    const [outOfMemory] = told('oom-killed');
    const [probed] = told('killed-by-probe');
    return outOfMemory ? forMemory(loop, outOfMemory) : probed ? byProbe(loop, probed) : loop;
  });
}

function forMemory(loop: Hypothesis, killed: Observation): Hypothesis {
  const { name } = killed.observer;
  const move = `compare the memory limit of ${name} with what it needs; its last lines (for a pod: kubectl logs --previous) show what it was doing`;
  return {
    ...loop,
    pattern: 'memory-exhaustion',
    title: `${name} is OOM-killed and exits repeatedly`,
    summary: `${loop.summary} The last exit, the only one with a recorded reason, was an OOM kill.`,
    firstMove: { lasting: move, over: move },
    proofs: [proofOf(killed, 7), ...loop.proofs],
    strength: 0.97,
  };
}

function byProbe(loop: Hypothesis, killed: Observation): Hypothesis {
  const { name } = killed.observer;
  const move = `check why the liveness probe of ${name} fails (its events show the response), and whether it allows enough time for startup`;
  return {
    ...loop,
    startMs: Math.min(loop.startMs, killed.timeMs),
    title: `${name} is restarted repeatedly by its liveness probe`,
    summary: `${loop.summary} Kubernetes stops the container because its liveness probe fails.`,
    firstMove: { lasting: move, over: move },
    proofs: [proofOf(killed, 7), ...loop.proofs],
  };
}
