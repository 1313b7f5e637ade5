/** The `peers` and the `timeline` of an answer. The most important rows come first, since a long list is cut at its end. */

import { groupBy } from '../../../common/collections.ts';
import { duration } from '../../../common/format-numbers.ts';
import { lengthOf } from '../../../common/interval.ts';
import { iso } from '../../../common/iso.ts';
import type { Place, Run } from '../../run/run.ts';
import { problemOf } from './complaints.ts';
import type { Downtime } from './downtimes.ts';
import type { Life } from './lives.ts';
import type { Loss } from './losses.ts';
import type { Reign } from './reigns.ts';

export interface PeerRow {
  readonly from: string;
  readonly to: string;
  readonly problem: string;
  readonly count: number;
  readonly time: string;
  readonly last: string;
}

export interface TimelineRow extends Place {
  readonly time: string;
  readonly node: string;
  readonly event: string;
}

const MAX_ROWS = 100;

export function peerRows(run: Run, losses: readonly Loss[]): PeerRow[] {
  const spells = new Set(losses.flatMap((loss) => [...loss.spells, ...loss.answers]));
  const timeOf = (row: number | undefined): string => iso(run.table.timeOf(row ?? 0));
  return [...spells].slice(0, MAX_ROWS).flatMap(({ link: { from, to }, rows }) =>
    [...groupBy(rows, (row) => problemOf(run, row))].flatMap(([problem, own]) =>
      from.name === undefined || problem === undefined
        ? []
        : {
            from: from.name,
            to,
            problem,
            count: own.length,
            time: timeOf(own[0]),
            last: timeOf(own.at(-1)),
          },
    ),
  );
}

export function timelineRows(
  run: Run,
  lives: readonly Life[],
  downtimes: readonly Downtime[],
  reigns: readonly Reign[],
): TimelineRow[] {
  const rowOf = (node: string | undefined, row: number, event: string): TimelineRow[] =>
    node === undefined ? [] : [{ time: iso(run.table.timeOf(row)), node, event, ...run.placeOf(row) }];
  const restartsOf = ({ node, end, next }: Life): TimelineRow[] => [
    ...(end ? rowOf(node.name, end.row, end.how === 'stop' ? 'stopped' : 'ended with an error') : []),
    ...(next?.start
      ? rowOf(node.name, next.start.row, end ? 'started again' : 'started again without a shutdown')
      : []),
  ];
  const troubled = new Set(downtimes.map(({ node }) => node));
  const restarted = new Set(lives.map(({ next }) => next));
  return [
    ...lives.filter(({ node }) => troubled.has(node)).flatMap(restartsOf),
    ...downtimes.flatMap(({ type, node, row, period }) =>
      type === 'silence' ? rowOf(node.name, row, `logged nothing for ${duration(lengthOf(period))}`) : [],
    ),
    ...reigns.flatMap(({ leader, row, term, startMs }) =>
      startMs === undefined
        ? []
        : rowOf(leader, row, term === undefined ? 'leader' : `leader in term ${term}`),
    ),
    ...lives.filter(({ node }) => !troubled.has(node)).flatMap(restartsOf),
    ...lives.flatMap((life) =>
      life.start && !restarted.has(life) ? rowOf(life.node.name, life.start.row, 'started') : [],
    ),
  ].slice(0, MAX_ROWS);
}
