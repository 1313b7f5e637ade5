/** Compares the request lines of each route among the nodes that log it, and among the upstreams that answer it. */

import { memoize } from '#common/collections';
import { contains } from '#common/interval';
import type { Difference } from '../difference.ts';
import type { RequestProblem } from '../problems/problem.ts';
import type { RequestLines } from '../problems/request-lines.ts';
import { familyOfName, isGroupLabel } from './names.ts';
import type { Comparison, Worker } from './peer-rows.ts';
import { peerRows } from './peer-rows.ts';

/** A label of a line may take a parse, so no more values than this are read. */
const MAX_LABELS_READ = 50_000;

/** @param problems those that are told already */
export function linePeerRows(lines: RequestLines, problems: readonly RequestProblem[]): Difference[] {
  const { table, map, kindOf, serviceOf } = lines;
  const workers = new Map<string, Worker>();
  const workerOf = (name: string, labels: Worker['labels']): Worker => {
    const key = labels.reduce((text, label) => `${text}\n${label.name}=${label.value}`, name);
    const worker = workers.getOrInsertComputed(key, () => ({ name, service: serviceOf(name), labels }));
    return worker;
  };
  const nameOf = memoize((upstream: string) => map.nameOf(upstream));
  let unread = MAX_LABELS_READ;
  const labelReader = (rows: readonly number[]): ((row: number) => Worker['labels']) => {
    const names = rows.length <= unread ? lines.fieldNames(rows[0] ?? 0).filter(isGroupLabel) : [];
    unread -= rows.length * names.length;
    return (row) =>
      names.flatMap((name) => {
        const value = lines.field(name)(row);
        return value === undefined ? [] : { name, value };
      });
  };
  const routes = Map.groupBy(lines.byOperation, ([{ name }, [row = 0]]) => {
    const { writer, called = '' } = kindOf(row);
    return [familyOfName(writer), familyOfName(called), name].join('\n');
  });
  const comparisons = [...routes.values()].flatMap((route): Comparison<number>[] => {
    const [operation, items] = [route[0]?.[0].name ?? '', route.flatMap(([, rows]) => Array.from(rows))];
    // Without a route, nothing shows that the requests are alike.
    if (operation === '') return [];
    const labelsOf = labelReader(items);
    const byNode = (row: number): Worker | undefined => {
      const { node } = kindOf(row);
      return node === undefined ? undefined : workerOf(node, labelsOf(row));
    };
    const byUpstream = (row: number): Worker | undefined => {
      const { upstream } = kindOf(row);
      return upstream === undefined ? undefined : workerOf(nameOf(upstream), []);
    };
    return [byNode, byUpstream].map((find) => ({ operation, items, workerOf: find }));
  });
  const onsets = problems.flatMap(({ before, period }) => (before?.all ? period : []));
  return peerRows(comparisons, {
    durationOf: lines.durationOf,
    hasFailed: (row) => kindOf(row).outcome === 'failed',
    placeOf: lines.placeOf,
    isOfProblem: (rows) =>
      onsets.some(
        (period) => 2 * rows.filter((row) => contains(period, table.timeOf(row))).length > rows.length,
      ),
  });
}
