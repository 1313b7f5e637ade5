/**
 * Reads call graphs: files that say which service calls which. A call graph is an adjacency matrix, a list of edges
 * (`source,target,count`) or Jaeger's dependencies JSON. map-series.ts adds the calls to the system map.
 */

import { asString, membersOf, objectsIn, parseJson } from '#common/json';
import { splitValues } from '#formats/tables/cells';
import { splitHeader } from '#formats/tables/delimiter';
import { hostOf, isAddress } from '../../system/address.ts';
import type { MetricsFile } from './metrics-file.ts';
import { isQuantity } from './numbers.ts';
import { isTimeText } from './tables/time-column.ts';

export type Call = readonly [caller: string, callee: string];

const CALLER = /^(?:source|src|caller|parent|from|client)(?:[_ ]?(?:service|name))?$/i;
const CALLEE = /^(?:target|destination|de?st|callee|child|to|server)(?:[_ ]?(?:service|name))?$/i;
const COUNT = /^(?:(?:call_?)?count|calls|requests|weight)$/i;
const JAEGER =
  /^\s{0,80}(?:\{\s{0,80}"data": ?)?\[\s{0,80}\{\s{0,80}"parent": ?"[^"]{1,300}",\s{0,80}"child":/;
const SAMPLE_LINES = 40;

/** Whether `head`, the start of a file, looks like a call graph. */
export function isCallGraph(head: string): boolean {
  if (JAEGER.test(head)) return true;
  const lines = head.split('\n', SAMPLE_LINES);
  // The last line may be cut off.
  const rows = lines.slice(1, lines.length > 2 ? -1 : undefined).filter((line) => line.trim() !== '');
  const callsOf = rows.length > 0 ? rowReader(lines[0] ?? '') : undefined;
  if (callsOf === undefined || !rows.every((row) => callsOf(row))) return false;
  // A matrix of distances or correlations is full, and a matrix of calls is sparse: 10 services may average at most
  // 5 calls a row.
  const width = splitHeader(lines[0] ?? '')?.names.length ?? 0;
  return rows.flatMap((row) => callsOf(row) ?? []).length <= rows.length * Math.max(1, (width - 1) / 2);
}

export async function readCallGraph(input: MetricsFile, head: string): Promise<Call[]> {
  if (JAEGER.test(head)) {
    const chunks: Buffer[] = [];
    await input.readChunks((chunk) => chunks.push(Buffer.from(chunk)));
    const value = parseJson(Buffer.concat(chunks).toString());
    if (value === undefined) input.warn('is not valid JSON, so its calls were not read');
    return objectsIn(membersOf(value).data ?? value).flatMap(({ parent, child }) => {
      const [caller, callee] = [asString(parent), asString(child)];
      return caller && callee ? [[caller, callee] as const] : [];
    });
  }
  const callsOf = rowReader(head.split('\n', 1)[0] ?? '');
  const rows: Call[][] = [];
  await input.readLines((text, line) => {
    const calls = line === 1 || text.trim() === '' ? [] : callsOf?.(text);
    if (calls === undefined) input.tally('row', 'skipped for not fitting the call graph', line, text);
    else rows.push(calls);
  });
  return rows.flat();
}

/** Returns a function that gives the calls in a row, or undefined for a row that does not fit `header`. */
function rowReader(header: string): ((row: string) => Call[] | undefined) | undefined {
  const { delimiter, names = [] } = splitHeader(header) ?? {};
  if (delimiter === undefined) return undefined;
  const [from = -1, to = -1, count = -1] = [CALLER, CALLEE, COUNT].map((pattern) =>
    names.findIndex((name) => pattern.test(name)),
  );
  const isList = from >= 0 && to >= 0 && names.length === (count < 0 ? 2 : 3);
  const isName = (cell: string): boolean =>
    isAddress(hostOf(cell)) || (/[a-z]/i.test(cell) && !isQuantity(cell) && !isTimeText(cell));
  return (row) => {
    const cells = splitValues(row, delimiter);
    const [caller = '', callee = ''] = [cells[isList ? from : 0], cells[to]];
    if (cells.length !== names.length || !isName(caller)) return undefined;
    if (isList)
      return isName(callee) ? (Number(cells[count] || 1) === 0 ? [] : [[caller, callee]]) : undefined;
    if (!names.includes(caller, 1) || !cells.slice(1).every((cell) => Number(cell) >= 0)) return undefined;
    return names.flatMap((name, i) => (i > 0 && Number(cells[i]) > 0 ? [[caller, name] as const] : []));
  };
}
