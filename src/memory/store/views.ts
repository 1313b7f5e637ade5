/**
 * Creates the temporary views that hide the shared memories of other repositories. `open.ts` creates them whenever it
 * opens a `Store`, and the queries of this folder read from them.
 */

import type { Database } from './database.ts';
import { schemaVersion } from './migrations/index.ts';
import { IS_VISIBLE } from './shared-files.ts';

/** What a read-only file of schema version 1 lacks, as empty tables and constant columns. */
const FORMAT_1_TABLES = `
  CREATE TEMP TABLE incident_keys (key, seq);
  CREATE TEMP TABLE shared_files (id, root, state, is_loaded);`;
const FORMAT_1_COLUMNS = `'[]' AS expected, NULL AS fingerprint, NULL AS baseline,`;

/**
 * Makes `memories` a view, for this connection, of the private memories and the visible shared ones, so that no query
 * can forget to exclude another repository. Statements that write must name `main.memories`. The view `hidden` lists
 * the other rows.
 */
export function createViews(db: Database): void {
  const isFormat1 = schemaVersion(db) === 1;
  const files = 'SELECT 1 FROM shared_files WHERE id = m.id';
  db.exec(`${isFormat1 ? FORMAT_1_TABLES : ''}
    CREATE TEMP VIEW memories AS
      SELECT m.*, ${isFormat1 ? FORMAT_1_COLUMNS : ''} EXISTS (${files}) AS shared FROM main.memories m
      WHERE coalesce((SELECT max(${IS_VISIBLE}) FROM shared_files WHERE id = m.id), TRUE);
    CREATE TEMP VIEW hidden AS
      SELECT seq FROM main.memories
      WHERE id IN (SELECT id FROM shared_files GROUP BY id HAVING NOT max(${IS_VISIBLE}));`);
}
