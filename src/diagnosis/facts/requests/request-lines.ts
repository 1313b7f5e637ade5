/** All requests that the rows of the table log, by operation. */

import { type Rows, splitRows, timedRows } from '../../../common/time-order.ts';
import { OperationTable } from '../../../requests/operations.ts';
import type { Operation } from '../../../requests/request.ts';
import { type RequestKind, readRequestColumn } from '../../../table/requests/request-column.ts';
import type { Run } from '../../run/run.ts';
import { withoutTwins } from './logged-twice.ts';

export interface RequestLines {
  /** The name of an operation is its route, and empty if that is unknown. Each request has one row. */
  readonly byOperation: ReadonlyMap<Operation, Rows>;
  readonly isComplete: boolean;
  kindOf(row: number): RequestKind;
  /** NaN if it is unknown. */
  durationOf(row: number): number;
}

/** Rows without a time are left out. */
export async function readRequestLines({ table, access, rows }: Run): Promise<RequestLines> {
  const column = await readRequestColumn(access);
  const kindOf = (row: number): RequestKind => {
    const kind = column.kindOf(row);
    if (kind === undefined) throw new RangeError('the row logs no request');
    return kind;
  };
  const operations = new OperationTable();
  const indexOf = new Map<Operation, number>();
  const indexes = column.kinds.map(({ writer, called, route }) => {
    const operation = operations.intern(called === undefined ? writer : `${writer} to ${called}`, route);
    if (!indexOf.has(operation)) indexOf.set(operation, indexOf.size);
    return indexOf.get(operation) ?? -1;
  });
  const lists =
    indexOf.size > 0
      ? splitRows(timedRows(table, rows), column.kindIds, Int32Array.from([-1, ...indexes]), indexOf.size)
      : [];
  const byOperation = new Map<Operation, Rows>();
  for (const [operation, index] of indexOf)
    if (lists[index]?.length) byOperation.set(operation, withoutTwins(table, lists[index], kindOf));
  return { ...column, byOperation, kindOf };
}
