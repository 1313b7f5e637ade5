import { type Cell, splitCells } from '../../../logs/formats/tables/cells.ts';
import { RowJoiner } from '../../../logs/formats/tables/rows.ts';

export interface Row {
  /** The line on which it starts, from 1. */
  readonly line: number;
  readonly cells: readonly string[];
}

/** Splits lines into rows of cells. */
export function rowSplitter(delimiter: string, onRow: (cells: string[], line: number) => void): RowJoiner {
  return new RowJoiner(delimiter, (row, line, cells = splitCells(row, delimiter)) => {
    onRow(textsOf(cells, row), line);
    return true;
  });
}

/** Unquoted cells keep their padding, because they may be the parts of a name with labels. */
function textsOf(cells: readonly Cell[], row: string): string[] {
  return cells.map(({ quoting, value, start, end }) =>
    quoting === 'none' && value.length < end - start ? row.slice(start, end) : value,
  );
}

/** The rows of some lines, trimmed, without the empty ones. */
export function splitRows(lines: readonly string[], delimiter: string): Row[] {
  const rows: Row[] = [];
  const splitter = rowSplitter(delimiter, (parts, line) => {
    const cells = rejoinLabels(parts, delimiter).map((cell) => cell.trim());
    if (cells.some((cell) => cell !== '')) rows.push({ line, cells });
  });
  for (const [i, text] of lines.entries()) splitter.push(text, i + 1);
  splitter.end();
  return rows;
}

/** Joins the parts of an unquoted `metric{a="1",b="2"}`. */
export function rejoinLabels(parts: readonly string[], delimiter: string): string[] {
  const cells: string[] = [];
  let open = -1;
  for (const part of parts) {
    cells.push(part);
    if (part.lastIndexOf('{') > part.lastIndexOf('}')) open = cells.length - 1;
    else if (open >= 0 && part.includes('}')) {
      cells.push(cells.splice(open).join(delimiter));
      open = -1;
    }
  }
  return cells;
}
