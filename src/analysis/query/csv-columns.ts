import type { LogEvent, LogFile } from '../../logs/event.ts';
import { continueCell, opensCell } from '../../logs/formats/tables/cells.ts';
import { type TableHeader } from '../../logs/formats/tables/columns.ts';
import { cellsOfRow } from '../../logs/formats/tables/rows.ts';
import { readTableHeader } from '../../logs/record-lines.ts';

/** The header row of a CSV or TSV file. */
export type CsvHeader = TableHeader;

/** Reads the header of a table. Undefined for other files, and for W3C logs, whose records carry their own fields. */
export async function readCsvHeader(file: LogFile): Promise<CsvHeader | undefined> {
  const header = await readTableHeader(file);
  return header?.kind === 'w3c' ? undefined : header;
}

/** The non-empty cells of a record by column name. The header row and the title rows above it have none. */
export function cellsOf(event: LogEvent, header: CsvHeader): Record<string, string> {
  if (event.line <= header.line) return {};
  const cells = cellsOfRow(rowOf(event, header), header);
  return Object.fromEntries(
    header.names.flatMap((name, i) => (name && cells[i]?.value ? [[name, cells[i].value]] : [])),
  );
}

/** The first row of a record. Its further lines may be rows of their own, such as the frames of a stack trace. */
function rowOf({ raw, rest = [] }: LogEvent, { separator }: CsvHeader): string {
  if (rest.length === 0 || !opensCell(raw, separator)) return raw;
  const last = rest.findIndex((line) => continueCell(line, separator) !== 'open');
  return [raw, ...rest.slice(0, last < 0 ? undefined : last + 1)].join('\n');
}
