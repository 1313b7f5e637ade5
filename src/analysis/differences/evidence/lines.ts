/**
 * Sorts the log records of one or two sides (the bad and the good input) into kinds, so that the same type of
 * line can be counted on both. A kind is one type of line from one service, its owner.
 */

import { distinct, memoize } from '#common/collections';
import { once } from '#common/once';
import { quoteLine } from '#common/safety/quote-line';
import { isProblem } from '#formats/logs/event';
import { isWire } from '#formats/logs/parsers/wire';
import { baseName } from '#telemetry/system/names';
import { commonKindsOf } from '#telemetry/table/kinds';
import { type ItemKind, nameOfOwner } from './evidence.ts';
import { lineFields } from './line-fields.ts';
import { itemOf, type LineStore, rowOf } from './line-store.ts';
import { findRunningSlots } from './running-numbers.ts';

/**
 * The request lines of a route are one kind, whatever their status. Other lines keep the kinds that the table
 * gave them.
 */
export function lineKinds(store: LineStore): ItemKind[] {
  const { sides } = store;
  const tableKinds = commonKindsOf(sides.map(({ access }) => access.loaded));
  const services = sides.map(({ nodes }) => new Set(nodes.map(baseName)));
  // A name that one side lacks, such as that of `before.log`, must not keep equal lines apart.
  const owners = sides.map(({ nodes }) =>
    nodes.map(baseName).map((name) => (services.every((names) => names.has(name)) ? name : '')),
  );
  const listsOf = memoize((_owner: string) => new Map<unknown, number[]>());
  for (const [i, { table, rows, requests }] of sides.entries()) {
    const lists = owners[i]?.map(listsOf) ?? [];
    for (const row of rows) {
      const key = requests.kindOf(row)?.route ?? tableKinds[i]?.[table.form[row] ?? 0];
      (lists[table.stream[row] ?? 0] ?? listsOf('')).getOrInsert(key, []).push(itemOf(row, i));
    }
  }
  const nameOf = memoize((owner: string) =>
    nameOfOwner(
      owner,
      sides.flatMap(({ nodes }) => nodes),
    ),
  );
  const runningSlots = once(() => findRunningSlots(store));
  return distinct(...owners).flatMap((owner) =>
    Array.from(listsOf(owner), ([key, items]): ItemKind => {
      const [first = 0] = items;
      const { level, exception, format } = store.sideOf(first).table.formOf(rowOf(first));
      const isRequest = typeof key === 'string';
      return {
        store,
        owner,
        ownerName: nameOf(owner),
        name: isRequest ? quoteLine(key) : '',
        isProblem: !isRequest && (isProblem(level) || exception !== undefined),
        noun: isWire({ format })
          ? 'message'
          : level === 'warn'
            ? 'warning'
            : isProblem(level)
              ? 'error'
              : undefined,
        isTable: format === 'table',
        items,
        fields: once(() => lineFields(store, items, isRequest, runningSlots)),
      };
    }),
  );
}
