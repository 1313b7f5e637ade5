/**
 * The messages between `query_sql` and the worker thread that runs its query. An *attribute* is a key in a table's JSON
 * column `attrs`.
 */

import type { TableName } from '../tables.ts';
import type { Measures } from '../values.ts';

/** What a query's thread is asked. Without `sql` it describes the tables. */
export interface Job {
  /** The open file with the tables. */
  fd: number;
  sql: string | undefined;
  measures: Partial<Record<TableName, Measures>>;
}

export type ResultCell = string | number | null;

/** The first rows of a result: more than any answer can hold. */
export interface ResultRows {
  kind: 'rows';
  columns: string[];
  rows: ResultCell[][];
  total: number;
  /** Whether the result has more rows than `total`. */
  hasMore: boolean;
  /** The keys that `attr` looked for and never found. */
  missingKeys: string[];
  /** What may differ from what the query meant. */
  hints: string[];
  /** If nothing matched: the columns and attributes that the conditions name. */
  compared: ColumnSummary[];
}

/** The values of a column or an attribute. */
export interface ColumnSummary {
  table: TableName;
  name: string;
  isAttribute: boolean;
  /** The number of rows that have a value. */
  count: number;
  /** A number, or a lower bound such as `1000+`. */
  distinct: number | string;
  /** The range, or the most common values with their counts. */
  values: string[];
}

export type Result = ResultRows | { kind: 'description'; summaries: ColumnSummary[] };

export type Reply = Result | { kind: 'error'; message: string } | { kind: 'out-of-memory' };
