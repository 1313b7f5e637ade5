/**
 * Reads the rows of a CSV or TSV file into the series store, given the layout that layout.ts inferred.
 * read-metrics.ts calls this. The first table goes straight to a `TableReader`. A later header with other names
 * starts another table, which a `TableSet` reads.
 */

import { rowSplitter } from '#formats/tables/rows';
import type { MetricsFile } from '../metrics-file.ts';
import { type RowShape, shapeOf } from '../row-sink.ts';
import { nextHeader, type TableLayout } from './layout.ts';
import { TableReader } from './table.ts';
import { TableSet } from './table-set.ts';

/** Reads one file, whose first table has the given layout. */
export async function readDelimited(input: MetricsFile, layout: TableLayout): Promise<void> {
  const { header, columns } = layout;
  const reader = new TableReader(input, layout);
  const later = new TableSet(input, 'delimited');
  const timeColumn = columns.time?.column ?? -1;
  const timeName = header.names?.[timeColumn];
  // The stored names of the first header may have a group as a prefix (`cart:latency`), which a repeated header
  // lacks.
  const isFirstHeader = (names: readonly string[]): boolean =>
    names.length === header.width && names.every((name, i) => `:${header.names?.[i]}`.endsWith(`:${name}`));
  let table: RowShape | undefined;
  const splitter = rowSplitter(header.delimiter, (cells, line) => {
    const names = timeName && cells[timeColumn]?.endsWith(timeName) ? nextHeader(cells) : undefined;
    if (names !== undefined) table = isFirstHeader(names) ? undefined : shapeOf(names);
    else if (table === undefined) reader.read(cells, line);
    else if (cells.length > 1 && !cells[0]?.startsWith('#'))
      later.row(
        table,
        '',
        cells.map((cell) => cell.trim()),
        line,
      );
  });
  await input.readLines((text, line, isUnterminated) => {
    if (isUnterminated) reader.unterminatedLine = line;
    if (line >= header.dataLine) splitter.push(text, line);
  });
  splitter.end();
  reader.finish();
  later.end();
}
