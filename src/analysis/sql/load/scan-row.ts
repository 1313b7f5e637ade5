import type { TableAccess } from '#telemetry/table/table-access';

/**
 * Scans a row's line, and tells whether the scanner now has the row's slots. It may have learned since that one of them is
 * a message, and the row may have been masked because of an earlier line.
 */
export function scanRow(access: TableAccess, row: number, line: string): boolean {
  const { table } = access.loaded;
  const form = table.formOf(row);
  const values = access.valuesIn(line, form);
  return form.slots.every(({ index }, position) => values[index] === table.valueAt(row, position));
}
