import type { Table } from '../tables.ts';
import type { Measures } from '../values.ts';

/** What the SQL process is asked. Without `sql` it describes the tables. */
export interface Job {
  path: string;
  sql: string | undefined;
  measures: Partial<Record<Table, Measures>>;
  maxMemoryBytes: number;
}

export type Cell = string | number | null;

/** The first rows of a result: more than any answer can hold. */
export interface Rows {
  kind: 'rows';
  columns: string[];
  rows: Cell[][];
  total: number;
  /** Whether the result has more rows than `total`. */
  hasMore: boolean;
  /** The keys that `attr` looked for and never found. */
  missingKeys: string[];
  /** What may differ from what the query meant. */
  hints: string[];
  /** If nothing matched: the columns and attributes that the conditions name. */
  compared: Profile[];
}

/** The values of a column or an attribute. */
export interface Profile {
  table: Table;
  name: string;
  isAttribute: boolean;
  /** The number of rows that have a value. */
  count: number;
  /** A number, or a lower bound such as `1000+`. */
  distinct: number | string;
  /** The range, or the most common values with their counts. */
  values: string[];
}

export type Result = Rows | { kind: 'description'; profiles: Profile[] };

export type Reply = Result | { kind: 'error'; message: string } | { kind: 'out-of-memory' };
