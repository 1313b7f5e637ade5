// A stand-in for VictoriaLogs, of which no server is packaged. It knows time ranges, one exact filter, and sorting.
import { tally } from '#common/collections';
import { serve } from './harness.ts';

const QUERY =
  /^_time:\[(\S+), (\S+)\) \((?:\*|([\w.]+):=(\S+))\n\)(?: \| fields _time)?(?: \| sort by \(_time( desc)?\) limit (\d+))?$/;

/** @param rows with nine digits after the second, so that their times compare as text */
export function startVictoriaLogs(
  rows: Record<string, string>[],
  { maxRangeMs = Infinity, tenant = '0:0' } = {},
) {
  return serve(({ url, headers, body }, response) => {
    const form = new URLSearchParams(body);
    const [, start, end, field, value, isDescending, limit] = QUERY.exec(form.get('query') ?? '') ?? [];
    if (!start) return response.writeHead(400).end('cannot parse query: unexpected token');
    // Rows of one time come in another order in each answer.
    rows = rows.toReversed();
    const found = rows
      .filter(() => `${headers.accountid ?? 0}:${headers.projectid ?? 0}` === tenant)
      .filter((row) => row._time >= start && row._time < end && (!field || row[field] === value));
    const hits = (names: string[]) => ({
      values: [...tally(names)].map(([value, hits]) => ({ value, hits })),
    });
    if (url.pathname === '/select/logsql/field_names') return hits(found.flatMap(Object.keys));
    if (url.pathname === '/select/logsql/field_values')
      return hits(found.map((row) => row[form.get('field')] ?? ''));
    if (limit) found.sort((a, b) => Number(a._time > b._time) - Number(a._time < b._time));
    if (isDescending) found.reverse();
    const lines = found
      .slice(0, Number(limit ?? Infinity))
      .map((row) => JSON.stringify({ ...row, _time: row._time.replace(/\.?0*Z$/, 'Z') }));
    if (Date.parse(end) - Date.parse(start) > maxRangeMs)
      lines.splice(1, Infinity, "the request couldn't be executed in 30.001 seconds");
    return response.end(lines.map((line) => `${line}\n`).join(''));
  });
}
