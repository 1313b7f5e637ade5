/**
 * Loads the input of `query_sql` into an SQLite database in a temporary file. The file is unlinked at once, so nothing
 * stays on disk after it is closed.
 */

import { closeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { distinct } from '#common/collections';
import { errorReason } from '#common/errors';
import { MIB } from '#common/quantity';
import type { RunContext } from '#common/run-context';
import { openUnlinkedFile } from '#common/safety/unlinked-file';
import { UserError } from '#common/user-error';
import { Database } from '../engine/database.ts';
import { Engine } from '../engine/engine.ts';
import { StorageError } from '../engine/open-files.ts';
import type { TableName } from '../tables.ts';
import { fillTables, type LoadInputs, type TableReport } from './fill-tables.ts';
import { type LoadLimits, type LoadScope, TableWriter } from './table-writer.ts';

const PARTIAL = 'Partial: some input was not read (see "warnings").';

/**
 * The memory limit of the SQLite that writes. A load holds little more than one row, so this is room for the longest
 * row.
 */
const MAX_WRITER_BYTES = 2048 * MIB;

/** All loads of a thread share one instance of SQLite. */
let engine: Promise<Engine> | undefined;

/** An unlinked temporary file with the tables. */
export interface LoadedDatabase {
  fd: number;
  root: string;
  counts: Record<TableName, number>;
  reports: Record<TableName, TableReport>;
  notices: readonly string[];
}

export type Overview = ReturnType<typeof overviewOf>;

/** What an answer says about the input. It covers only the given tables, whichever others are loaded. */
export function overviewOf({ root, counts, reports, notices }: LoadedDatabase, tables: readonly TableName[]) {
  const tableReports = tables.map((table) => reports[table]);
  const missing = tableReports
    .map((report) => report.missingNodes)
    .reduce((a, b) => a.filter((name) => b.includes(name)));
  const aboutNodes = missing.length > 0 ? [`"nodes": no row is from ${missing.join(', ')}.`] : [];
  return {
    root,
    counts: Object.fromEntries(tables.map((table) => [table, counts[table]])),
    notices: distinct(notices, tableReports.some(({ isPartial }) => isPartial) ? [PARTIAL] : []),
    warnings: distinct(aboutNodes, ...tableReports.map(({ warnings }) => warnings)),
  };
}

/**
 * Loads inputs into a new file. The caller closes it.
 * @throws UserError if the input is too large, or the file cannot be written
 */
export async function loadDatabase(
  inputs: LoadInputs,
  scope: LoadScope,
  limits: LoadLimits,
  context: RunContext,
): Promise<LoadedDatabase> {
  engine ??= Engine.start(MAX_WRITER_BYTES);
  const started = await engine;
  let fd: number | undefined;
  try {
    fd = openUnlinkedFile();
    using database = new Database(started, fd, 'write');
    const writer = new TableWriter(database, scope, limits);
    const reports = await fillTables(writer, inputs, context);
    const { loaded, notices } = inputs;
    return { fd, root: loaded.inputs.root, counts: writer.counts, reports, notices };
  } catch (error) {
    if (fd !== undefined) closeSync(fd);
    if (fd !== undefined && !(error instanceof StorageError)) throw error;
    throw new UserError(
      `The temporary folder ${tmpdir()} cannot store the tables (${errorReason(error instanceof StorageError ? error.cause : error)}). Free some space or set TMPDIR to another folder.`,
    );
  }
}
