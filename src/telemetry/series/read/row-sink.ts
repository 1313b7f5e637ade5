import type { Labels } from './labels.ts';

/** One of the tables in a tool's output or in JSON. */
export interface RowShape {
  /** Equal for the rows of one table. */
  readonly key: string;
  readonly names: readonly string[];
  /** Tables of one family are the same list, in which some rows lack some columns. */
  readonly family?: string;
  /** Labels of all rows. Ids show them only where they tell series apart. */
  readonly context?: Labels;
  /** Whether the date is stated once, so that a time of day that falls back is on the next day. */
  readonly hasStartDate?: boolean;
  /** Whether it has no header, so that the names are made up. */
  readonly isHeadless?: boolean;
}

/** Receives what a reader finds. Rows of different tables may alternate. */
export interface RowSink {
  /** @param time as written; empty if the reader found none, though a cell may hold it */
  row(table: RowShape, time: string, cells: readonly string[], line: number): void;
  /** Reports a line or record that gave no row. */
  skip(text: string, line: number): void;
  /** Reports that the file, or what was read of it, is incomplete. */
  lack(problem: string): void;
}

export function shapeOf(names: readonly string[], traits: Omit<RowShape, 'key' | 'names'> = {}): RowShape {
  return { key: `${names.join('\n')}\n${[...(traits.context ?? [])].join('\n')}`, names, ...traits };
}
