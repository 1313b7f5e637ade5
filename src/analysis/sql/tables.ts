/**
 * The schema of `query_sql`. In each table, `time` is ISO text, `ms` is the same time in milliseconds, and `attrs` is a
 * JSON object with all further attributes.
 */

/** The tables that queries see, and their columns in order. */
export const TABLES = {
  logs: 'time ms service node level component message template trace_id file line attrs'.split(' '),
  spans:
    'time ms duration_ms service node name kind error status_message trace_id span_id parent_id attrs'.split(
      ' ',
    ),
  metrics: 'time ms name service node value attrs'.split(' '),
} as const;

export type TableName = keyof typeof TABLES;

export const TABLE_NAMES: readonly TableName[] = ['logs', 'spans', 'metrics'];

/** How to call the functions that are added to SQLite's. */
export const FUNCTIONS =
  "attr(attrs, 'k8s.pod.name'), text REGEXP pattern, regexp_extract(text, pattern), percentile(x, 95), bucket(ms, '1m')";

/** A table with its columns: `metrics(time, ms, ...)`. */
export function tableSignature(table: TableName): string {
  return `${table}(${TABLES[table].join(', ')})`;
}
