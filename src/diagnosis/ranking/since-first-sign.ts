import { stallsOf } from '../absences/stalls.ts';
import { toldMs } from '../absences/told-duration.ts';
import { observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, type Proof, proofOf } from '../hypothesis.ts';
import { episodesOf } from '../stated-fault.ts';
import { clock } from '../wording.ts';

/** Packets that are dropped make no noise: members say so only when a failure detector's time has run out. */
const TOLD_LATE = new Set(['network-partition', 'asymmetric-partition', 'membership-flapping']);
const DETECTION_MS = 45_000;
/** Less is within what nodes differ by. */
const SOONER_MS = 3_000;
const WAITS = ['request-timeout', 'connection-timeout', 'no-route'];
const SAME_TROUBLE_MS = 15_000;
const MOMENT_MS = 100;
const CONVINCING = 0.6;

interface Sign {
  timeMs: number;
  what: string;
  proof: Proof;
}

/**
 * A partition dated from when work first stalled, where that went on until the members noticed. What stalled in the
 * time of one of the `others` root causes may be of that one.
 */
export function sinceFirstSign(
  model: ClusterModel,
  fault: Hypothesis,
  others: readonly Hypothesis[],
): Hypothesis {
  const { pattern, startMs } = fault;
  if (!TOLD_LATE.has(pattern) || fault.isOld) return fault;
  const isOfOther = ({ timeMs }: Sign): boolean =>
    others.some(
      (other) => other.strength >= CONVINCING && other.startMs < startMs && (other.endMs ?? timeMs) >= timeMs,
    );
  const [sign] = [...timeouts(model, fault), ...stalls(model, fault)]
    .filter(({ timeMs }) => timeMs >= startMs - DETECTION_MS && timeMs <= startMs - SOONER_MS)
    .filter((each) => !isOfOther(each) && !model.isExcused(each.proof.node, each.timeMs))
    .sort((a, b) => a.timeMs - b.timeMs);
  if (sign === undefined)
    return opensWithTimeout(model, fault)
      ? {
          ...fault,
          summary: `${fault.summary} Its first sign is a timeout: it began earlier by as long as that waited.`,
        }
      : fault;
  return {
    ...fault,
    startMs: sign.timeMs,
    nodes: distinct(fault.nodes, [sign.proof.node]),
    summary: `${fault.summary} It seems to have begun by ${clock(sign.timeMs)}, when ${sign.proof.node.name} ${sign.what}.`,
    proofs: [...fault.proofs, sign.proof],
  };
}

/** Whether it is dated by the moment at which one of those it touches gave up waiting, who does not say after how long. */
function opensWithTimeout({ input }: ClusterModel, { startMs, nodes }: Hypothesis): boolean {
  return observationsOf(input, ['connection-timeout'], { fromMs: startMs, toMs: startMs + MOMENT_MS }).some(
    (seen) => nodes.includes(seen.observer) && toldMs(seen) === undefined,
  );
}

/** The first of the timeouts that lead up to it, of its culprits or of nobody in particular. */
function timeouts({ input }: ClusterModel, { startMs, culprits }: Hypothesis): Sign[] {
  const before = { fromMs: startMs - DETECTION_MS - SAME_TROUBLE_MS, toMs: startMs };
  const waits = observationsOf(input, WAITS, before).filter(
    ({ untimed, observer, subjects }) =>
      !untimed && (subjects.length === 0 || [observer, ...subjects].some((node) => culprits.includes(node))),
  );
  const run = episodesOf(waits, SAME_TROUBLE_MS).at(-1) ?? [];
  const [first] = run;
  if (first === undefined || startMs - (run.at(-1)?.timeMs ?? 0) > SAME_TROUBLE_MS) return [];
  const waitedMs = toldMs(first) ?? 0;
  const sign = { timeMs: first.timeMs, what: 'first waited in vain', proof: proofOf(first, 4) };
  return [sign, { ...sign, timeMs: first.timeMs - waitedMs, what: 'began to wait in vain' }];
}

/** Busy nodes that fell silent, still were when it was noticed, and went on later. */
function stalls(model: ClusterModel, { startMs }: Hypothesis): Sign[] {
  return stallsOf(model)
    .filter(({ endMs, after }) => endMs >= startMs && after !== undefined)
    .map((silence) => ({
      timeMs: silence.dueMs,
      what: 'fell silent',
      proof: { ...silence.before, node: silence.node, weight: 4, note: 'last before its silence' },
    }));
}
