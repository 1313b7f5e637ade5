import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { type ClusterModel, distinct, type Hypothesis, overlap, proofOf } from '../hypothesis.ts';
import { NO_ANSWER } from '../signal-groups.ts';
import { episodesOf } from '../stated-fault.ts';
import { clock } from '../wording.ts';

/** Programs keep their connections and the answers of the resolver for about so long. */
const BEFORE_MS = 45_000;
const CLEARLY_MS = 1_000;
/** Members miss each other for so long after one has started. */
const SETTLED_MS = 10_000;
const CALM_MS = 20_000;
const STRENGTH = 0.8;

/**
 * A machine that is cut off does not reach its name server either. Where one node alone finds no names, and its connections
 * had timed out before, the lookups are told as part of that cut.
 */
export function cutFromNames(model: ClusterModel, hypotheses: readonly Hypothesis[]): Hypothesis[] {
  const lookups = hypotheses.filter(({ pattern }) => pattern === 'dns-failure');
  return lookups.reduce<Hypothesis[]>(
    (all, failed) => {
      const [node] = failed.culprits;
      const isAlone = lookups.every((other) => other.culprits[0] === node || !overlap(other, failed, 0));
      if (node === undefined || node.kind === 'nameserver' || !isAlone) return all;
      if (wasAnswered(model, node, failed)) return all;
      const signs = signsBefore(model, node, failed.startMs);
      if (signs.length === 0) return all;
      const span = { startMs: signs[0]?.timeMs ?? failed.startMs, endMs: failed.endMs };
      const cuts = all.filter(
        (one) => one.pattern === 'network-partition' && one.culprits.includes(node) && overlap(one, span, 0),
      );
      // Of a larger group that is cut off the lookups of one say nothing new.
      if (cuts.some(({ culprits, partial }) => culprits.length > 1 && !partial))
        return all.filter((one) => one !== failed);
      const rest = all.filter((one) => one !== failed && !cuts.includes(one));
      return [...rest, cutOff(node, failed, signs, cuts)];
    },
    [...hypotheses],
  );
}

/** Whether its name server said that there is no such name, as of a pod that is gone: then it was reached. */
function wasAnswered({ input }: ClusterModel, observer: Node, { startMs, endMs }: Hypothesis): boolean {
  const span = { observer, fromMs: startMs, toMs: endMs ?? input.endMs };
  return observationsOf(input, ['name-unknown'], span).length > 0;
}

/** The last spell of waits in vain by a node or for it before its first failed lookup, outside of starts and planned stops. */
function signsBefore(model: ClusterModel, node: Node, lookupMs: number): Observation[] {
  const { input, lives, isExcused, isForming } = model;
  // One that was stopped just before is missed for that, and may be back with other settings.
  const before = { observer: node, fromMs: lookupMs - BEFORE_MS, toMs: lookupMs };
  if (observationsOf(input, ['process-stopping'], before).length > 0) return [];
  const startedMs =
    lives.get(node)?.findLast(({ startMs }) => startMs <= lookupMs + CLEARLY_MS)?.startMs ?? 0;
  const span = {
    fromMs: Math.max(before.fromMs, startedMs + SETTLED_MS),
    toMs: lookupMs - CLEARLY_MS,
  };
  const signs = observationsOf(input, NO_ANSWER, span).filter((seen) => {
    const ends = [seen.observer, ...seen.subjects];
    const isPlanned = ends.some((end) => isExcused(end, seen.timeMs) || isForming(end, seen.timeMs));
    return ends.includes(node) && !isPlanned;
  });
  return episodesOf(signs, CALM_MS).at(-1) ?? [];
}

function cutOff(
  node: Node,
  failed: Hypothesis,
  signs: readonly Observation[],
  cuts: readonly Hypothesis[],
): Hypothesis {
  const parts = [...cuts, failed];
  const startMs = Math.min(signs[0]?.timeMs ?? failed.startMs, ...cuts.map((cut) => cut.startMs));
  const ends = cuts.length > 0 ? cuts.map(({ endMs }) => endMs) : [failed.endMs];
  return {
    pattern: 'network-partition',
    culprits: [node],
    nodes: distinct(
      ...parts.map(({ nodes }) => nodes),
      signs.map(({ observer }) => observer),
    ),
    startMs,
    endMs: ends.includes(undefined) ? undefined : Math.max(...ends.map((endMs) => endMs ?? 0)),
    title: `${node.name} was partitioned`,
    summary: `From ${clock(startMs)} on, connections from ${node.name} got no response. From ${clock(failed.startMs)} on, it alone could not resolve names, so its DNS server was unreachable too.`,
    proofs: [
      ...firstOfEach(signs).map((seen) => proofOf(seen, 4)),
      ...failed.proofs.slice(0, 1),
      ...cuts.flatMap(({ proofs }) => proofs),
    ],
    support: parts.reduce((sum, { support }) => sum + support, signs.length),
    strength: Math.max(STRENGTH, ...cuts.map(({ strength }) => strength)),
  };
}
