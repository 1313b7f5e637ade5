import { FieldAccess } from '#analysis/query/field-access';
import { withTable } from '#telemetry/with-table';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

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
