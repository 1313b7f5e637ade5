// The table of the benchmark. A row has a program, a task, a result and, where measured, `cpuS`, `wallS` and
// `peakMib`.
import { quantile } from './mcp-client.mjs';

/** The median of each measure over several runs. */
export function medianCost(runs) {
  const median = (key) =>
    quantile(
      runs.map((run) => run[key]),
      0.5,
    );
  return { cpuS: median('cpuS'), wallS: median('wallS'), peakMib: median('peakMib') };
}

/** Renders the rows as an aligned Markdown table. `referenceS` is J. */
export function renderTable(rows, referenceS) {
  const numeric = (title, read, digits) => ({
    title,
    isNumeric: true,
    read: (row) => read(row)?.toFixed(digits),
  });
  const columns = [
    { title: 'program', read: (row) => row.program },
    { title: 'task', read: (row) => row.task },
    numeric('CPU s', (row) => row.cpuS, 2),
    numeric('CPU / J', (row) => row.cpuS && row.cpuS / referenceS, 2),
    numeric('wall s', (row) => row.wallS, 2),
    numeric('peak MiB', (row) => row.peakMib, 0),
    { title: 'result', read: (row) => row.result },
  ].map(({ title, isNumeric, read }) => {
    const cells = [title, ...rows.map((row) => read(row) ?? '')];
    const width = Math.max(...cells.map((cell) => cell.length));
    const padded = cells.map((cell) => (isNumeric ? cell.padStart(width) : cell.padEnd(width)));
    return padded.toSpliced(1, 0, (isNumeric ? ':' : '').padStart(width, '-'));
  });
  return columns[0].map((_, line) => `| ${columns.map((cells) => cells[line]).join(' | ')} |`).join('\n');
}
