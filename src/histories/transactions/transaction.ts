import { UserError } from '../../logs/user-error.ts';
import type { Operation } from '../operation.ts';
import { isList, textOf, type Value } from '../value.ts';

/** A micro-operation: one read or write within a transaction. */
interface Part {
  f: 'read' | 'write';
  key: string;
  /** The value written, appended or read. */
  value: Value;
}

export interface Transaction {
  /** Its index among all transactions. */
  id: number;
  operation: Operation;
  /** Only the writes if the outcome is not `ok`, because the results of its reads are unknown. */
  parts: Part[];
}

const READS = ['r', 'read'];

/**
 * Parses transactions from values such as `[[:r :x nil] [:append :y 1]]`.
 * @param writes the function names that count as writes
 * @throws UserError for a value that is not a transaction
 */
export function readTransactions(operations: readonly Operation[], writes: readonly string[]): Transaction[] {
  return operations.map((operation, id) => {
    const { input, output, outcome, line } = operation;
    const value = outcome === 'ok' ? output : input;
    if (!isList(value)) {
      if (value === null && outcome !== 'ok') return { id, operation, parts: [] };
      throw notTransaction(line, value, writes);
    }
    const parts: Part[] = [];
    for (const part of value) {
      const [f, key, result = null] = isList(part) ? part : [];
      const reads = READS.includes(String(f));
      if (key === undefined || !(reads || writes.includes(String(f))))
        throw notTransaction(line, part, writes);
      if (reads && outcome !== 'ok') continue;
      parts.push({ f: reads ? 'read' : 'write', key: textOf(key), value: result });
    }
    return { id, operation, parts };
  });
}

function notTransaction(line: number, value: Value, writes: readonly string[]): UserError {
  return new UserError(
    `Line ${line}: ${textOf(value).slice(0, 100)} is not a valid transaction step; expected a list such as [[:r :x nil] [:${writes[0]} :y 1]].`,
  );
}

/** The value that a transaction first read from each key, unless it had already written that key. */
export function externalReads({ parts }: Transaction): Map<string, Value> {
  const reads = new Map<string, Value>();
  const touched = new Set<string>();
  for (const { f, key, value } of parts) {
    if (f === 'read' && !touched.has(key)) reads.set(key, value);
    touched.add(key);
  }
  return reads;
}

/** The last value that a transaction wrote to each key. */
export function externalWrites({ parts }: Transaction): Map<string, Value> {
  return new Map(parts.flatMap(({ f, key, value }) => (f === 'write' ? [[key, value] as const] : [])));
}
