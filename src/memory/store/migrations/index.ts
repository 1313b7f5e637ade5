/**
 * Lists the migrations, and applies those that a database lacks. `open.ts` calls `migrate` whenever it opens a writable
 * file. To change the schema, append a migration.
 */

import type { Database } from '../database.ts';
import { memories } from './0001-memories.ts';
import { recognition } from './0002-recognition.ts';
import { fault } from './0003-fault.ts';
import { searchableErrors } from './0004-searchable-errors.ts';

export interface Migration {
  id: string;
  sql: string;
}

/** All migrations, oldest first. A database's schema version is the number of migrations applied to it. */
export const MIGRATIONS: readonly Migration[] = [memories, recognition, fault, searchableErrors];

/** Marks a file as a memory of this program: `DSDB` in ASCII. */
export const APPLICATION_ID = 0x44534442;

/** The newest schema version that this program supports. */
export const SCHEMA_VERSION = MIGRATIONS.length;

/**
 * Migrates a database in one immediate transaction, so a concurrent process waits and then finds nothing to do.
 * Leaves a newer schema unchanged. Returns the resulting schema version.
 */
export function migrate(db: Database): number {
  if (schemaVersion(db) >= SCHEMA_VERSION) return schemaVersion(db);
  return db.transaction(() => {
    const from = schemaVersion(db);
    for (const { sql } of MIGRATIONS.slice(from)) db.exec(sql);
    if (from === 0) db.pragma(`application_id = ${APPLICATION_ID}`);
    if (from < SCHEMA_VERSION) db.pragma(`user_version = ${SCHEMA_VERSION}`);
    return Math.max(from, SCHEMA_VERSION);
  });
}

export function schemaVersion(db: Database): number {
  return Number(db.pragma('user_version'));
}
