/** Compares the request lines of each route among the nodes that log it, and among the upstreams that answer it. */

import { groupBy, memoize } from '../../common/collections.ts';
import { contains } from '../../common/interval.ts';
import type { Difference } from '../difference.ts';
import type { RequestFault } from '../faults/fault.ts';
import type { RequestLines } from '../faults/request-lines.ts';
import { familyOfName } from './names.ts';
import type { Comparison, Worker } from './peer-rows.ts';
import { peerRows } from './peer-rows.ts';

/** The version of a line may take a parse, so it is read from no more lines than this. */
const MAX_VERSIONED = 50_000;

/** @param faults those that are told already */
export function linePeerRows(lines: RequestLines, faults: readonly RequestFault[]): Difference[] {
  const { table, map, kindOf, serviceOf } = lines;
  const workers = memoize((name: string) =>
    memoize((version: string | undefined): Worker => {
      const labels = version === undefined ? [] : [{ name: 'version', value: version }];
      return { name, service: serviceOf(name), labels };
    }),
  );
  const nameOf = memoize((upstream: string) => map.nameOf(upstream));
  let unread = MAX_VERSIONED;
  const versionsIn = (rows: readonly number[]): ReturnType<RequestLines['versionReader']> => {
    const read = rows.length <= unread ? lines.versionReader(rows[0] ?? 0) : undefined;
    if (read !== undefined) unread -= rows.length;
    return read;
  };
  const routes = groupBy(lines.byOperation, ([{ name }, [row = 0]]) => {
    const { writer, called = '' } = kindOf(row);
    return [familyOfName(writer), familyOfName(called), name].join('\n');
  });
  const comparisons = [...routes.values()].flatMap((own): Comparison<number>[] => {
    const [operation, items] = [own[0]?.[0].name ?? '', own.flatMap(([, rows]) => Array.from(rows))];
    // Without a route, nothing shows that the requests are alike.
    if (operation === '') return [];
    const versionOf = versionsIn(items);
    const byNode = (row: number): Worker | undefined => {
      const { node } = kindOf(row);
      return node === undefined ? undefined : workers(node)(versionOf?.(row));
    };
    const byUpstream = (row: number): Worker | undefined => {
      const { upstream } = kindOf(row);
      return upstream === undefined ? undefined : workers(nameOf(upstream))(undefined);
    };
    return [byNode, byUpstream].map((workerOf) => ({ operation, items, workerOf }));
  });
  const onsets = faults.flatMap(({ before, period }) => (before?.all ? period : []));
  return peerRows(comparisons, {
    durationOf: lines.durationOf,
    hasFailed: (row) => kindOf(row).outcome === 'failed',
    placeOf: lines.placeOf,
    isOfFault: (rows) =>
      onsets.some(
        (period) => 2 * rows.filter((row) => contains(period, table.timeOf(row))).length > rows.length,
      ),
  });
}
