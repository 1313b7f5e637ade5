import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, proofOf } from '../hypothesis.ts';
import { clock, duration } from '../wording.ts';

/** A handover may be seen late by one who asks; two leaders for longer than this are no handover. */
const HANDOVER_MS = 8_000;
/** So often each of the two must be seen to lead beside the other. */
const LEAST_EXCERPTS = 2;

/**
 * Two leaders at once as somebody sees it who asks the members for their roles (a health check, a monitor, a client): a
 * follower of the only leader there was is seen to lead, and the old leader is seen to lead on.
 */
export function rivalLeaders({ input }: ClusterModel): Hypothesis[] {
  return input.nodes.flatMap((observer) => {
    const told = observationsOf(input, ['leader-seen'], { observer }).filter(ofOne);
    const old = told[0]?.subjects[0];
    const first = told.find(({ subjects }) => subjects[0] !== old);
    const rival = first?.subjects[0];
    if (old === undefined || first === undefined || rival === undefined) return [];
    if (!followers(input, observer, 0, first.timeMs).some(({ subjects }) => subjects[0] === rival)) return [];
    const yielded = followers(input, observer, first.timeMs, input.endMs).find(
      ({ subjects }) => subjects[0] === old || subjects[0] === rival,
    );
    const span = { fromMs: first.timeMs, toMs: yielded?.timeMs ?? input.endMs };
    const both = told.filter(({ timeMs }) => timeMs >= span.fromMs && timeMs <= span.toMs);
    const last = Math.min(...[old, rival].map((node) => lastOf(both, node)));
    if (last - first.timeMs < HANDOVER_MS) return [];
    return [hypothesisOf(observer, [old, rival], both, { first, yielded, lastMs: last })];
  });
}

const ofOne = ({ subjects }: Observation): boolean => subjects.length === 1;

function followers(input: Case, observer: Node, fromMs: number, toMs: number): Observation[] {
  return observationsOf(input, ['follower-seen'], { observer, fromMs, toMs }).filter(ofOne);
}

/** When a node was last seen to lead; never, where that was seen too rarely. */
function lastOf(told: readonly Observation[], node: Node): number {
  const own = told.filter(({ subjects }) => subjects[0] === node);
  return own.length < LEAST_EXCERPTS ? Number.NEGATIVE_INFINITY : (own.at(-1)?.timeMs ?? 0);
}

function hypothesisOf(
  observer: Node,
  [old, rival]: readonly [Node, Node],
  told: readonly Observation[],
  { first, yielded, lastMs }: { first: Observation; yielded: Observation | undefined; lastMs: number },
): Hypothesis {
  const beside = told.find(({ subjects, timeMs }) => subjects[0] === old && timeMs > first.timeMs);
  return {
    pattern: 'split-brain',
    culprits: [rival],
    nodes: [old, rival, observer],
    startMs: first.timeMs,
    endMs: yielded?.timeMs,
    title: `${old.name} and ${rival.name} were both leader for ${duration(lastMs - first.timeMs)}`,
    summary: `${observer.name} saw ${rival.name}, previously a follower, act as leader from ${clock(first.timeMs)} on, while ${old.name} remained leader.`,
    proofs: [first, ...(beside ? [beside] : []), ...told.slice(-2)].map((seen) => proofOf(seen, 5)),
    support: told.length,
    standsAlone: true,
    strength: 0.9,
  };
}
