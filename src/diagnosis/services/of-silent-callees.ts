import { type ClusterModel, distinct, type Hypothesis, listNames } from '../hypothesis.ts';
import { tellApartMove } from '../tell-apart-move.ts';

import { silentCallees, toldOf } from './silent-callees.ts';

const STRENGTH = 0.68;

/** Timeouts that name nobody, laid at the callees that were silent just then. Undefined where none was. */
export function ofSilentCallees({ input }: ClusterModel, timeouts: Hypothesis): Hypothesis | undefined {
  const callers = timeouts.nodes.filter(({ cluster: family }) => family === timeouts.culprits[0]?.cluster);
  const silent = silentCallees(input, callers, timeouts);
  if (silent === undefined) return undefined;
  const who = listNames(silent.nodes);
  return {
    ...timeouts,
    pattern: 'process-pause',
    culprits: silent.nodes,
    nodes: distinct(silent.nodes, timeouts.nodes),
    startMs: silent.fromMs,
    title: `${who} completed no requests, and calls from ${listNames(callers)} timed out`,
    summary: `${toldOf(silent, callers)} A paused process, one blocked on a dependency, and a partition look the same here; so does one that gets no calls because a server without logs sits in front of it.`,
    proofs: [...silent.proofs, ...timeouts.proofs],
    undecided: true,
    firstMove: tellApartMove(who),
    strength: Math.max(timeouts.strength, STRENGTH),
  };
}
