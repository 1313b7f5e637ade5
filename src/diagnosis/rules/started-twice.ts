import { observationsBy } from '../case.ts';
import { type ClusterModel, type Hypothesis, proofOf } from '../hypothesis.ts';
import { secondProcesses } from '../lives/second-processes.ts';
import { clock } from '../wording.ts';

/** Nothing was away: a lead for whoever wonders why a restart changed nothing. */
const STRENGTH = 0.45;

/** A start that fails because the process before it still runs. */
export function startedTwice({ input }: ClusterModel): Hypothesis[] {
  return input.nodes.flatMap((node) =>
    secondProcesses(observationsBy(input, node))
      .slice(0, 1)
      .map(({ taken, said, next }) => {
        const move = `find who started ${node.name} again at ${clock(taken.timeMs)}: if a restart was intended, process ${next.pid} is still running the old release and configuration`;
        return {
          pattern: 'node-crash',
          culprits: [node],
          nodes: [node],
          startMs: taken.timeMs,
          endMs: taken.timeMs,
          title: `a second process of ${node.name} failed to start: the first is still running`,
          summary: `At ${clock(taken.timeMs)}, process ${taken.pid} found its port in use. The older process ${next.pid} kept logging afterward.`,
          firstMove: { lasting: move, over: move },
          proofs: [proofOf(taken, 5), { ...proofOf(next, 4), note: 'first process still running' }],
          support: said.length,
          strength: STRENGTH,
          mayBeBenign: true,
        };
      }),
  );
}
