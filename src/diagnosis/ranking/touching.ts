import type { Hypothesis } from '../hypothesis.ts';
import type { Ranked } from './rank.ts';

/** The time that a caller asks about, ms since the epoch; either end may be infinite. */
export interface AskedTime {
  fromMs: number;
  toMs: number;
}

/** Whether a hypothesis lasts into a time, and has shown itself before that is over. */
export function touches({ startMs, endMs = Infinity, proofs }: Hypothesis, asked: AskedTime): boolean {
  return (
    endMs >= asked.fromMs &&
    startMs <= asked.toMs &&
    proofs.some(({ timeMs = startMs }) => timeMs <= asked.toMs)
  );
}

/** Those that touch a time, and their causes whenever they were. */
export function touching(ranked: readonly Ranked[], asked: AskedTime): Ranked[] {
  const kept = new Set(ranked.filter(({ hypothesis }) => touches(hypothesis, asked)));
  for (const { causedBy } of kept) if (causedBy) kept.add(causedBy);
  return ranked.filter((one) => kept.has(one));
}
