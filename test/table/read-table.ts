import { FieldAccess } from '../../src/table/query/field-access.ts';
import { withTable } from '../../src/telemetry/with-table.ts';
import { temporaryFolder } from '../input/files/temporary-folder.ts';

/** The table of some files, and access to its records. */
export function readTable(files, context = {}) {
  const run = { baseFolder: temporaryFolder(files), ...context };
  return withTable({ from: { paths: Object.keys(files) } }, run, async (loaded) => ({
    ...loaded,
    loaded,
    access: new FieldAccess(loaded, run),
    rows: Array.from({ length: loaded.table.rows }, (_, row) => row),
  }));
}
