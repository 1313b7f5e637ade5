/** The request lines of all logs, and the results of the request tests, which also serve spans. */

import { groupBy, memoize } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { retain } from '../../../logs/lazy-event.ts';
import { Routes } from '../../../logs/requests/routes.ts';
import type { ServedRequest } from '../../../logs/requests/served-request.ts';
import { isPlausibleTime } from '../../../logs/times/calendar.ts';
import { OperationTable } from '../../../requests/operations.ts';
import type { Operation } from '../../../requests/request.ts';
import { type RequestSurvey, surveyRequests } from '../../../requests/survey.ts';
import { baseName, serviceCalled } from '../../../system/names.ts';
import type { Node } from '../../../system/node.ts';
import { LIMITS } from '../../read/limits.ts';
import type { LogScan } from '../pass/log-scan.ts';
import type { StreamScan } from '../pass/stream-scan.ts';
import { fairLevel, isPicked } from '../table/choose-rows.ts';
import type { RecordTable } from '../table/record-table.ts';
import { rowsOf } from '../table/sources.ts';
import { RecordAttributes } from './record-attributes.ts';
import { lineAt, RequestLine } from './request-line.ts';

export interface LineSurvey {
  readonly survey: RequestSurvey;
  /** The lines of each stream, by its key. */
  readonly byStream: ReadonlyMap<string, readonly RequestLine[]>;
  readonly attributes: RecordAttributes;
  /** The nodes that log the requests of each service. */
  readonly writers: ReadonlyMap<string, ReadonlySet<Node>>;
  /** The operation of a request that is not in the sample. */
  operationOf(served: ServedRequest, node: Node, file: string): Operation;
}

/** The operation of requests without a known route. */
export const NO_ROUTE = 'requests';

/** The node of a stream, and the service that its records name. */
type WriterOf = (stream: string) => { node: Node | undefined; service: string | undefined };

interface Placed {
  readonly row: number;
  readonly stream: string;
  readonly node: Node;
  /** The service of that node. */
  readonly writer: string;
  readonly weight: number;
}

/**
 * Parses the chosen request lines and runs the request tests on them. The instances of a service are pooled. Calls to
 * another service are tested apart from the requests that it logs itself.
 */
export function surveyLines({ table, streams }: LogScan, writerOf: WriterOf): LineSurvey {
  const placed = placeLines(table, [...streams.values()], writerOf);
  const byWriter = groupBy(placed, ({ writer }) => writer);
  const operations = new OperationTable();
  const attributes = new RecordAttributes();
  const writers = new Map<string, Set<Node>>();
  const servicesOf = memoize((writer: string) =>
    memoize((callee: string | undefined) => {
      const called = serviceCalled(callee);
      const isTaken = called !== undefined && (byWriter.has(called) || writers.has(called));
      const name = isTaken ? `${called} from ${writer}` : (called ?? writer);
      writers.set(name, new Set(byWriter.get(writer)?.map(({ node }) => node)));
      return { name, routes: new Routes() };
    }),
  );
  const operationIn = (writer: string, served: ServedRequest): Operation => {
    const { name, routes } = servicesOf(writer)(served.service);
    return operations.intern(name, routes.routeOf(served) ?? NO_ROUTE);
  };
  const lines: RequestLine[] = [];
  for (const { row, stream, node, writer, weight } of placed) {
    const event = retain(table.event(row));
    const served = table.formOf(row).readRequest?.(event);
    if (served === undefined) continue;
    const context = { operation: operationIn(writer, served), stream, node: node.name, weight };
    lines.push(
      new RequestLine(
        lineAt(table, row),
        served,
        context,
        attributes.read(event, node.name, served.upstream),
      ),
    );
  }
  const writerIn = memoize((node: Node) => {
    const own = placed.filter((one) => one.node === node);
    return memoize(
      (file: string) => (own.find(({ row }) => table.fileOf(row) === file) ?? own[0])?.writer ?? '',
    );
  });
  return {
    survey: surveyRequests(lines),
    byStream: groupBy(lines, ({ stream }) => stream),
    attributes,
    writers,
    operationOf: (served, node, file) => operationIn(writerIn(node)(file), served),
  };
}

/**
 * The lines to test, in the order of their files. All instances of a service are sampled at one rate. The lines of each
 * error status are also sampled apart, so that all of a rare error are tested.
 */
function placeLines(table: RecordTable, streams: readonly StreamScan[], writerOf: WriterOf): Placed[] {
  const logs = streams.flatMap(({ key: stream, stats }) => {
    const requestRows = rowsOf(stats).filter(
      (row) => table.formOf(row).readRequest && isPlausibleTime(table.timeOf(row) ?? 0),
    );
    const { node, service = node?.service } = writerOf(stream);
    if (node === undefined || requestRows.length === 0) return [];
    const statusOf = (i: number): number | undefined => errorStatusOf(table, requestRows[i] ?? 0);
    const byStatus = groupBy(requestRows.keys(), statusOf);
    return {
      stream,
      node,
      writer: service ?? (baseName(node.name) || node.name),
      rows: requestRows,
      byStatus,
    };
  });
  const level = fairLevel(
    logs.map(({ rows }) => rows.length),
    LIMITS.requestLines,
  );
  const errorLevel = fairLevel(
    logs.flatMap(({ byStatus }) =>
      [...byStatus].flatMap(([status, own]) => (status === undefined ? [] : own.length)),
    ),
    LIMITS.errorLines,
  );
  const placed = [...groupBy(logs, ({ writer }) => writer).values()].flatMap((own) => {
    const stride = Math.max(...own.map(({ rows }) => rows.length / level));
    const strata = own.flatMap(({ byStatus, rows, ...log }) =>
      [...byStatus].map(([status, all]) => {
        const least = status === undefined ? stride : Math.min(stride, all.length / errorLevel);
        const chosen = all.flatMap((i) => (isPicked(i, least) ? { ...log, row: rows[i] ?? 0 } : []));
        return { key: status === undefined ? '' : `${status} ${log.stream}`, count: all.length, chosen };
      }),
    );
    // The weights of each stratum add up to its exact count.
    return [...groupBy(strata, ({ key }) => key).values()].flatMap((alike) => {
      const chosen = alike.flatMap((one) => one.chosen);
      const weight = sumBy(alike, ({ count }) => count) / chosen.length;
      return chosen.map((one): Placed => ({ ...one, weight }));
    });
  });
  return [...groupBy(placed, ({ row }) => table.fileOf(row)).values()].flatMap((own) =>
    own.sort((a, b) => table.lineOf(a.row) - table.lineOf(b.row)),
  );
}

/** The status of a request that failed or was rejected, or 0 if it got no answer. */
function errorStatusOf(table: RecordTable, row: number): number | undefined {
  const { statusAt, isUnanswered } = table.formOf(row);
  const status = statusAt < 0 ? 0 : table.valueAt(row, statusAt);
  return isUnanswered || status >= 400 ? status : undefined;
}
