import { median } from '../../../common/statistics/quantile.ts';
import type { OutOfOrderFact, SequenceHoleFact } from '../fact.ts';
import type { FactCollector } from '../fact-collector.ts';
import type { Column } from '../fields/column.ts';
import type { IdSet } from '../fields/id-set.ts';
import type { Sequence } from '../fields/sequence.ts';
import { findLateArrivals, findSequenceHoles } from '../fields/sequence-facts.ts';

/** The number of missing values that are looked up in other streams. */
const MAX_LOOKUPS = 4096;
const MIN_SHARE = 0.8;
/** Clocks differ slightly, and a sender may log a message just after sending it. */
const EARLY_MS = 200;

/**
 * Finds sequence holes whose values another stream logged under the same field name in a different template: they
 * were sent and never received. A stream with the same template is a replica, which may apply several changes at
 * once.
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

/** Whether the receiver usually logs values before the sender does. If so, the two sequences count different things. */
function isAhead(receiver: Sequence, sender: Sequence): boolean {
  const lags = receiver.lagsBehind(sender);
  return lags.length > 0 && median(lags) < -EARLY_MS;
}

/** The most frequent template that logs a sequence, and its label for the field. */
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

/**
 * Finds values that one stream received out of order although another logged them in order, so they were reordered
 * in transit.
 */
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
 * Whether a hole is explained by instances that share a counter, such as ids from their database: another stream
 * logs the same template and has none of this stream's values. Its share may be too scattered to be recognized as a
 * sequence.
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
  /** Whether the same records have another id that never repeats. */
  hasUniqueSibling: boolean;
}

/** The minimum number of ids to judge how a column uses them. */
const MIN_IDS = 10;
const NEARLY_ALL = 0.8;
const MAX_COLUMNS = 64;
const PROBES = 48;

/**
 * Stops treating a field as an id if clients number it independently. That is assumed if another stream logs nearly
 * every value several times and the records also have a unique id. Repeats of such a value do not show duplicate
 * work.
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

/** Whether nearly all ids of `set` are in `other`, estimated from a sample. */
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
