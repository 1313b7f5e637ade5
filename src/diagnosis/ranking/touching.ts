import type { ClusterModel, Hypothesis } from '../hypothesis.ts';
import type { Ranked } from './rank.ts';
import { statedFor } from './stated-meanwhile.ts';

/** The time that a caller asks about, ms since the epoch; either end may be infinite. */
export interface AskedTime {
  fromMs: number;
  toMs: number;
}

/** Whether a hypothesis lasts into a time, and has shown itself before that is over. */
export function touches(model: ClusterModel, hypothesis: Hypothesis, { fromMs, toMs }: AskedTime): boolean {
  const { startMs, endMs, proofs } = hypothesis;
  if (startMs > toMs || proofs.every(({ timeMs = startMs }) => timeMs > toMs)) return false;
  return startMs >= fromMs || (endMs === undefined ? goesOn(model, hypothesis, fromMs) : endMs >= fromMs);
}

/** Whether trouble whose end is not known shows from a time on: lines tell of it, or its node stays away. */
function goesOn(model: ClusterModel, hypothesis: Hypothesis, fromMs: number): boolean {
  const signs = [...hypothesis.proofs, ...statedFor(model, hypothesis).filter(({ tone }) => tone === 'bad')];
  return (
    signs.some(({ timeMs = fromMs }) => timeMs >= fromMs) ||
    [...model.crashes, ...model.pauses].some(
      ({ node, toMs }) => toMs === undefined && hypothesis.culprits.includes(node),
    )
  );
}

/** Those that touch a time, and their causes whenever they were. */
export function touching(model: ClusterModel, ranked: readonly Ranked[], asked: AskedTime): Ranked[] {
  const kept = new Set(ranked.filter(({ hypothesis }) => touches(model, hypothesis, asked)));
  for (const { causedBy } of kept) if (causedBy) kept.add(causedBy);
  return ranked.filter((one) => kept.has(one));
}
