import type { LogEvent, LogFile } from '../../logs/event.ts';
import { readLines } from '../../logs/files/read-lines.ts';
import { columnsOf } from '../../logs/formats/export-rows.ts';

/** The header row of a CSV or TSV file. */
export interface CsvHeader {
  separator: string;
  names: readonly string[];
}

const CSV_FILE = /\.[ct]sv(?:\.|$)/i;
const COLUMN_NAME = /^[@_a-z][^=]{0,80}$/i;

/** Reads the header of a log export or of any `.csv` or `.tsv` file. Undefined if the file has none. */
export async function readCsvHeader(file: LogFile): Promise<CsvHeader | undefined> {
  let first = '';
  await readLines(file, (text) => {
    first = text;
    return false;
  });
  const exported = columnsOf(first);
  if (exported !== undefined || !CSV_FILE.test(file.name)) return exported;
  const separator = first.includes('\t') ? '\t' : ',';
  const names = splitCells(first, separator).map((name) => name.trim());
  return names.length > 1 && names.every((name) => COLUMN_NAME.test(name)) ? { separator, names } : undefined;
}

/** The non-empty cells of a record by column name. The header row itself has none. */
export function cellsOf(event: LogEvent, header: CsvHeader): Record<string, string> {
  if (event.line === 1) return {};
  const cells = splitCells([event.raw, ...(event.rest ?? [])].join('\n'), header.separator);
  return Object.fromEntries(header.names.flatMap((name, i) => (cells[i] ? [[name, cells[i]]] : [])));
}

/** Splits one row as RFC 4180 describes: a quoted cell may contain separators, and `""` is a quote. */
function splitCells(row: string, separator: string): string[] {
  const cells: string[] = [];
  for (let at = 0; at <= row.length; ) {
    const quoted: string[] = [];
    while (row[at] === '"') {
      const close = indexOrEnd(row, '"', at + 1);
      quoted.push(row.slice(at + 1, close));
      at = close + 1;
    }
    const end = indexOrEnd(row, separator, at);
    cells.push(quoted.join('"') + row.slice(at, end));
    at = end + 1;
  }
  return cells;
}

function indexOrEnd(text: string, wanted: string, from: number): number {
  const index = text.indexOf(wanted, from);
  return index < 0 ? text.length : index;
}
