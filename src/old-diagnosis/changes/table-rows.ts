/** The rows of the table that the spans, the metrics and the lines of an analysis give. */

import { groupBy, soleItem } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { clock } from '../../common/format-numbers.ts';
import { contains } from '../../common/interval.ts';
import { listAndCount } from '../../common/shorten.ts';
import { findTraceIds } from '../../logs/fields/trace-ids.ts';
import { isSizeName } from '../../requests/attributes.ts';
import type { Difference } from '../../requests/difference.ts';
import { OperationTable } from '../../requests/operations.ts';
import type { RequestSurvey } from '../../requests/survey.ts';
import { surveyRequests } from '../../requests/survey.ts';
import { REPLICA_HARM } from '../../requests/table/replica-rows.ts';
import { requestTable } from '../../requests/table/request-table.ts';
import type { LoggedLine } from '../../requests/table/steps.ts';
import { normalizeId } from '../../traces/span.ts';
import { LIMITS } from '../read/limits.ts';
import { AFTERMATH_MS, TIMEOUT_MS } from '../read/time-scales.ts';
import { RequestLine } from '../records/requests/request-line.ts';
import type { RowAttributes } from '../records/requests/row-attributes.ts';
import { evenly, fairLevel } from '../records/table/choose-rows.ts';
import type { ChangeInput } from './change.ts';
import type { LoggedKind } from './logged-kinds.ts';
import { nodeBuckets } from './logged-kinds.ts';
import type { MetricSurvey } from './metric-changes.ts';
import { areReplicas } from './node-logs.ts';
import { quoteRecord } from './record-text.ts';
import type { Table } from './values/columns.ts';

/** What the latency and the errors of a service keep of their harm if no trace passes through it. */
const BESIDE_SPANS = 0.3;

/** The rows of the spans, with what was logged for each request, and those of the metrics. */
export function surveyRows(
  { requests, metrics }: Surveys,
  input: ChangeInput,
  templateText: (id: number) => string,
): Difference[] {
  const traced = new Set([...(requests?.byOperation.keys() ?? [])].map(({ service }) => service));
  // Spans show better than metrics how their service is doing.
  const measured = (metrics?.table ?? []).flatMap((row): Difference | [] => {
    if (row.measure === 'traffic') return [];
    if (!requests || row.scope === 'circumstance' || row.measure === 'uptime') return row;
    return traced.has(row.service) ? [] : { ...row, harm: row.harm * BESIDE_SPANS };
  });
  return [...(requests ? requestTable(requests, loggedLines(input, templateText)) : []), ...measured];
}

/** The most lines of one template whose size is tested. */
const MAX_SIZED = 1_000;

/** The records that have trace ids. The most frequent templates are left out if there are too many. */
function loggedLines({ nodes }: ChangeInput, templateText: (id: number) => string): LoggedLine[] {
  const counts = nodes.flatMap(({ templates }) =>
    [...templates.values()].map((own) => sumBy(own, ({ count }) => count)),
  );
  const level = fairLevel(counts, LIMITS.tracedLines);
  return nodes.flatMap(({ service, templates }) =>
    [...templates].flatMap(([template, own]) => {
      if (
        own.some(({ missingFromMs }) => missingFromMs < Infinity) ||
        sumBy(own, ({ count }) => count) > level
      )
        return [];
      const text = templateText(template);
      const isError = own.some(({ level }) => level === 'error' || level === 'fatal');
      const records = own.flatMap(({ table, rows }) => rows.map((row) => table.record(row)));
      return records
        .sort((a, b) => (a.event.timeMs ?? 0) - (b.event.timeMs ?? 0))
        .flatMap(({ event, file }): LoggedLine | [] => {
          const ids = findTraceIds(event);
          if (ids === undefined) return [];
          const [traceId, spanId] = [normalizeId(ids.traceId), ids.spanId && normalizeId(ids.spanId)];
          return { traceId, spanId, service, isError, template, text, file, line: event.line };
        });
    }),
  );
}

const ANSWERED = {
  status: 200,
  outcome: 'ok',
  error: undefined,
  service: undefined,
  upstream: undefined,
  failure: undefined,
  isLoggedAtEnd: false,
} as const;

/** The tests for collapsed answers on the lines that report a size or a count, whether or not they log a request. */
export function surveyResults(
  tables: readonly Table[],
  templateText: (id: number) => string,
  attributes: RowAttributes,
): RequestSurvey {
  const operations = new OperationTable();
  const sized = tables.filter(({ records, rows: [first = 0] }) =>
    records.formOf(first).fields.some(({ role, name }) => role === 'value' && isSizeName(name)),
  );
  const level = Math.min(
    MAX_SIZED,
    fairLevel(
      sized.map(({ rows }) => rows.length),
      LIMITS.sizedLines,
    ),
  );
  const lines = sized.flatMap(({ node, templateId, records, rows, ...table }) => {
    const operation = operations.intern(node.service, templateText(templateId));
    const chosen = evenly(rows, level);
    const weight = (table.weight * rows.length) / chosen.length;
    const kind = { ...ANSWERED, operation, table: records, stream: '', node: node.name };
    return chosen.flatMap((row) =>
      records.timeOf(row) === undefined ? [] : new RequestLine(kind, row, Number.NaN, weight, attributes),
    );
  });
  return { ...surveyRequests(lines), traffic: [], rollouts: [] };
}

/** A line that replicas log this rarely marks an event, such as a reload. */
const MAX_RECORDS_EACH = 5;

/** The rows for replicas that were logging when all their peers logged a rare line, and did not log it. */
export function missedLineRows(kinds: readonly LoggedKind[], { nodes, scan }: ChangeInput): Difference[] {
  const services = groupBy(nodes, ({ service }) => service);
  return kinds.flatMap(({ writers, severity }) => {
    const isRare = severity === 'plain' && writers.every(({ series }) => series.count <= MAX_RECORDS_EACH);
    const later = (isRare ? nodeBuckets(writers) : []).filter(
      ({ node, startMs }) =>
        startMs > (node.startupEndMs ?? 0) &&
        !node.restarts.some((one) => contains(one, startMs, TIMEOUT_MS)),
    );
    return [...groupBy(later, ({ node }) => node.service)].flatMap(([service, own]): Difference | [] => {
      const [last] = own.slice(-1);
      if (last === undefined) return [];
      const { series, startMs } = last;
      const logged = new Set(own.flatMap((one) => (startMs - one.startMs <= AFTERMATH_MS ? one.node : [])));
      const running = (services.get(service) ?? []).filter(
        ({ startupEndMs = Infinity, endMs = 0 }) => startupEndMs < startMs && endMs > startMs + TIMEOUT_MS,
      );
      const node = soleItem(running.filter((one) => !logged.has(one)));
      // A line that only a leader logs shows nothing.
      if (node === undefined || (logged.size < 2 && !writers.some((one) => one.node === node))) return [];
      if (!areReplicas(node, last.node)) return [];
      const sample = scan.sampleFrom(series, startMs);
      const peers = listAndCount([...logged], 2, ({ name }) => name);
      return {
        measure: 'replica',
        component: node.name,
        service,
        harm: REPLICA_HARM,
        scope: 'circumstance',
        period: { startMs, endMs: startMs + AFTERMATH_MS },
        why: `it did not log "${quoteRecord(sample, 100)}", which ${peers} logged at ${clock(startMs)}`,
        file: sample.file,
        line: sample.line,
      };
    });
  });
}

/** The results of the tests on the inputs that are not logs. */
export interface Surveys {
  readonly requests: RequestSurvey | undefined;
  readonly metrics: MetricSurvey | undefined;
}
