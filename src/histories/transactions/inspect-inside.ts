import type { AnomalyList } from '../anomaly-list.ts';
import { sameAs } from '../same-as.ts';
import { isList, textOf, type Value } from '../value.ts';
import type { Transaction } from './transaction.ts';

/**
 * Checks internal consistency for lists: a transaction must observe its earlier appends and none of its later
 * ones.
 */
export function inspectLists({ operation, parts }: Transaction, anomalies: AnomalyList): void {
  /** The expected suffix of each list, or the entire list once it has been read. */
  const expected = new Map<string, { end: readonly Value[]; isWhole: boolean }>();
  for (const [i, { f, key, value }] of parts.entries()) {
    const known = expected.get(key);
    if (f === 'write') {
      expected.set(key, { end: [...(known?.end ?? []), value], isWhole: known?.isWhole === true });
      const holds = (list: Value): boolean =>
        isList(list) && list.some((element) => sameAs(element) === sameAs(value));
      if (parts.slice(0, i).some((part) => part.f === 'read' && part.key === key && holds(part.value)))
        anomalies.add(
          'future-read',
          [operation],
          () => `${nameOf(operation)} read ${textOf(value)} in ${key} before it appended it`,
        );
      continue;
    }
    const list = isList(value) ? value : [];
    if (known !== undefined) {
      const end = known.isWhole ? list : list.slice(-known.end.length);
      if (textOf(end) !== textOf(known.end)) tellInternal(operation, key, list, known.end, anomalies);
    }
    expected.set(key, { end: list, isWhole: true });
  }
}

/** Checks internal consistency for registers: a read must return what the transaction last read or wrote. */
export function inspectRegisters({ operation, parts }: Transaction, anomalies: AnomalyList): void {
  const expected = new Map<string, Value>();
  for (const { f, key, value } of parts) {
    const known = expected.get(key);
    if (f === 'read' && known !== undefined && sameAs(known) !== sameAs(value))
      tellInternal(operation, key, value, known, anomalies);
    expected.set(key, value);
  }
}

function tellInternal(
  operation: Transaction['operation'],
  key: string,
  got: Value,
  known: Value,
  anomalies: AnomalyList,
): void {
  anomalies.add(
    'internal',
    [operation],
    () =>
      `${nameOf(operation)} read ${key} as ${textOf(got)}, although it had already read or written ${textOf(known)} there`,
  );
}

export function nameOf({ line }: Transaction['operation']): string {
  return `the transaction on line ${line}`;
}
