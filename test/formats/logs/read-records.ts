import { inferDateOrders } from '#formats/logs/times/date-orders';
import { RecordReader } from '#telemetry/table/record-reader';
import { TableScan } from '#telemetry/table/scan/table-scan';

/** Scans one file into a table, gives its records in order, and returns the report on it. */
export async function readRecords(file, onEvent, { timezone = undefined } = {}) {
  const files = file.dates ? [file] : await inferDateOrders([file], undefined, {});
  const scan = new TableScan(files, { timezone, statesAsLines: false });
  await scan.run({});
  const reader = new RecordReader(scan.table);
  for (let row = 0; row < scan.table.rows; row++) onEvent(reader.event(row));
  return scan.table.files[0].report;
}
