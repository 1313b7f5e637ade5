/** Creates the SQL tables of `query_sql` and inserts their rows, within limits on the rows and the text. */

import { grouped } from '#common/format-numbers';
import { formatTime } from '#common/iso';
import { UserError } from '#common/user-error';
import type { TimeRange } from '#formats/logs/times/parse-time';
import type { Database, SqlValue } from '../engine/database.ts';
import { TABLE_NAMES, TABLES, type TableName } from '../tables.ts';
import type { LoadPart } from './parts.ts';

/** Which rows and columns are loaded. */
export interface LoadScope extends TimeRange {
  nodes: readonly string[] | undefined;
  parts: readonly LoadPart[];
}

export interface LoadLimits {
  /** Of all tables together. */
  maxRows: number;
  maxChars: number;
}

export const NARROW =
  'Load a part with "since", "until" or "nodes", or pass fewer files. Nothing is sampled.';

/** The types of the columns that are not plain text. `template` holds an id until the view replaces it. */
const TYPES: Readonly<Record<string, string>> = {
  ms: 'NUMERIC',
  duration_ms: 'REAL',
  value: 'REAL',
  error: 'INTEGER',
  line: 'INTEGER',
  level: 'TEXT COLLATE NOCASE',
  kind: 'TEXT COLLATE NOCASE',
  template: 'INTEGER',
};

/** Creates the tables and fills them in one transaction. */
export class TableWriter {
  readonly counts: Record<TableName, number> = { logs: 0, spans: 0, metrics: 0 };
  readonly scope: LoadScope;
  /** The names in `scope.nodes` that some row of a table had, in lower case. */
  readonly foundNodes = { logs: new Set(), spans: new Set(), metrics: new Set() };
  readonly #database: Database;
  readonly #limits: LoadLimits;
  readonly #inserts = new Map<TableName, (row: SqlValue[]) => void>();
  /** The names in `scope.nodes`, in lower case. */
  readonly #wanted: ReadonlySet<string | undefined> | undefined;
  #chars = 0;
  #failure: unknown;

  constructor(database: Database, scope: LoadScope, limits: LoadLimits) {
    this.#database = database;
    this.scope = scope;
    this.#limits = limits;
    this.#wanted = scope.nodes && new Set(scope.nodes.map((name) => name.toLowerCase()));
    database.exec('PRAGMA page_size = 32768; PRAGMA cache_size = 64; PRAGMA journal_mode = OFF; BEGIN');
    for (const table of TABLE_NAMES) {
      const name = table === 'logs' ? 'log_records' : table;
      database.exec(
        `CREATE TABLE ${name} (${TABLES[table].map((column) => `${column} ${TYPES[column] ?? 'TEXT'}`)})`,
      );
      this.#inserts.set(
        table,
        database.command(`INSERT INTO ${name} VALUES (${TABLES[table].map(() => '?')})`),
      );
    }
  }

  /** Whether a time is in the scope. A missing time is in the scope only if no range was given. */
  hasTime(timeMs: number = Number.NaN): boolean {
    const { sinceMs, untilMs } = this.scope;
    return (sinceMs === undefined || timeMs >= sinceMs) && (untilMs === undefined || timeMs <= untilMs);
  }

  /** Whether one of the names of a row's writer is in the scope. */
  hasNode(table: TableName, ...names: (string | undefined)[]): boolean {
    if (this.#wanted === undefined) return true;
    const wanted = names.filter((name) => this.#wanted?.has(name?.toLowerCase()));
    for (const name of wanted) this.foundNodes[table].add(name?.toLowerCase());
    return wanted.length > 0;
  }

  /**
   * Adds a row of masked values. Undefined, NaN and empty text become NULL.
   * @param values those of the columns after `time` and `ms`
   * @throws UserError beyond the limits
   */
  add(table: TableName, timeMs: number | undefined, values: (SqlValue | undefined)[], isDated = true): void {
    const row: SqlValue[] = [(isDated && formatTime(timeMs)) || null, timeMs ?? null];
    for (const value of values) {
      if (typeof value === 'string') this.#chars += value.length;
      row.push(value === '' ? null : (value ?? null));
    }
    this.counts[table]++;
    this.checkRoom();
    try {
      this.#inserts.get(table)?.(row);
    } catch (error) {
      this.#failure = error;
      throw error;
    }
  }

  /** Throws once a limit is exceeded or a write has failed, even if a reader has turned that error into a warning. */
  checkRoom(waitingRows = 0): void {
    const { logs, spans, metrics } = this.counts;
    const { maxRows, maxChars } = this.#limits;
    if (logs + spans + metrics + waitingRows > maxRows || this.#chars > maxChars)
      this.#failure ??= new UserError(
        `The input is too large for SQL: the tables hold up to ${grouped(maxRows)} rows and ${maxChars / 1e6} MB of text. ${NARROW}`,
      );
    if (this.#failure !== undefined) throw this.#failure;
  }

  /** Commits the rows. Many rows share the text of a template, so `logs` is a view that adds it. */
  finish(templates: Iterable<[id: number, text: string]>): void {
    this.checkRoom();
    this.#database.exec('CREATE TABLE log_templates (id INTEGER PRIMARY KEY, text TEXT)');
    const insert = this.#database.command('INSERT INTO log_templates VALUES (?, ?)');
    for (const template of templates) insert(template);
    const columns = TABLES.logs.map((column) =>
      column === 'template' ? '(SELECT text FROM log_templates WHERE id = template) AS template' : column,
    );
    this.#database.exec(`CREATE VIEW logs AS SELECT ${columns} FROM log_records; COMMIT`);
  }
}
