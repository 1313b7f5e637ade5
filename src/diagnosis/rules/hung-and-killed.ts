import { unansweredBeforeDeath } from '../absences/unanswered-before-death.ts';
import { type ClusterModel, type Hypothesis, overlap, proofOf } from '../hypothesis.ts';
import { clock, duration } from '../wording.ts';
import { nodeCrash } from './node-crash.ts';

/** One that still wrote when others gave up waiting was cut off, and did not hang. */
const SILENT_MS = 1_000;

/** A process that hung, and was killed for it by a liveness probe, a watchdog or a person: its end is the remedy, not the fault. */
export function hungAndKilled(model: ClusterModel): Hypothesis[] {
  return model.crashes.flatMap((absence) => {
    const { node, fromMs, toMs } = absence;
    const { waited, closed } = unansweredBeforeDeath(model, absence) ?? {};
    if (waited === undefined || closed === undefined || waited.timeMs - fromMs < SILENT_MS) return [];
    const crash = nodeCrash(model).find(
      (one) =>
        one.pattern === 'node-crash' &&
        one.culprits.includes(node) &&
        overlap(one, { startMs: fromMs, endMs: toMs }, 0),
    );
    // A machine that loses power closes no connection until it has booted.
    if (crash === undefined || crash.lostMachine) return [];
    const move = `find why ${node.name} hung (a stack dump before the next kill, garbage collection, disk): the kill, most likely by a liveness probe or watchdog, was only a reaction`;
    return {
      ...crash,
      pattern: 'process-pause',
      title: `${node.name} hung for at least ${duration(closed.timeMs - waited.timeMs)} and was then killed`,
      summary: `${node.name} last logged at ${clock(fromMs)}. From ${clock(waited.timeMs)} on, calls to it timed out; its connections closed only at ${clock(closed.timeMs)}, and it restarted.`,
      firstMove: { lasting: move, over: move },
      undecided: false,
      proofs: [proofOf(waited, 6), proofOf(closed, 6), ...crash.proofs],
      absorbs: [crash],
    };
  });
}
