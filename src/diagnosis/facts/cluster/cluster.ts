import type { Run } from '../../run/run.ts';
import type { Observations, Phase } from '../../run/statement.ts';
import { findLives } from './lives.ts';
import { PeerFinder } from './peer-finder.ts';
import { findPhases } from './phases.ts';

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

export async function observeCluster(run: Run): Promise<ClusterFacts> {
  const { phaseOf } = findPhases(run, await findLives(run, new PeerFinder(run)));
  return { statements: [], phaseOf, peers: [], timeline: [] };
}
