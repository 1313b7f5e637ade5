/** Replaces the estimates of faults in sampled request lines with counts over all lines of their periods. */

import { pick } from '../../common/collections.ts';
import { percent } from '../../common/format-numbers.ts';
import { contains, type Period, spanOf } from '../../common/interval.ts';
import type { LogEvent } from '../../logs/event.ts';
import { retain } from '../../logs/lazy-event.ts';
import type { BadRequests } from '../../requests/bad-requests.ts';
import { contextOf, valueInContext } from '../../requests/context.ts';
import type { Request } from '../../requests/request.ts';
import { kindOf, slowFrom } from '../../requests/series.ts';
import { type Counted, countSelected, depthIn, shareOf, splitByAttributes } from '../../requests/split.ts';
import { countOf, unitOf } from '../../requests/weights.ts';
import type { Node } from '../../system/node.ts';
import type { ScannedLogs } from '../records/read-logs.ts';
import { RequestLine } from '../records/requests/request-line.ts';
import type { ReadPeriods } from '../records/reread/read-periods.ts';
import type { Change } from './change.ts';

/** Up to this many requests of a fault are all held and split again, since their sample is too small for selectors. */
const MAX_HELD = 5_000;
/** A fault may begin this many gaps between its sampled requests before the first of them, and end as late. */
const MARGIN_GAPS = 10;

type Row = Counted & Pick<RequestLine, 'timeMs' | 'loggedMs'>;

/** Counts the faults among some changes. One whose lines cannot be read stays an estimate. */
export async function countRequestLines(
  changes: readonly Change[],
  run: ScannedLogs,
  read: ReadPeriods,
): Promise<void> {
  for (const change of changes) {
    const fault = change.requestLines?.fault;
    if (fault && !fault.amount && change.isEstimate) await countFault(change, fault, run, read);
  }
}

async function countFault(
  change: Change,
  fault: BadRequests,
  { scan, built }: ScannedLogs,
  read: ReadPeriods,
): Promise<void> {
  const { survey, attributes, writers, operationOf } = built.requests;
  const { origins, problem, factor = 0, startMs, endMs } = fault;
  const nodes = [...(writers.get(origins[0].operation.service) ?? [])];
  if (nodes.some((node) => built.streamStats.get(node)?.thinned.length)) return;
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
  const readerOf = scan.requestReaders();
  const take = (record: LogEvent, node: Node, file: string): void => {
    const served = readerOf(record)?.(record);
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
  if (!(await read(nodes, [{ ...period, endMs: period.endMs + 2 * longestMs }], take))) return;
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
  if (2 * bad < origins.length) return;
  const stamps = rows
    .filter((row) => row.isBad && row.depth === selectors.length && contains(exact, row.timeMs))
    .map(({ loggedMs }) => ({ startMs: loggedMs, endMs: loggedMs }));
  Object.assign(change, spanOf(stamps));
  change.selectors = counts.selectors;
  change.count = bad;
  const others = fault.all.filter(({ timeMs }) => !contains(exact, timeMs));
  const usual = { bad: countOf(others.filter((one) => fault.bad.has(one))), all: countOf(others) };
  change.value &&= {
    ...change.value,
    before: percent(shareOf(usual)),
    during: percent(shareOf(counts.whole)),
  };
  change.isEstimate = false;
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
