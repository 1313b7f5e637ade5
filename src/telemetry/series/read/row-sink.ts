/**
 * The interface between the code that finds rows (printed/ for the output of tools, shapes/ for JSON) and the code
 * that receives them: tables/table-set.ts, which turns rows into series, and preview.ts.
 */

import type { Labels } from './labels.ts';

/** One of the tables in a tool's output or in JSON. */
export interface RowShape {
  /** Equal for the rows of one table. */
  readonly key: string;
  readonly names: readonly string[];
  /**
   * For JSON: the path of the list that holds the rows. Rows of one list that have different columns form tables of
   * one family.
   */
  readonly family?: string;
  /** Labels of all rows. Ids show them only where they tell series apart. */
  readonly context?: Labels;
  /** Whether the date is stated once, so that a time of day that falls back is on the next day. */
  readonly hasStartDate?: boolean;
  /** Whether the table has no header, so that the names are made up. */
  readonly isHeadless?: boolean;
}

/** Receives what a reader finds. Rows of different tables may alternate. */
export interface RowSink {
  /** @param time the row's time as written. Empty if the reader found no time, though a cell may still hold it. */
  row(table: RowShape, time: string, cells: readonly string[], line: number): void;
  /** Reports a line or record that gave no row. */
  skip(text: string, line: number): void;
  /** Reports that the file, or what was read of it, is incomplete. */
  lack(problem: string): void;
}

export function shapeOf(names: readonly string[], options: Omit<RowShape, 'key' | 'names'> = {}): RowShape {
  return { key: `${names.join('\n')}\n${[...(options.context ?? [])].join('\n')}`, names, ...options };
}
