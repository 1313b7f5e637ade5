/**
 * A quick summary of loaded logs, which stands in for the answer if the time runs out during their analysis. It works
 * on *forms*: groups of records that differ only in their variable parts.
 */

import { firstOfEach } from '#common/collections';
import { sumBy } from '#common/counting';
import { counted } from '#common/plural';
import type { RunContext } from '#common/run-context';
import { sanitizeLine } from '#common/safety/safe-output';
import { isProblem, type Level } from '#formats/logs/event';
import { shapeOf } from '#formats/logs/templates/shape';
import type { LoadedTable } from '#telemetry/table/load-table';
import { compactText } from '#telemetry/table/record-body';
import { TableAccess } from '#telemetry/table/table-access';

const MAX_ROWS = 12;
const MAX_QUOTE_CHARS = 160;

/** Counts errors and warnings, and quotes an example of each of the most frequent. Only those examples are parsed. */
export function firstLook(loaded: LoadedTable, context: RunContext): { verdict: string; lines: string[] } {
  const { table, unread } = loaded;
  const counts = table.occurrences('form');
  const countOf = (...levels: Level[]): number =>
    sumBy(table.forms, ({ id, level }) =>
      level !== undefined && levels.includes(level) ? (counts[id] ?? 0) : 0,
    );
  const forms = table.forms
    .filter(({ id, level }) => isProblem(level) && counts[id] !== 0)
    .sort(
      (a, b) =>
        Number(a.level === 'warn') - Number(b.level === 'warn') || (counts[b.id] ?? 0) - (counts[a.id] ?? 0),
    );
  const access = new TableAccess(loaded, context);
  const rows = firstOfEach(forms, ({ message }) => shapeOf(message), 1)
    .slice(0, MAX_ROWS)
    .map(({ id, level }) => {
      const { event, file } = access.record(table.form.indexOf(id));
      return sanitizeLine(`${level}: ${compactText(event, MAX_QUOTE_CHARS)}  ${file}:${event.line}`);
    });
  const rest = unread.length > 0 ? ` Not read to the end: ${counted(unread.length, 'file')}.` : '';
  return {
    verdict: `Partial result: the time budget ran out before the records were analyzed. Read ${counted(table.rows, 'record')}, by their levels ${counted(countOf('error', 'fatal'), 'error')} and ${counted(countOf('warn'), 'warning')}.${rest}`,
    lines: [
      ...(rows.length > 0 ? ['Frequent errors and warnings', ...rows] : []),
      'Left out: the analysis. Pass fewer files, raise DSDEBUG_BUDGET_MS, or count with query_logs.',
    ],
  };
}
