import { toldMs } from '../absences/told-duration.ts';
import { observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis } from '../hypothesis.ts';
import { firstSigns, type Sign } from '../links/first-signs.ts';
import { clock } from '../wording.ts';

/** Packets that are dropped make no noise: members say so only when a failure detector's time has run out. */
const TOLD_LATE = new Set(['network-partition', 'asymmetric-partition', 'membership-flapping']);
const MOMENT_MS = 100;
const CONVINCING = 0.6;
/** A cluster takes so long to settle when a member is back. */
const AFTERMATH_MS = 15_000;

/**
 * A partition dated from its first sign, where that went on until the members noticed. What happened in the time of one of
 * the `others` root causes may be of that one. Where the first sign is a timer that ran out, its onset is left open before it.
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
      (other) =>
        other.strength >= CONVINCING &&
        other.startMs < startMs &&
        (other.endMs ?? timeMs) + AFTERMATH_MS >= timeMs,
    );
  const sign = firstSigns(model, fault).find((each) => !isOfOther(each));
  if (sign === undefined) return noticedLate(model, fault);
  return {
    ...fault,
    startMs: sign.timeMs,
    onset:
      sign.isLate || sign.earliestMs ? { earliestMs: sign.earliestMs, latestMs: sign.timeMs } : undefined,
    nodes: distinct(fault.nodes, [sign.proof.node]),
    summary: `${fault.summary} It appears to have begun by ${clock(sign.timeMs)}, when ${sign.proof.node.name} ${sign.what}.`,
    proofs: [...fault.proofs, sign.proof],
  };
}

/** A cut without an earlier sign. Only a machine that loses its own link says so at once. */
function noticedLate({ input }: ClusterModel, fault: Hypothesis): Hypothesis {
  const { startMs, nodes, summary } = fault;
  const opening = (signal: string) =>
    observationsOf(input, [signal], { fromMs: startMs, toMs: startMs + MOMENT_MS }).filter(({ observer }) =>
      nodes.includes(observer),
    );
  if (opening('link-down').length > 0) return fault;
  const waitedUntold = opening('connection-timeout').some((seen) => toldMs(seen) === undefined);
  return {
    ...fault,
    onset: { earliestMs: undefined, latestMs: startMs },
    summary: waitedUntold
      ? `${summary} The first sign is a timeout, so it began one timeout period earlier.`
      : summary,
  };
}
