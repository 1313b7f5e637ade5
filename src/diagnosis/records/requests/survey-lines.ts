/** The request lines of all logs, and the results of the request tests, which also serve spans. */

import { groupBy, memoize } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { parseAt } from '../../../logs/lazy-event.ts';
import { Routes } from '../../../logs/requests/routes.ts';
import type { ServedRequest } from '../../../logs/requests/served-request.ts';
import { OperationTable } from '../../../requests/operations.ts';
import type { Operation } from '../../../requests/request.ts';
import { type RequestSurvey, surveyRequests } from '../../../requests/survey.ts';
import { baseName, serviceCalled } from '../../../system/names.ts';
import type { Node } from '../../../system/node.ts';
import type { SampledLine, SampledLog } from '../stores/request-sample.ts';
import { RecordAttributes } from './record-attributes.ts';
import { RequestLine } from './request-line.ts';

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
  readonly line: SampledLine;
  readonly stream: string;
  readonly node: Node;
  /** The service of that node. */
  readonly writer: string;
  readonly weight: number;
}

/**
 * Parses the sampled request lines and runs the request tests on them. The instances of a service are pooled. Calls to
 * another service are tested apart from the requests that it logs itself.
 */
export function surveyLines(logs: readonly SampledLog[], writerOf: WriterOf): LineSurvey {
  const placed = placeLines(logs, writerOf);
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
  for (const { line, stream, node, writer, weight } of placed) {
    const { record, read } = line;
    if ('source' in record) record.source.seek(record.start);
    const event = 'source' in record ? parseAt(record) : record;
    const served = read(event);
    if (served === undefined) continue;
    const context = { operation: operationIn(writer, served), stream, node: node.name, weight };
    lines.push(new RequestLine(line, served, context, attributes.read(event, node.name, served.upstream)));
  }
  const writerIn = memoize((node: Node) => {
    const own = placed.filter((one) => one.node === node);
    return memoize((file: string) => (own.find(({ line }) => line.file === file) ?? own[0])?.writer ?? '');
  });
  return {
    survey: surveyRequests(lines),
    byStream: groupBy(lines, ({ stream }) => stream),
    attributes,
    writers,
    operationOf: (served, node, file) => operationIn(writerIn(node)(file), served),
  };
}

/** The lines to read, in the order of their files. All instances of a service are sampled at one rate. */
function placeLines(logs: readonly SampledLog[], writerOf: WriterOf): Placed[] {
  const named = logs.flatMap((log) => {
    const { node, service = node?.service } = writerOf(log.stream);
    return node ? { ...log, node, writer: service ?? (baseName(node.name) || node.name) } : [];
  });
  const placed = [...groupBy(named, ({ writer }) => writer).values()].flatMap((own) => {
    const rate = Math.min(...own.map((log) => log.rate));
    const kept = own.flatMap(({ lines, stream, node, writer }) =>
      lines.flatMap((line) =>
        line.lot < Math.max(rate, line.errors?.rate ?? 0) ? { line, stream, node, writer } : [],
      ),
    );
    // The weights of each stratum add up to its exact count.
    return [...groupBy(kept, ({ line }) => line.errors)].flatMap(([errors, some]) => {
      const weight = (errors?.seen ?? sumBy(own, ({ good }) => good)) / some.length;
      return some.map(({ line, stream, node, writer }): Placed => ({ line, stream, node, writer, weight }));
    });
  });
  return [...groupBy(placed, ({ line }) => line.file).values()].flatMap((own) =>
    own.sort((a, b) => a.line.record.line - b.line.record.line),
  );
}
