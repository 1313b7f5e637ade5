/** The request lines of all logs as requests, under the tests that they share with spans. */

import { groupBy, memoize } from '../../../common/collections.ts';
import { parseAt } from '../../../logs/lazy-event.ts';
import { Routes } from '../../../logs/requests/routes.ts';
import { OperationTable } from '../../../requests/request.ts';
import { type RequestSurvey, surveyRequests } from '../../../requests/survey.ts';
import type { SampledLine, SampledLog } from '../../scan/request-sample.ts';
import { baseName, serviceCalled } from '../../topology/names.ts';
import type { Node } from '../../topology/node.ts';
import { RecordAttributes } from './record-attributes.ts';
import { RequestLine } from './request-line.ts';

export interface LineSurvey {
  readonly survey: RequestSurvey;
  /** The lines of each stream, by its key. */
  readonly byStream: ReadonlyMap<string, readonly RequestLine[]>;
  /** How many requests each line of a service stands for. */
  weightOf(service: string): number;
}

/** The operation of requests without a known route. */
export const NO_ROUTE = 'requests';

/** The node of a stream, and the service that its records name. */
type WriterOf = (stream: string) => { node: Node | undefined; service: string | undefined };

interface Placed {
  readonly line: SampledLine;
  readonly stream: string;
  readonly node: string;
  /** The service of that node, and the rate at which all its instances are sampled. */
  readonly writer: string;
  readonly rate: number;
}

/** The instances of a service are pooled. Calls to another service are tested apart from the requests that it logs itself. */
export function surveyLines(logs: readonly SampledLog[], writerOf: WriterOf): LineSurvey {
  const placed = placeLines(logs, writerOf);
  const writers = new Set(placed.map(({ writer }) => writer));
  const operations = new OperationTable();
  const reader = new RecordAttributes();
  const weights = new Map<string, number>();
  const servicesOf = memoize((writer: string) =>
    memoize((callee: string | undefined) => {
      const called = serviceCalled(callee);
      const isTaken = called !== undefined && (writers.has(called) || weights.has(called));
      return { name: isTaken ? `${called} from ${writer}` : (called ?? writer), routes: new Routes() };
    }),
  );
  const lines: RequestLine[] = [];
  for (const { line, stream, node, writer, rate } of placed) {
    const { record, read } = line;
    if ('source' in record) record.source.seek(record.start);
    const event = 'source' in record ? parseAt(record) : record;
    const served = read(event);
    if (served === undefined) continue;
    const { name, routes } = servicesOf(writer)(served.service);
    weights.set(name, 1 / rate);
    const operation = operations.intern(name, routes.routeOf(served) ?? NO_ROUTE);
    const { attributes, resource } = reader.read(event, node, served.upstream);
    lines.push(new RequestLine(line, served, { operation, stream, node, attributes, resource }));
  }
  return {
    survey: surveyRequests(lines),
    byStream: groupBy(lines, ({ stream }) => stream),
    weightOf: (service) => weights.get(service) ?? 1,
  };
}

/** The lines to read, in the order of their files. */
function placeLines(logs: readonly SampledLog[], writerOf: WriterOf): Placed[] {
  const named = logs.flatMap((log) => {
    const { node, service = node?.service } = writerOf(log.stream);
    return node ? { ...log, node: node.name, writer: service ?? (baseName(node.name) || node.name) } : [];
  });
  const placed = [...groupBy(named, ({ writer }) => writer).values()].flatMap((own) => {
    const rate = Math.min(...own.map((log) => log.rate));
    return own.flatMap(({ lines, stream, node, writer }) =>
      lines.flatMap((line): Placed | [] => (line.lot < rate ? { line, stream, node, writer, rate } : [])),
    );
  });
  return [...groupBy(placed, ({ line }) => line.file).values()].flatMap((own) =>
    own.sort((a, b) => a.line.record.line - b.line.record.line),
  );
}
