import { median } from '../../statistics/quantile.ts';
import type { OutOfOrderFact, SequenceHoleFact } from '../fact.ts';
import type { FactCollector } from '../fact-collector.ts';
import type { Column } from '../fields/column.ts';
import type { IdSet } from '../fields/id-set.ts';
import type { Sequence } from '../fields/sequence.ts';
import { findLateArrivals, findSequenceHoles } from '../fields/sequence-facts.ts';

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
      const { templateId, label } = mainTemplate(receiver, field);
      for (const fact of findSequenceHoles(receiver.stream, templateId, label, sequence)) {
        const missing: number[] = [];
        for (const hole of sequence.holes().holes) {
          for (let value = hole.from; value <= hole.to && missing.length < MAX_LOOKUPS; value++)
            missing.push(value);
        }
        for (const sender of collectors) {
          const sent = sender.sequences.get(field);
          if (sender === receiver || sent === undefined) continue;
          if (mainTemplate(sender, field).templateId === templateId || isAhead(sequence, sent)) continue;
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
function mainTemplate(collector: FactCollector, field: string): { templateId: number; label: string } {
  let best = { templateId: -1, label: field };
  let bestCount = 0;
  for (const [templateId, template] of collector.templates) {
    if (template.count <= bestCount) continue;
    const column = template.columns?.columns.find(
      ({ name, sequence }) => name === field && sequence !== undefined,
    );
    if (column === undefined) continue;
    best = { templateId, label: column.label };
    bestCount = template.count;
  }
  return best;
}

/** Values that came late to one stream though another logged them in their order: they changed places on their way. */
export function sentInOrder(collectors: readonly FactCollector[]): OutOfOrderFact[] {
  return collectors.flatMap((receiver) =>
    [...receiver.sequences].flatMap(([field, sequence]) => {
      const { templateId, label } = mainTemplate(receiver, field);
      return findLateArrivals(receiver.stream, templateId, label, sequence).flatMap((fact) => {
        const sender = collectors.find((other) => {
          const sent = other === receiver ? undefined : other.sequences.get(field);
          if (sent === undefined || sent.isUnusable || mainTemplate(other, field).templateId === templateId)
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

/**
 * Whether another stream writes the records in which one lacks values, and has none of its values: the instances of a
 * service draw on one counter, as for the ids that their database gives out. The share of the other may be too scattered
 * to be a sequence.
 */
export function isSharedCounter(
  collectors: readonly FactCollector[],
  stream: FactCollector,
  { templateId, field }: SequenceHoleFact,
): boolean {
  const own = stream.sequences.get(field);
  return collectors.some((other) => {
    if (other === stream || !other.templates.has(templateId)) return false;
    const theirs = other.sequences.get(field);
    return theirs === undefined || own?.lagsBehind(theirs).length === 0;
  });
}

interface IdColumn {
  stream: FactCollector;
  column: Column;
  set: IdSet;
  /** Whether the same records bear another id, which never comes again. */
  hasUniqueSibling: boolean;
}

/** So many ids tell of how a column uses them. */
const MIN_IDS = 10;
const NEARLY_ALL = 0.8;
const MAX_COLUMNS = 64;
const PROBES = 48;

/**
 * Forgets ids that are none: where another stream names nearly each of them several times, and the records bear an id of
 * their own besides, several clients count for themselves, and one number stands for a thing of each. That two nodes
 * worked on it, or one twice, says nothing.
 */
export function dropPerClientIds(collectors: readonly FactCollector[]): void {
  const all = collectors.flatMap(idColumns).sort((a, b) => b.set.total - a.set.total);
  const shared = all.filter(({ set }) => isMostlyRepeated(set)).slice(0, MAX_COLUMNS);
  if (shared.length === 0) return;
  for (const { stream, column, set, hasUniqueSibling } of all) {
    if (hasUniqueSibling && shared.some((other) => other.stream !== stream && isMostlySubset(set, other.set)))
      column.ids = undefined;
  }
}

function idColumns(stream: FactCollector): IdColumn[] {
  return [...stream.templates.values()].flatMap(({ columns }) => {
    columns?.finishWarmUp();
    const all = (columns?.columns ?? []).flatMap((column) => {
      const set = column.ids;
      return set !== undefined && set.ids.size >= MIN_IDS ? [{ stream, column, set }] : [];
    });
    const unique = all.filter(({ set }) => isUnique(set));
    return all.map((one) => ({
      ...one,
      hasUniqueSibling: unique.some(({ column }) => column !== one.column),
    }));
  });
}

function isUnique({ ids }: IdSet): boolean {
  for (const { count } of ids.values()) if (count > 1) return false;
  return true;
}

function isMostlyRepeated({ ids }: IdSet): boolean {
  let several = 0;
  for (const { count } of ids.values()) if (count > 1) several++;
  return several >= ids.size * NEARLY_ALL;
}

/** Whether nearly all of some ids, judged by a few, are among others. */
function isMostlySubset(set: IdSet, other: IdSet): boolean {
  const mask = set.mask | other.mask;
  const step = Math.max(1, Math.floor(set.ids.size / PROBES));
  let probes = 0;
  let hits = 0;
  let i = 0;
  for (const hash of set.ids.keys()) {
    if (i++ % step !== 0 || (hash & mask) !== 0) continue;
    probes++;
    if (other.ids.has(hash)) hits++;
  }
  return probes >= MIN_IDS && hits >= probes * NEARLY_ALL;
}
