/** Splits delimited text into cells. They keep their quotes, because `""` is an empty text and an empty cell is NULL. */

/**
 * Calls back with the cells of each row and the offset at which it starts. `false` stops.
 * @returns the offset of a row whose quoted cell is not closed properly, if there is one
 */
export function forEachRow(
  text: string,
  delimiter: string,
  hasQuotes: boolean,
  onRow: (cells: string[], offset: number) => unknown,
): number | undefined {
  const find = (char: string, from: number): number => {
    const found = text.indexOf(char, from);
    return found < 0 ? text.length : found;
  };
  let next = -1;
  for (let at = 0; at < text.length; ) {
    const start = at;
    const cells: string[] = [];
    for (let lineEnd = find('\n', at); at <= lineEnd; ) {
      let from = at;
      if (hasQuotes && text[at] === '"') {
        do from = find('"', from + 1) + 1;
        while (text[from] === '"');
        if (from > text.length) return start;
        if (from > lineEnd) lineEnd = find('\n', from);
      }
      if (next < from) next = find(delimiter, from);
      const end = Math.min(next, lineEnd);
      if (from === at) cells.push(text.slice(at, end === lineEnd && text[end - 1] === '\r' ? end - 1 : end));
      else if (text.slice(from, end).trim() === '') cells.push(text.slice(at, from));
      else return start;
      at = end + 1;
    }
    if (onRow(cells, start) === false) break;
  }
  return undefined;
}

/** The text of a cell without its quotes. */
export function unquote(cell: string): string {
  return cell.length > 1 && cell[0] === '"' && cell.endsWith('"')
    ? cell.slice(1, -1).replaceAll('""', '"')
    : cell;
}
