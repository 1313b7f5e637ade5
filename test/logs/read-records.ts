import { inferDateOrders } from '../../src/logs/times/date-orders.ts';
import { RecordReader } from '../../src/table/record-reader.ts';
import { TableScan } from '../../src/table/scan/table-scan.ts';

/** Scans one file into a table, gives its records in order, and returns the report on it. */
export async function readRecords(file, onEvent, { timezone = undefined } = {}) {
  const files = file.dates ? [file] : await inferDateOrders([file], undefined, {});
  const scan = new TableScan(files, { timezone, statesAsLines: false });
  await scan.run({});
  const reader = new RecordReader(scan.table);
  for (let row = 0; row < scan.table.rows; row++) onEvent(reader.event(row));
  return scan.table.files[0].report;
}
