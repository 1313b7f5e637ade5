import type { Node } from '../../nodes/node-directory.ts';
import { observationsAbout, observationsBy } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis } from '../hypothesis.ts';
import { machineOf } from './of-one-machine.ts';

/**
 * The cut of one server of a machine with those beside it that are at odds with their own fellows meanwhile, both ways: their
 * software is slower to call that a loss, and one port that is blocked would not touch them.
 */
export function withCutNeighbours({ input }: ClusterModel, cut: Hypothesis): Hypothesis {
  if (cut.pattern !== 'network-partition' || machineOf(cut) === undefined) return cut;
  const isMeanwhile = ({ tone, timeMs }: { tone: string; timeMs: number }): boolean =>
    tone === 'bad' && timeMs >= cut.startMs && timeMs <= (cut.endMs ?? input.endMs);
  const isAtOdds = (node: Node): boolean => {
    const isFellow = ({ cluster: family }: Node): boolean => family === node.cluster;
    return (
      observationsBy(input, node).some((seen) => isMeanwhile(seen) && seen.subjects.some(isFellow)) &&
      observationsAbout(input, node).some((seen) => isMeanwhile(seen) && isFellow(seen.observer))
    );
  };
  const beside = cut.culprits[0]?.colocated?.servers.filter(isAtOdds) ?? [];
  return { ...cut, culprits: distinct(cut.culprits, beside), nodes: distinct(cut.nodes, beside) };
}
