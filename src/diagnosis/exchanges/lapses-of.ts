import type { Lapse } from '../../facts/lapses-in.ts';
import { BORDER_MS } from '../absences/silent-nodes.ts';
import type { Case, Exchange } from '../case.ts';
import type { Hypothesis, Proof } from '../hypothesis.ts';

/** A lapse in what `observer` routinely writes of `subject`. */
export type ExchangeLapse = Lapse & Pick<Exchange, 'observer' | 'subject' | 'templateId'>;

/** The lapses of some exchanges. */
export function lapsesAmong(exchanges: readonly Exchange[]): ExchangeLapse[] {
  return exchanges.flatMap(({ observer, subject, templateId, lapses }) =>
    lapses.map((lapse) => ({ ...lapse, observer, subject, templateId })),
  );
}

/** Complaints go on so long after the work has been taken up again. */
const STRAGGLING_MS = 15_000;

/** The lapses between the culprits of a fault and others that span it, as far as it is told. */
export function lapsesOf({ exchanges }: Case, fault: Hypothesis): ExchangeLapse[] {
  const { culprits, startMs, partial } = fault;
  const ends = partial && culprits.length === 2 ? 2 : 1;
  const untilMs = Math.max(startMs + BORDER_MS, lastToldMs(fault) - STRAGGLING_MS);
  return lapsesAmong(exchanges?.() ?? [])
    .filter(
      ({ observer, subject }) =>
        culprits.filter((node) => node === observer || node === subject).length === ends,
    )
    .filter(({ last, next }) => last.timeMs <= startMs + BORDER_MS && next.timeMs >= untilMs);
}

/** When a fault was last told of. */
export function lastToldMs({ endMs, startMs, proofs }: Hypothesis): number {
  return endMs ?? Math.max(startMs, ...proofs.map(({ timeMs = 0 }) => timeMs));
}

/** One of the two records about a lapse. */
export function proofOfLapse(lapse: ExchangeLapse, which: 'last' | 'next', weight: number): Proof {
  const { observer, subject } = lapse;
  const note = `routine activity with ${subject.name} ${which === 'last' ? 'stops' : 'resumes'}`;
  return { ...lapse[which], node: observer, weight, note };
}
