import { isPod, templateOf, workloadOf } from '../../nodes/family-of.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import type { Life } from './lives.ts';

/** The pods of one template of a workload, and those of the templates before it. */
export interface PodRelease {
  workload: string;
  /** The first life of each, in order of time. */
  pods: Life[];
  older: Node[];
}

/** The templates of pods that came after another of their workload. */
export function podReleases(lives: ReadonlyMap<Node, readonly Life[]>): PodRelease[] {
  const all = [...lives].flatMap(([{ name }, [first]]) => (first && isPod(name) ? first : []));
  all.sort((a, b) => a.startMs - b.startMs);
  return [...groupBy(all, ({ node }) => templateOf(node.name)).values()].flatMap((pods) => {
    const [first] = pods;
    if (first === undefined) return [];
    const workload = workloadOf(first.node.name);
    const older = all
      .filter(({ node, startMs }) => workloadOf(node.name) === workload && startMs < first.startMs)
      .map(({ node }) => node);
    return older.length === 0 ? [] : { workload, pods, older };
  });
}
