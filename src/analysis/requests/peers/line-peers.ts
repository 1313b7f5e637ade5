/**
 * Prepares the request lines of logs for the peer comparison in `peer-rows.ts`. Each route is compared among the nodes
 * that log it, and among the upstream servers that answer it. `diagnosis/facts/requests.ts` uses the resulting rows.
 */

import { memoize } from '#common/collections';
import { contains } from '#common/interval';
import type { Difference } from '../difference.ts';
import type { RequestProblem } from '../problems/problem.ts';
import type { RequestLines } from '../problems/request-lines.ts';
import { familyOfName, isGroupLabel } from './names.ts';
import type { Comparison, Worker } from './peer-rows.ts';
import { peerRows } from './peer-rows.ts';

/**
 * The budget of label values to read for all routes, since each value may need a parse. A route with 10,000 lines and 2
 * labels uses 20,000. A route with more lines than the remaining budget is compared without labels.
 */
const MAX_LABELS_READ = 50_000;

/** @param problems the problems that are already reported, which may explain why a node differs */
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
