import { AnomalyList } from '../anomaly-list.ts';
import type { Budget } from '../budget.ts';
import type { Check } from '../check.ts';
import { functionOf } from '../objects/models/function-names.ts';
import type { Operation } from '../operation.ts';
import { sameAs } from '../same-as.ts';
import { isList, textOf, type Value } from '../value.ts';
import { conclude } from './conclude.ts';

interface Element {
  value: Value;
  add: Operation;
  /** The last-invoked read that contains it, and the last-invoked read that should have but does not. */
  present?: Operation;
  absent?: Operation;
  /** When it was first known to exist: the completion of its add, or of a read that contains it. */
  knownAt: number;
}

/**
 * Checks a grow-only set. If it is linearizable, a read contains everything added before its invocation and
 * nothing added after its completion, and of any two reads one is a subset of the other.
 * @param allowStale an element may be missing temporarily if it appears eventually
 */
export async function checkSet(
  operations: readonly Operation[],
  lateIsFine: boolean,
  budget: Budget,
): Promise<Check> {
  const anomalies = new AnomalyList();
  const elements = new Map<string | number, Element>();
  const reads: { operation: Operation; list: readonly Value[]; names: Set<string | number> }[] = [];
  for (const operation of operations) {
    const { input, output, outcome, endedAt } = operation;
    if (functionOf(operation, ['add', 'read'], 'set') === 'add') {
      const knownAt = outcome === 'ok' ? endedAt : Infinity;
      const known = elements.get(sameAs(input));
      if (known === undefined || known.add.outcome === 'fail')
        elements.set(sameAs(input), { value: input, add: operation, knownAt });
      else known.knownAt = Math.min(known.knownAt, knownAt);
    } else if (outcome === 'ok') {
      const list = isList(output) ? output : [];
      reads.push({ operation, list, names: new Set(list.map(sameAs)) });
    }
  }
  reads.sort((a, b) => a.operation.endedAt - b.operation.endedAt);
  for (const { operation, list, names } of reads) {
    if (budget.isDue) await budget.pause();
    const who = `process ${operation.process} (line ${operation.endLine ?? operation.line})`;
    if (names.size < list.length && lateIsFine)
      anomalies.add('duplicate-elements', [operation], () => `${who} read a set with a duplicate element`);
    for (const value of list) {
      const element = elements.get(sameAs(value));
      if (element === undefined)
        anomalies.add(
          'unwritten-read',
          [operation],
          () => `${who} read ${textOf(value)}, which was never added`,
        );
      else if (element.add.calledAt > operation.endedAt)
        anomalies.add(
          'future-read',
          [operation, element.add],
          () => `${who} read ${textOf(value)} before it was added`,
        );
      else if (element.knownAt > operation.endedAt) element.knownAt = operation.endedAt;
    }
  }
  for (const { operation, names } of reads) {
    if (budget.isDue) await budget.pause();
    let latest: Element | undefined;
    let passed: Element | undefined;
    for (const [name, element] of elements) {
      if (names.has(name)) {
        if (element.add.calledAt > (latest?.add.calledAt ?? -1)) latest = element;
      } else if (element.add.endedAt < (passed?.add.endedAt ?? Infinity)) passed = element;
      const last = names.has(name) ? element.present : element.absent;
      if (!names.has(name) && element.knownAt >= operation.calledAt) continue;
      if (last === undefined || last.calledAt < operation.calledAt)
        element[names.has(name) ? 'present' : 'absent'] = operation;
    }
    if (!lateIsFine && latest && passed) tellReversed(operation, passed, latest, anomalies);
  }
  for (const element of elements.values()) tellMissing(element, lateIsFine, anomalies);
  if (!lateIsFine && anomalies.types.length === 0) findDisagreement(reads, anomalies);
  const check = conclude(anomalies, reads.length);
  const isSeen = lateIsFine
    ? [...elements.values()].some(({ present }) => present !== undefined)
    : reads.length > 0;
  if (isSeen || check.verdict === 'invalid') return check;
  return { ...check, verdict: 'unknown', progress: 'no element was ever read' };
}

function tellMissing(
  { value, add, present, absent }: Element,
  lateIsFine: boolean,
  anomalies: AnomalyList,
): void {
  if (absent === undefined) return;
  const who = `process ${absent.process} (line ${absent.endLine ?? absent.line})`;
  const what = `${who} did not find ${textOf(value)}, although it was added on line ${add.line}`;
  if (present === undefined || present.calledAt < absent.calledAt)
    anomalies.add('lost-update', [add, absent], () => `${what}, and no later read contains it`);
  else if (!lateIsFine) anomalies.add('stale-read', [add, absent], () => `${what}; a later read contains it`);
}

/** Reports a read that contains an element but lacks one whose add completed before that element's add began. */
function tellReversed(read: Operation, missing: Element, present: Element, anomalies: AnomalyList): void {
  if (missing.add.endedAt >= present.add.calledAt || missing.add.endedAt < read.calledAt) return;
  anomalies.add(
    'causal-order-violation',
    [missing.add, present.add, read],
    () =>
      `process ${read.process} (line ${read.endLine ?? read.line}) found ${textOf(present.value)} but not ${textOf(missing.value)}, which was added earlier`,
  );
}

/** Finds two reads of which neither is a subset of the other. No order of the adds explains both. */
function findDisagreement(
  reads: readonly { operation: Operation; names: ReadonlySet<string | number> }[],
  anomalies: AnomalyList,
): void {
  const bySize = [...reads].sort((a, b) => a.names.size - b.names.size);
  for (const [i, larger] of bySize.entries()) {
    const smaller = bySize[i - 1];
    if (smaller === undefined) continue;
    for (const name of smaller.names) {
      if (larger.names.has(name)) continue;
      const both = [smaller.operation, larger.operation].sort((a, b) => a.calledAt - b.calledAt);
      const lines = both.map(({ endLine, line }) => endLine ?? line);
      anomalies.add(
        'long-fork',
        both,
        () => `the reads on lines ${lines.join(' and ')} each contain an element that the other lacks`,
      );
      break;
    }
  }
}
