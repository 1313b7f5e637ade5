import { errorMessage } from '../../common/problems.ts';
import { keepStart } from '../../common/shorten.ts';
import type { Connection } from '../../memory/store/driver.ts';
import { loadDriver } from '../../memory/store/load-driver.ts';
import { TABLE_NAMES } from '../tables.ts';
import type { Measures } from '../values.ts';
import { summarizeTable } from './column-summaries.ts';
import { rewriteComparisons } from './comparisons.ts';
import { defineFunctions } from './functions.ts';
import type { Job, Reply, ResultCell, ResultRows } from './messages.ts';
import { tablesIn, wordsIn } from './statement.ts';

/** Enough context to mask the part of a value that an answer shows. */
const MAX_CELL_CHARS = 1200;
/** More than the largest answer holds, even after its values are shortened. */
const MAX_KEPT_CHARS = 200_000;
const MAX_COUNTED_ROWS = 50_000;

/** Runs a job on its file, which is opened read-only. Blocks its thread until the query ends. */
export async function execute({ path, sql, measures }: Job): Promise<Reply> {
  try {
    const connection = (await loadDriver()).open(path, { readOnly: true, mustExist: true });
    // Sorting in memory keeps a query within the memory limit instead of filling the disk.
    connection.exec('PRAGMA query_only = ON; PRAGMA temp_store = MEMORY');
    if (sql !== undefined) return readRows(connection, sql, Object.assign({}, ...Object.values(measures)));
    return {
      kind: 'description',
      summaries: TABLE_NAMES.flatMap((table) => summarizeTable(connection, table, measures[table] ?? {})),
    };
  } catch (error) {
    return { kind: 'error', message: errorMessage(error) };
  }
}

function readRows(connection: Connection, given: string, measures: Measures): ResultRows {
  const usage = defineFunctions(connection, measures);
  const { sql, compared } = rewriteComparisons(given, measures);
  // The names of the columns, and any error, are those of the query as it was written.
  const { columns } = connection.prepare(given).stream();
  const { rows } = connection.prepare(sql).stream();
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
  const { isFound, problem } = usage;
  if (problem !== undefined) throw new Error(problem);
  const keys = [...isFound.keys()];
  const units = keys.flatMap((key) => {
    const unit = Object.hasOwn(measures, key) && measures[key];
    return unit ? `'${key}' is in ${unit === 'B' ? 'bytes' : unit}.` : [];
  });
  const isEmpty = result.total <= 1 && result.rows.flat().every((cell) => cell === 0 || cell === null);
  const summaries =
    isEmpty && compared.size > 0
      ? tablesIn(given).flatMap((table) => summarizeTable(connection, table, measures))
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
function toCell(value: unknown): ResultCell {
  if (value === null || (typeof value === 'number' && Number.isFinite(value))) return value;
  if (typeof value === 'bigint' && Number.isSafeInteger(Number(value))) return Number(value);
  const blob = value instanceof Uint8Array && Buffer.from(value.subarray(0, MAX_CELL_CHARS));
  return keepStart(blob ? `x'${blob.toString('hex')}'` : String(value), MAX_CELL_CHARS);
}
