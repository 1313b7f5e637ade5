/** Replaces the estimates of faults in sampled request lines with counts over all lines of their periods. */

import { pick } from '../../common/collections.ts';
import { percent } from '../../common/format-numbers.ts';
import { contains, type Period, spanOf } from '../../common/interval.ts';
import { retain } from '../../logs/lazy-event.ts';
import { contextOf, valueInContext } from '../../requests/context.ts';
import type { Request } from '../../requests/request.ts';
import { kindOf, slowFrom } from '../../requests/series.ts';
import { type Counted, countSelected, depthIn, shareOf, splitByAttributes } from '../../requests/split.ts';
import { countOf, unitOf } from '../../requests/weights.ts';
import type { Node } from '../../system/node.ts';
import type { ScannedLogs } from '../records/read-logs.ts';
import { lineAt, RequestLine } from '../records/requests/request-line.ts';
import { hasAllRows, rowsOf } from '../records/table/sources.ts';
import type { Change } from './change.ts';

/** Up to this many requests of a fault are all held and split again, since their sample is too small for selectors. */
const MAX_HELD = 5_000;
/** A fault may begin this many gaps between its sampled requests before the first of them, and end as late. */
const MARGIN_GAPS = 10;

type Row = Counted & Pick<RequestLine, 'timeMs' | 'loggedMs'>;

/** A change of request lines with exact figures. It stays an estimate if some of its lines have no row. */
export function countRequestLines(change: Change, { scan: { table }, built }: ScannedLogs): Change {
  const fault = change.requestLines?.fault;
  if (!fault || fault.amount || !change.isEstimate) return change;
  const { survey, attributes, writers, operationOf } = built.requests;
  const { origins, problem, factor = 0, startMs, endMs } = fault;
  const nodes = [...(writers.get(origins[0].operation.service) ?? [])];

  const operations = new Set(fault.all.map(({ operation }) => operation));
  const kinds = new Set(origins.map(kindOf));
  const isBad = (line: Request): boolean =>
    problem === 'slow'
      ? line.ownMs > slowFrom(survey.usual(line.operation).ownMs, factor)
      : line.outcome === problem && kinds.has(kindOf(line));
  const marginMs = unitOf(origins) > 1 ? (MARGIN_GAPS * (endMs - startMs)) / origins.length : 0;
  const period = { startMs: startMs - marginMs, endMs: endMs + marginMs };
  const held: RequestLine[] | undefined = fault.during.all <= MAX_HELD ? [] : undefined;
  const rows: Row[] = [];
  let { selectors } = fault;
  const take = (row: number, node: Node): void => {
    const { readRequest } = table.formOf(row);
    if (readRequest === undefined || table.timeOf(row) === undefined) return;
    const { file, record } = lineAt(table, row);
    const served = readRequest(record);
    const operation = served && operationOf(served, node, file);
    if (!served || !operation || !operations.has(operation)) return;
    const own = held && attributes.read(retain(record), node.name, served.upstream);
    const context = { operation, stream: '', node: node.name, weight: 1 };
    const line = new RequestLine({ file, record: held ? retain(record) : record }, served, context, own);
    if (!contains(period, line.timeMs) || (problem === 'slow' && line.outcome === 'failed')) return;
    const readValue = (name: string): string | undefined =>
      name === 'operation' ? operation.name : attributes.valueOf(name, record, node.name, served.upstream);
    if (held) held.push(line);
    else
      rows.push({
        ...pick(line, ['timeMs', 'loggedMs']),
        isBad: isBad(line),
        depth: depthIn(selectors, readValue),
      });
  };
  // A request may be logged at its end.
  const longestMs = fault.all.reduce((most, { durationMs }) => Math.max(most, durationMs || 0), 0);
  const logged = { ...period, endMs: period.endMs + 2 * longestMs };
  const logs = [...built.streamStats].filter(([node]) => nodes.includes(node));
  if (!logs.every(([, log]) => hasAllRows(log, logged.endMs))) return change;
  for (const [node, log] of logs) for (const row of rowsOf(log, logged)) take(row, node);
  if (held) {
    const split = splitByAttributes<Request>({
      items: held.filter(({ timeMs }) => contains(fault, timeMs)),
      usual: fault.all.filter((one) => !contains(fault, one.timeMs) && !fault.bad.has(one)),
      isBad,
      attributesOf: contextOf,
      readValue: valueInContext,
    });
    if (split.selectors.length > 0) ({ selectors } = split);
    for (const line of held) {
      const depth = depthIn(selectors, (name) => valueInContext(line, name));
      rows.push({ ...pick(line, ['timeMs', 'loggedMs']), isBad: isBad(line), depth });
    }
  }
  const exact = widen(
    fault,
    rows.filter(({ depth }) => depth === selectors.length),
  );
  const counts = countSelected(
    selectors,
    rows.filter(({ timeMs }) => contains(exact, timeMs)),
  );
  const { bad } = counts.selectors.at(-1)?.inside ?? counts.whole;
  // The lines of the sample were not found again, as when a file was replaced.
  if (2 * bad < origins.length) return change;
  const stamps = rows
    .filter((row) => row.isBad && row.depth === selectors.length && contains(exact, row.timeMs))
    .map(({ loggedMs }) => ({ startMs: loggedMs, endMs: loggedMs }));

  const others = fault.all.filter(({ timeMs }) => !contains(exact, timeMs));
  const usual = { bad: countOf(others.filter((one) => fault.bad.has(one))), all: countOf(others) };
  const shares = { before: percent(shareOf(usual)), during: percent(shareOf(counts.whole)) };
  return {
    ...change,
    ...spanOf(stamps),
    ...(change.value && { value: { ...change.value, ...shares } }),
    selectors: counts.selectors,
    count: bad,
    isEstimate: false,
  };
}

/** Extends a period to either side, as far as the share of bad requests stays above half of that within it. */
function widen({ startMs, endMs }: Period, rows: readonly Row[]): Period {
  const inside = rows.filter(({ timeMs }) => timeMs >= startMs && timeMs <= endMs);
  const least = shareOf(countSelected([], inside).whole) / 2;
  const edge = (fromMs: number, direction: 1 | -1): number => {
    const beyond = rows.filter(({ timeMs }) => direction * (timeMs - fromMs) > 0);
    let [sum, best, edgeMs] = [0, 0, fromMs];
    for (const { timeMs, isBad } of beyond.sort((a, b) => direction * (a.timeMs - b.timeMs))) {
      sum += Number(isBad) - least;
      if (sum > best) [best, edgeMs] = [sum, timeMs];
    }
    return edgeMs;
  };
  return { startMs: edge(startMs, -1), endMs: edge(endMs, 1) };
}
