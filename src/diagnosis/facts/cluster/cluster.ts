import type { Run } from '../../run/run.ts';
import type { Observations, Phase } from '../../run/statement.ts';

export interface ClusterFacts extends Observations {
  phaseOf(row: number): Phase | undefined;
  readonly peers: readonly {
    from: string;
    to: string;
    problem: string;
    count: number;
    time?: string;
    last?: string;
  }[];
  readonly timeline: readonly { time: string; node: string; event: string; file: string; line: number }[];
}

export async function observeCluster(_run: Run): Promise<ClusterFacts> {
  return { statements: [], phaseOf: () => undefined, peers: [], timeline: [] };
}
