/**
 * Runs one job of `query_sql` inside its worker thread: a query, or the description of the tables. The reply has the
 * first rows, and hints on why a result may not be what the query meant.
 */

import { errorMessage } from '#common/errors';
import { keepStart } from '#common/shorten';
import { type Cell, Database } from '../engine/database.ts';
import { type Engine, OutOfMemoryError } from '../engine/engine.ts';
import { TABLE_NAMES } from '../tables.ts';
import type { Measures } from '../values.ts';
import { summarizeTable } from './column-summaries.ts';
import { rewriteComparisons } from './comparisons.ts';
import { defineFunctions } from './functions.ts';
import type { Job, Reply, ResultCell, ResultRows } from './messages.ts';
import { tablesIn, wordsIn } from './statement.ts';

/** Enough context to mask the part of a value that an answer shows. */
const MAX_CELL_CHARS = 1200;
const MAX_CELL_BYTES = 4 * MAX_CELL_CHARS;
/** More than the largest answer holds, even after its values are shortened. */
const MAX_KEPT_CHARS = 200_000;
const MAX_COUNTED_ROWS = 50_000;

/** Runs a job on its file, which is opened read-only. Blocks its thread until the query ends. */
export function execute(engine: Engine, { fd, sql, measures }: Job): Reply {
  try {
    const database = new Database(engine, fd, 'read');
    // Sorting in memory keeps a query within the memory limit instead of filling the disk.
    database.exec('PRAGMA query_only = ON; PRAGMA temp_store = MEMORY');
    if (sql !== undefined) return readRows(database, sql, Object.assign({}, ...Object.values(measures)));
    return {
      kind: 'description',
      summaries: TABLE_NAMES.flatMap((table) => summarizeTable(database, table, measures[table] ?? {})),
    };
  } catch (error) {
    if (error instanceof OutOfMemoryError) return { kind: 'out-of-memory' };
    return { kind: 'error', message: errorMessage(error) };
  }
}

function readRows(database: Database, given: string, measures: Measures): ResultRows {
  const usage = defineFunctions(database, measures);
  const { sql, compared } = rewriteComparisons(given, measures);
  // The names of the columns, and any error, are those of the query as it was written.
  const { columns } = database.query(given);
  const { rows } = database.query(sql, MAX_CELL_BYTES);
  const result: ResultRows = {
    kind: 'rows',
    columns,
    rows: [],
    total: 0,
    hasMore: false,
    missingKeys: [],
    hints: [],
    compared: [],
  };
  let chars = 0;
  for (const row of rows) {
    result.hasMore = result.total === MAX_COUNTED_ROWS;
    if (result.hasMore) break;
    result.total++;
    if (chars > MAX_KEPT_CHARS) continue;
    const cells = row.map(toCell);
    chars += JSON.stringify(cells).length;
    result.rows.push(cells);
  }
  const { isFound } = usage;
  const keys = [...isFound.keys()];
  const units = keys.flatMap((key) => {
    const unit = Object.hasOwn(measures, key) && measures[key];
    return unit ? `'${key}' is in ${unit === 'B' ? 'bytes' : unit}.` : [];
  });
  const isEmpty = result.total <= 1 && result.rows.flat().every((cell) => cell === 0 || cell === null);
  const summaries =
    isEmpty && compared.size > 0
      ? tablesIn(given).flatMap((table) => summarizeTable(database, table, measures))
      : [];
  return {
    ...result,
    missingKeys: keys.filter((key) => !isFound.get(key)),
    hints: [...usage.hints, ...units],
    compared: summaries.filter(
      ({ name, count, isAttribute }) =>
        compared.has(name) && (!isAttribute || (count > 0 && wordsIn(given).has('attrs'))),
    ),
  };
}

/** Numbers that JSON cannot hold exactly become text, and a blob becomes an SQL literal. */
function toCell(value: Cell): ResultCell {
  if (value === null || (typeof value === 'number' && Number.isFinite(value))) return value;
  const blob = value instanceof Buffer && value.subarray(0, MAX_CELL_CHARS);
  return keepStart(blob ? `x'${blob.toString('hex')}'` : String(value), MAX_CELL_CHARS);
}
