/**
 * Builds two fields of an answer: `peers` (who could not reach whom) and `timeline` (starts, stops, silences
 * and leaders). The most important rows come first, since a long list is cut at its end.
 */

import { duration } from '#common/format-numbers';
import { lengthOf } from '#common/interval';
import { iso } from '#common/iso';
import type { ClusterFacts } from '../facts/cluster/cluster.ts';
import { problemOf } from '../facts/cluster/complaints.ts';
import type { Lifetime } from '../facts/cluster/lifetimes.ts';
import type { Loss } from '../facts/cluster/losses.ts';
import type { Place, Run } from '../run/run.ts';

interface PeerRow {
  readonly from: string;
  readonly to: string;
  readonly problem: string;
  readonly count: number;
  readonly time: string;
  readonly last: string;
}

interface TimelineRow extends Place {
  readonly time: string;
  readonly node: string;
  readonly event: string;
}

const MAX_ROWS = 100;

export function peerRows(run: Run, losses: readonly Loss[]): PeerRow[] {
  const reports = new Set(losses.flatMap((loss) => [...loss.reports, ...loss.answers]));
  const timeOf = (row: number | undefined): string => iso(run.table.timeOf(row ?? 0));
  return [...reports].slice(0, MAX_ROWS).flatMap(({ link: { from, to }, rows }) =>
    [...Map.groupBy(rows, (row) => problemOf(run, row))].flatMap(([problem, problemRows]) =>
      from.name === undefined || problem === undefined
        ? []
        : {
            from: from.name,
            to,
            problem,
            count: problemRows.length,
            time: timeOf(problemRows[0]),
            last: timeOf(problemRows.at(-1)),
          },
    ),
  );
}

export function timelineRows(run: Run, { lifetimes, downtimes, leaderships }: ClusterFacts): TimelineRow[] {
  const tenures = leaderships.flatMap((leadership) => leadership.tenures);
  const rowOf = (node: string | undefined, row: number, event: string): TimelineRow[] =>
    node === undefined ? [] : [{ time: iso(run.table.timeOf(row)), node, event, ...run.placeOf(row) }];
  const restartsOf = ({ node, end, next }: Lifetime): TimelineRow[] => [
    ...(end ? rowOf(node.name, end.row, end.how === 'stop' ? 'stopped' : 'ended with an error') : []),
    ...(next?.start ? rowOf(node.name, next.start.row, 'started again') : []),
  ];
  const troubled = new Set(downtimes.map(({ node }) => node));
  const restarted = new Set(lifetimes.map(({ next }) => next));
  return [
    ...lifetimes.filter(({ node }) => troubled.has(node)).flatMap(restartsOf),
    ...downtimes.flatMap(({ type, node, row, period }) =>
      type === 'silence' ? rowOf(node.name, row, `logged nothing for ${duration(lengthOf(period))}`) : [],
    ),
    ...tenures.flatMap(({ leader, row, term, startMs }) =>
      startMs === undefined
        ? []
        : rowOf(leader, row, term === undefined ? 'leader' : `leader in term ${term}`),
    ),
    ...lifetimes.filter(({ node }) => !troubled.has(node)).flatMap(restartsOf),
    ...lifetimes.flatMap((lifetime) =>
      lifetime.start && !restarted.has(lifetime)
        ? rowOf(lifetime.node.name, lifetime.start.row, 'started')
        : [],
    ),
  ].slice(0, MAX_ROWS);
}
