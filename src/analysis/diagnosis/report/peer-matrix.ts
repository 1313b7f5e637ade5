/**
 * Builds the report's table of connection problems, with a row for each node that logged one and a column for
 * each peer.
 */

import { distinct } from '#common/collections';
import type { Block, Inline } from '#reports/document';
import type { ReportDraft } from './draft.ts';

const MAX_ROWS = 12;
const MAX_COLUMNS = 8;

/** Who could not reach whom. A few nodes get a square matrix, in which a one-way problem shows as asymmetry. */
export function peerMatrix({ answer: { peers = [] }, clock }: ReportDraft): Block[] {
  if (peers.length === 0) return [];
  const everyone = distinct(peers.flatMap(({ from, to }) => [from, to]));
  const axis = (key: 'from' | 'to', limit: number): string[] =>
    (everyone.length <= MAX_COLUMNS ? everyone : distinct(peers.map((peer) => peer[key])))
      .slice(0, limit)
      .sort(new Intl.Collator('en', { numeric: true }).compare);
  const [rows, columns] = [axis('from', MAX_ROWS), axis('to', MAX_COLUMNS)];
  const cell = (from: string, to: string): Inline[] => {
    const reports = peers.filter((peer) => peer.from === from && peer.to === to);
    if (reports.length === 0) return [{ faint: from === to ? '' : '·' }];
    return reports.flatMap(({ problem, count }, index): Inline[] => [
      index > 0 ? ' ' : '',
      { badge: `${problem} ${count}×`, tone: 'critical' },
    ]);
  };
  const outside = peers.filter(({ from, to }) => !rows.includes(from) || !columns.includes(to)).length;
  const note = outside > 0 ? ` ${outside} more are only in the list below.` : '';
  return [
    {
      paragraph: {
        faint: `Each row is the node that logged the problem. A dot means that it logged none.${note}`,
      },
    },
    {
      head: ['From \\ to', ...columns],
      table: rows.map((from) => [{ strong: from }, ...columns.map((to) => cell(from, to))]),
    },
    {
      summary: 'When each problem was logged',
      folded: [
        {
          head: ['From', 'To', 'Problem', 'Count', 'First', 'Last'],
          table: peers.map(({ from, to, problem, count, time, last }) => [
            from,
            to,
            problem,
            String(count),
            clock(time),
            clock(last),
          ]),
        },
      ],
    },
  ];
}
