import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, proofOf } from '../hypothesis.ts';
import { BACK } from '../signal-groups.ts';
import { clock } from '../wording.ts';
import type { Edge } from './reachability.ts';
import { STALE_MS } from './recoveries.ts';

const CUTS = new Set(['network-partition', 'asymmetric-partition']);
/** Faults after which nodes say that they have each other again. */
const END_IN_RETURN = new Set([...CUTS, 'membership-flapping', 'process-pause', 'node-crash', 'crash-loop']);
const LIKELY = 0.6;
/** What is said in the moment of a loss is of those who are left. */
const AT_ONCE_MS = 1_000;
/** What is told back sooner after its last complaint has its end already. */
const LATE_MS = 20_000;
/** Old connections break, and old suspicions run out, so long after the return. */
const REJOINING_MS = 20_000;

/**
 * The same with each cut lasting until its ends say that they have each other again. Most software tells a loss once, or
 * ever more seldom, and a real cut lasts for many minutes: what is told of it meanwhile and at its end is no new fault.
 */
export function untilBack(model: ClusterModel, proposed: readonly Hypothesis[]): Hypothesis[] {
  const hypotheses = withoutLulls(model, proposed);
  const cuts = hypotheses.filter(({ pattern }) => CUTS.has(pattern)).sort((a, b) => a.startMs - b.startMs);
  const told = new Map<Hypothesis, Hypothesis[]>();
  for (const cut of cuts) {
    const back = told.has(cut) ? undefined : lateReturn(model, cut);
    if (back === undefined) continue;
    const parts = cuts.filter(
      (later) =>
        later.startMs > (cut.endMs ?? cut.startMs) &&
        later.startMs <= back.timeMs + REJOINING_MS &&
        (later.endMs ?? later.startMs) <= back.timeMs + 2 * REJOINING_MS &&
        later.culprits.some((node) => cut.culprits.includes(node)),
    );
    // What ends another fault may be said in the same words.
    const isOfOther = hypotheses.some(
      (other) =>
        !parts.includes(other) &&
        END_IN_RETURN.has(other.pattern) &&
        other.strength >= LIKELY &&
        other.startMs > (cut.endMs ?? cut.startMs) + LATE_MS &&
        other.startMs < back.timeMs - AT_ONCE_MS,
    );
    if (isOfOther) continue;
    for (const part of parts) told.set(part, []);
    told.set(cut, [
      {
        ...cut,
        endMs: back.timeMs,
        summary: `${cut.summary} The first sign of recovery is at ${clock(back.timeMs)}, logged by ${back.observer.name}.`,
        proofs: [...cut.proofs, proofOf(back, 2.5)],
        strength: Math.max(cut.strength, ...parts.map(({ strength }) => strength)),
      },
    ]);
  }
  return hypotheses.flatMap((one) => told.get(one) ?? one);
}

/** A node that backs off complains again within so long. */
const LULL_MS = 45_000;

/** The same with a cut that is told again after a lull, in which nobody tells of a return, as one. */
function withoutLulls({ input }: ClusterModel, hypotheses: readonly Hypothesis[]): Hypothesis[] {
  const whole: Hypothesis[] = [];
  for (const one of hypotheses) {
    const isBefore = ({ pattern, culprits, startMs, endMs = one.startMs }: Hypothesis): boolean =>
      pattern === one.pattern &&
      culprits.length === one.culprits.length &&
      culprits.every((node) => one.culprits.includes(node)) &&
      one.startMs > endMs &&
      one.startMs <= endMs + LULL_MS &&
      !observationsOf(input, BACK, { fromMs: startMs + AT_ONCE_MS, toMs: one.startMs }).some(
        ({ observer, subjects }) => [observer, ...subjects].some((node) => culprits.includes(node)),
      );
    const at = CUTS.has(one.pattern) ? whole.findIndex(isBefore) : -1;
    const before = whole[at];
    if (before === undefined) whole.push(one);
    else
      whole[at] = {
        ...before,
        endMs: one.endMs,
        proofs: [...before.proofs, ...one.proofs.slice(-1)],
        support: before.support + one.support,
        strength: Math.max(before.strength, one.strength),
      };
  }
  return whole;
}

/** The first word that two which lost each other have met again, where it comes long after the last complaint and with no new start. */
function lateReturn({ input, outages, lives }: ClusterModel, cut: Hypothesis): Observation | undefined {
  const { culprits, startMs, endMs } = cut;
  if (endMs === undefined) return undefined;
  const edges = outages
    .flatMap((outage) => (outage.startMs <= endMs && outage.endMs >= startMs ? outage.edges : []))
    .filter((edge) => isOfCut(edge, cut));
  const lastMs = Math.min(endMs, edges.at(-1)?.timeMs ?? Number.NaN);
  const fromMs = Math.max((edges[0]?.timeMs ?? startMs) + AT_ONCE_MS, lastMs - STALE_MS);
  const back =
    edges.length === 0
      ? undefined
      : observationsOf(input, BACK, { fromMs }).find((seen) => mends(seen, edges));
  if (back === undefined || back.timeMs < endMs + LATE_MS) return undefined;
  const startedAnew = (node: Node): boolean =>
    (lives.get(node) ?? []).some((life) => life.startMs > endMs && life.startMs <= back.timeMs - LATE_MS);
  return [...culprits, back.observer].some(startedAnew) ? undefined : back;
}

function isOfCut({ observer, subject }: Edge, { culprits, partial }: Hypothesis): boolean {
  const ends = [observer, subject].filter((node) => culprits.includes(node));
  return ends.length >= (partial && culprits.length === 2 ? 2 : 1);
}

function mends({ observer, subjects }: Observation, edges: readonly Edge[]): boolean {
  return edges.some(
    (edge) =>
      (edge.observer === observer && subjects.includes(edge.subject)) ||
      (edge.subject === observer && subjects.includes(edge.observer)),
  );
}
