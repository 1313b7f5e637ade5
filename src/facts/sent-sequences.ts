import { median } from '../statistics/quantile.ts';
import type { OutOfOrderFact, SequenceHoleFact } from './fact.ts';
import type { FactCollector } from './fact-collector.ts';
import { lateArrivalsOf } from './late-arrivals.ts';
import { sequenceHolesOf } from './repeats.ts';
import type { Sequence } from './sequence.ts';

/** Missing values looked up at the other streams. */
const MAX_LOOKUPS = 4096;
const MIN_SHARE = 0.8;
/** Clocks differ a little, and a sender may log a message just after it has left. */
const EARLY_MS = 200;

/**
 * Holes in a stream's sequence whose values another stream logged under the same name, in other words: sent, and never
 * received. Who logs them in the same words is a replica: it applies the same changes, and may get several at once.
 */
export function sentHoles(collectors: readonly FactCollector[]): SequenceHoleFact[] {
  const facts: SequenceHoleFact[] = [];
  for (const receiver of collectors) {
    for (const [field, sequence] of receiver.sequences) {
      const { templateId, label } = holderOf(receiver, field);
      for (const fact of sequenceHolesOf(receiver.stream, templateId, label, sequence)) {
        const missing: number[] = [];
        for (const hole of sequence.holes().holes) {
          for (let value = hole.from; value <= hole.to && missing.length < MAX_LOOKUPS; value++)
            missing.push(value);
        }
        for (const sender of collectors) {
          const sent = sender.sequences.get(field);
          if (sender === receiver || sent === undefined) continue;
          if (holderOf(sender, field).templateId === templateId || isAhead(sequence, sent)) continue;
          const found = missing.filter((value) => sent.has(value)).length;
          if (found >= MIN_SHARE * missing.length) {
            facts.push({ ...fact, sentBy: sender.stream });
            break;
          }
        }
      }
    }
  }
  return facts;
}

/** Whether values usually come to one before the other has them: then they are not sent by the other, but count something else. */
function isAhead(receiver: Sequence, sender: Sequence): boolean {
  const lags = receiver.lagsBehind(sender);
  return lags.length > 0 && median(lags) < -EARLY_MS;
}

/** The kind of record that holds most of a sequence, and what it calls it. */
function holderOf(collector: FactCollector, field: string): { templateId: number; label: string } {
  let best = { templateId: -1, label: field };
  let bestCount = 0;
  for (const [templateId, kind] of collector.kinds) {
    if (kind.count <= bestCount) continue;
    const column = kind.columns?.columns.find(
      ({ name, sequence }) => name === field && sequence !== undefined,
    );
    if (column === undefined) continue;
    best = { templateId, label: column.label };
    bestCount = kind.count;
  }
  return best;
}

/** Values that came late to one stream though another logged them in their order: they changed places on their way. */
export function sentInOrder(collectors: readonly FactCollector[]): OutOfOrderFact[] {
  return collectors.flatMap((receiver) =>
    [...receiver.sequences].flatMap(([field, sequence]) => {
      const { templateId, label } = holderOf(receiver, field);
      return lateArrivalsOf(receiver.stream, templateId, label, sequence).flatMap((fact) => {
        const sender = collectors.find((other) => {
          const sent = other === receiver ? undefined : other.sequences.get(field);
          if (sent === undefined || sent.overflown || holderOf(other, field).templateId === templateId)
            return false;
          const late = sequence.late.filter(({ timeMs }) => timeMs >= fact.startMs && timeMs <= fact.endMs);
          const known = late.filter(({ value }) => sent.has(value)).length;
          const alsoLate = sent.late.filter(({ value }) => late.some((own) => own.value === value)).length;
          return known >= MIN_SHARE * late.length && alsoLate < late.length / 4;
        });
        return sender === undefined ? [] : [{ ...fact, sentBy: sender.stream }];
      });
    }),
  );
}
