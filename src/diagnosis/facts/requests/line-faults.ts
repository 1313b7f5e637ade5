/** The faults that request lines show, counted over all of them, and the components that they count against. */

import { distinct, soleItem } from '../../../common/collections.ts';
import { highestFirst, increment } from '../../../common/counting.ts';
import type { Period } from '../../../common/interval.ts';
import { median } from '../../../common/statistics/quantile.ts';
import { countBefore, mergeRows, type Rows, rowsWithin } from '../../../common/time-order.ts';
import type { Operation } from '../../../requests/request.ts';
import { slowFrom } from '../../../requests/series.ts';
import type { RequestSurvey } from '../../../requests/survey.ts';
import { isSampled } from '../../../requests/weights.ts';
import { FieldColumn } from '../../../table/field-column.ts';
import { serviceOfNode } from '../../../table/requests/request-column.ts';
import type { Run } from '../../run/run.ts';
import { countRequests, type RequestFault } from './fault.ts';
import type { Lead } from './leads.ts';
import { NODE, UPSTREAM } from './line-sample.ts';
import type { RequestLines } from './request-lines.ts';

export interface LineFault extends RequestFault {
  /** The bad requests of its period. */
  readonly rows: Rows;
  /** The server, replica or service that answered them. Empty if nothing names it. */
  readonly component: string;
  readonly service: string;
}

/** A bad request belongs to a period if it is at most this many mean gaps from it. */
const GAPS_APART = 5;

export function countLines(
  run: Run,
  lines: RequestLines,
  { usual }: RequestSurvey,
  lead: Lead,
): LineFault | undefined {
  const { table } = run;
  const { problem, factor = 1, selector } = lead;
  const operations = distinct(lead.all.map(({ operation }) => operation));
  const rowsOf = (operation: Operation): Rows => lines.byOperation.get(operation) ?? new Int32Array();
  // Rejections with other statuses, such as the usual 404s, are no part of the fault.
  const statuses = new Set(lead.bad.map(({ status }) => status));
  const limitOf = (operation: Operation): number => Math.round(slowFrom(usual(operation).ownMs, factor));
  const badOf = (operation: Operation): Rows => {
    const limitMs = limitOf(operation);
    return rowsOf(operation).filter((row) => {
      const { outcome, status = 0 } = lines.kindOf(row);
      if (problem === 'slow') return outcome !== 'failed' && lines.durationOf(row) > limitMs;
      return outcome === problem && (problem === 'failed' || statuses.has(status));
    });
  };
  const byOperation = new Map(operations.map((operation) => [operation, badOf(operation)]));
  const bad = mergeRows(table, [...byOperation.values()]);
  const isBad = new Uint8Array(table.rows);
  for (const row of bad) isBad[row] = 1;
  const onset = lead.onset && isSampled(lead.bad) ? widen(run, bad, lead.onset) : lead.onset;
  const field = selector && new FieldColumn(run.access, selector.name);
  const counts = countRequests(
    {
      items: mergeRows(table, operations.map(rowsOf)),
      timeOf: (row) => table.timeOf(row),
      weightOf: () => 1,
      isBad: (row) => isBad[row] === 1,
      valueOf: (row, name) =>
        name === NODE
          ? lines.kindOf(row).node
          : name === UPSTREAM
            ? lines.kindOf(row).upstream
            : field?.valueOf(row)?.toString(),
    },
    onset,
    selector?.name === 'operation' ? undefined : selector,
  );
  const rows = rowsWithin(table, bad, counts.period);
  const ranked = highestFirst(
    [...byOperation].map(([operation, own]) => [operation, rowsWithin(table, own, counts.period).length]),
  ).map(([operation]) => operation);
  const [worst] = ranked;
  if (worst === undefined || rows[0] === undefined) return undefined;
  const { writer, called } = lines.kindOf(rowsOf(worst)[0] ?? rows[0]);
  const errors = new Map<number | undefined, number>();
  for (const row of problem === 'slow' ? [] : rows) increment(errors, lines.kindOf(row).status);
  const slowMs = (): number =>
    median(Array.from(rowsWithin(table, byOperation.get(worst) ?? rows, counts.period), lines.durationOf));
  const fault: RequestFault = {
    ...counts,
    writer,
    called,
    problem,
    routes: ranked.map(({ name }) => name),
    errors: highestFirst(errors).map(([status]) => `status ${status}`),
    times: problem === 'slow' ? { before: usual(worst).ownMs, during: slowMs() } : undefined,
    limitMs: problem === 'slow' ? soleItem(distinct(operations.map(limitOf))) : undefined,
    isEstimate: false,
    place: run.placeOf(rows[0]),
  };
  return { ...fault, rows, ...answererOf(run, lines, fault, rows) };
}

/** A period that was found in a sample, with the bad requests next to it that the sample lacks. */
function widen({ table }: Run, bad: Rows, period: Period): Period {
  const inside = rowsWithin(table, bad, period).length;
  const gapMs = Math.max(1_000, (GAPS_APART * (period.endMs - period.startMs)) / inside);
  const timeAt = (i: number): number => table.timeOf(bad[i] ?? -1);
  let first = countBefore(table, bad, period.startMs);
  let last = first + inside - 1;
  while (timeAt(first) - timeAt(first - 1) <= gapMs) first--;
  while (timeAt(last + 1) - timeAt(last) <= gapMs) last++;
  return inside > 0 ? { startMs: timeAt(first), endMs: timeAt(last) } : period;
}

/** A proxy or a client only reports what the server answered. */
function answererOf(
  run: Run,
  lines: RequestLines,
  { apart, called, writer }: RequestFault,
  rows: Rows,
): Pick<LineFault, 'component' | 'service'> {
  const { map } = run.loaded.inputs;
  const upstreams = distinct(Array.from(rows, (row) => lines.kindOf(row).upstream)).flatMap((upstream) =>
    upstream === undefined ? [] : map.nameOf(upstream),
  );
  const behind = called ?? soleItem(distinct(upstreams.map((name) => serviceOfNode(run.loaded, name))));
  const service = behind ?? serviceOfNode(run.loaded, writer);
  const replica = apart?.role === 'instance' ? soleItem(apart.values) : undefined;
  if (replica === undefined || (behind !== undefined && apart?.name === NODE))
    return { component: behind ?? writer, service };
  const component = map.nameOf(replica);
  return { component, service: called ?? serviceOfNode(run.loaded, component) };
}
