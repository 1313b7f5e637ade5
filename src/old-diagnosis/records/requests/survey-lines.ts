/** The request lines of all logs, and the results of the request tests, which also serve spans. */

import { groupBy, memoize } from '../../../common/collections.ts';
import { Routes } from '../../../logs/requests/routes.ts';
import { isPlausibleTime } from '../../../logs/times/calendar.ts';
import { OperationTable } from '../../../requests/operations.ts';
import { type RequestSurvey, surveyRequests } from '../../../requests/survey.ts';
import { baseName, serviceCalled } from '../../../system/names.ts';
import type { Node } from '../../../system/node.ts';
import type { LogScan } from '../pass/log-scan.ts';
import type { RequestKind } from '../table/request-kinds.ts';
import { rowsOf } from '../table/sources.ts';
import { foldRequests } from './fold-requests.ts';
import { type LoggedRequest, outcomeOf, RequestLine } from './request-line.ts';
import { RowAttributes } from './row-attributes.ts';

export interface LineSurvey {
  readonly survey: RequestSurvey;
  /** The lines of each stream, by its key. */
  readonly byStream: ReadonlyMap<string, readonly RequestLine[]>;
  readonly attributes: RowAttributes;
}

/** The operation of requests without a known route. */
export const NO_ROUTE = 'requests';

/** The node of a stream, and the service that its records name. */
type WriterOf = (stream: string) => { node: Node | undefined; service: string | undefined };

/**
 * Runs the request tests on the rows that report a request. The instances of a service are pooled. Calls to another
 * service are tested apart from the requests that it logs itself.
 */
export function surveyLines({ table, streams }: LogScan, writerOf: WriterOf): LineSurvey {
  const logs = [...streams.values()].flatMap(({ key: stream, stats }) => {
    const rows = rowsOf(stats).filter(
      (row) => table.requestOf(row) && isPlausibleTime(table.timeOf(row) ?? 0),
    );
    const { node, service = node?.service } = writerOf(stream);
    if (node === undefined || rows.length === 0) return [];
    return { stream, node: node.name, writer: service ?? (baseName(node.name) || node.name), rows };
  });
  const operations = new OperationTable();
  const taken = new Set(logs.map(({ writer }) => writer));
  const servicesOf = memoize((writer: string) =>
    memoize((callee: string | undefined) => {
      const called = serviceCalled(callee);
      const name =
        called !== undefined && taken.has(called) ? `${called} from ${writer}` : (called ?? writer);
      taken.add(name);
      return { name, routes: new Routes() };
    }),
  );
  const requests = logs.map(({ stream, node, writer, rows }) => {
    const describe = memoize((kind: RequestKind | undefined): LoggedRequest | undefined => {
      if (kind === undefined) return undefined;
      const { name, routes } = servicesOf(writer)(kind.service);
      const operation = operations.intern(name, routes.routeOf(kind) ?? NO_ROUTE);
      return { ...kind, ...outcomeOf(kind), operation, table, stream, node };
    });
    const kindOf = (row: number): LoggedRequest | undefined => describe(table.requestOf(row));
    // A rejected request creates no route, and belongs to one that any other has.
    for (const row of rows) if (!isClientError(table.requestOf(row))) kindOf(row);
    return { rows, kindOf };
  });
  const attributes = new RowAttributes(table);
  const lines: RequestLine[] = [];
  foldRequests(table, requests, (kind, row, weight) =>
    lines.push(new RequestLine(kind, row, table.durationOf(row), weight, attributes)),
  );
  return { survey: surveyRequests(lines), byStream: groupBy(lines, ({ stream }) => stream), attributes };
}

function isClientError({ status = 0 }: Partial<RequestKind> = {}): boolean {
  return status >= 400 && status < 500;
}
