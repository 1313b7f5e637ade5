import { randomUUID } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { distinct } from '../../common/collections.ts';
import { errorCode, errorReason } from '../../common/problems.ts';
import type { RunContext } from '../../common/run-context.ts';
import { announceTemporaryFile } from '../../common/safety/output-file.ts';
import { UserError } from '../../common/user-error.ts';
import { storeFault } from '../../memory/store/driver.ts';
import { loadDriver } from '../../memory/store/load-driver.ts';
import { guardFile } from '../run/processes.ts';
import type { TableName } from '../tables.ts';
import { fillTables, type LoadInputs, type TableReport } from './fill-tables.ts';
import { type LoadLimits, type LoadScope, TableWriter } from './table-writer.ts';

const PARTIAL = 'Partial: some input was not read (see "warnings").';

/** A private temporary file with the tables. */
export interface LoadedDatabase {
  path: string;
  root: string;
  counts: Record<TableName, number>;
  reports: Record<TableName, TableReport>;
  notices: readonly string[];
  remove(): void;
}

export type Overview = ReturnType<typeof overviewOf>;

/** What an answer says about the input. It covers only the given tables, whichever others are loaded. */
export function overviewOf({ root, counts, reports, notices }: LoadedDatabase, tables: readonly TableName[]) {
  const own = tables.map((table) => reports[table]);
  const missing = own
    .map((report) => report.missingNodes)
    .reduce((a, b) => a.filter((name) => b.includes(name)));
  const aboutNodes = missing.length > 0 ? [`"nodes": no row is from ${missing.join(', ')}.`] : [];
  return {
    root,
    counts: Object.fromEntries(tables.map((table) => [table, counts[table]])),
    notices: distinct(notices, own.some(({ isPartial }) => isPartial) ? [PARTIAL] : []),
    warnings: distinct(aboutNodes, ...own.map(({ warnings }) => warnings)),
  };
}

/**
 * Loads inputs into a new file. It is removed at the latest when this process or thread ends.
 * @throws UserError if the input is too large, or the file cannot be written
 */
export async function loadDatabase(
  inputs: LoadInputs,
  scope: LoadScope,
  limits: LoadLimits,
  context: RunContext,
): Promise<LoadedDatabase> {
  const driver = await loadDriver();
  const path = join(tmpdir(), `dsdebug-${randomUUID()}.sqlite`);
  const stopGuard = guardFile(path);
  const remove = (): void => {
    process.off('exit', remove);
    try {
      rmSync(path, { force: true });
      announceTemporaryFile(path, false);
      stopGuard();
    } catch {
      // The file is still open on Windows. Its guard removes it later.
    }
  };
  process.once('exit', remove);
  announceTemporaryFile(path, true);
  try {
    writeFileSync(path, '', { flag: 'wx', mode: 0o600 });
    const connection = driver.open(path, { mustExist: true });
    try {
      const writer = new TableWriter(connection, scope, limits);
      const reports = await fillTables(writer, inputs, context);
      const { loaded, notices } = inputs;
      return { path, root: loaded.inputs.root, counts: writer.counts, reports, notices, remove };
    } finally {
      connection.close();
    }
  } catch (error) {
    remove();
    if (storeFault(error) === undefined && errorCode(error) !== 'ENOENT') throw error;
    throw new UserError(
      `The temporary folder ${tmpdir()} cannot store the tables (${errorReason(error)}). Free some space or set TMPDIR to another folder.`,
    );
  }
}
