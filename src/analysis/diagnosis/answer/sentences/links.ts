/**
 * Describes lost connections: the reporters, the count, and the first and last time. A loss is a period in
 * which other nodes, its reporters, logged that they could not reach a peer. A split is a partition into
 * sides.
 */

import { distinct } from '#common/collections';
import { sumBy } from '#common/counting';
import { listAndCount } from '#common/shorten';
import type { Loss } from '../../facts/cluster/losses.ts';
import { MIN_FLAPS, reportersOf } from '../../facts/cluster/losses.ts';
import type { Split } from '../../facts/cluster/splits.ts';
import type { FactOf } from '../../observed.ts';
import type { Run } from '../../run/run.ts';
import type { Wording } from './wording.ts';
import { nameAll, quoted, SHORT_QUOTE_CHARS, times } from './wording.ts';

const PROBLEMS_SHOWN = 3;
const SIDES_SHOWN = 5;

export function describeLoss(run: Run, { loss, uninvolved }: FactOf<'loss'>): Wording {
  const sentence = whoReported(run, loss, loss.peer);
  const clauses = [
    sentence,
    describeReturn(run, loss),
    describeAnswers(loss),
    describePeer(run, loss),
    uninvolved.length > 0 && `${nameAll(uninvolved)} reported no loss`,
    `first: ${quoted(run, loss.rows[0] ?? 0, SHORT_QUOTE_CHARS)}`,
  ];
  return { sentence, row: clauses.filter(Boolean).join('; ') };
}

export function describeSplit(run: Run, { sides, period }: Split): Wording {
  const names = listAndCount(sides, SIDES_SHOWN, (side) => `[${nameAll(side)}]`);
  const sentence = `${sides.length} sides reported each other ${run.clock.during(period)}: ${names}`;
  return { sentence, row: `${sentence}; no loss reported within a side` };
}

/** `db-1, db-2 reported db-3 (no route) 31 times from 14:02:10 to 14:02:41` */
export function whoReported(run: Run, loss: Loss, peer: string): string {
  const { period, rows, reports } = loss;
  const atLeast = reports.every(({ link }) => link.isWhole) ? '' : 'at least ';
  const others =
    sumBy(distinct(reports.map(({ link }) => link)), ({ complaints }) => complaints.length) - rows.length;
  const rest = others > 0 ? ` (${others} more besides)` : '';
  return `${nameAll(reportersOf(loss))} reported ${peer} (${describeProblems(loss)}) ${atLeast}${times(rows.length)} ${run.clock.during(period)}${rest}`;
}

function describeProblems({ problems }: Loss): string {
  const hasExactTimeout = problems.some((problem) => problem.endsWith(' timeout'));
  const telling = problems.filter(
    (problem) => problem !== 'unreachable' && (problem !== 'timeout' || !hasExactTimeout),
  );
  return telling.slice(0, PROBLEMS_SHOWN).join(', ') || 'unreachable';
}

function describeReturn({ clock }: Run, { reports, period, times: losses }: Loss): string {
  const back = reports.filter(({ returnMs = -Infinity }) => returnMs >= period.endMs);
  const lastMs = back.reduce((ms, { returnMs = ms }) => Math.max(ms, returnMs), -Infinity);
  return [
    losses >= MIN_FLAPS &&
      `the link was logged as up again ${reports.length > 1 ? 'up to ' : ''}${times(losses - 1)} in between`,
    back.length > 0 &&
      `the link from ${nameAll(reportersOf({ reports: back }))} was logged as up by ${clock.at(lastMs)}`,
  ]
    .filter(Boolean)
    .join('; ');
}

function describeAnswers({ peer, answers }: Loss): string | false {
  const [lost, count] = [
    distinct(answers.map(({ link }) => link.to)),
    sumBy(answers, ({ rows }) => rows.length),
  ];
  return count > 0 && `${peer} reported ${nameAll(lost)} ${times(count)}`;
}

function describePeer({ clock }: Run, { peer, answers, activity }: Loss): string | false {
  if (activity?.did === 'restart') return `${peer} logged a new start at ${clock.at(activity.startMs)}`;
  if (activity?.did !== 'nothing')
    return activity !== undefined && answers.length === 0 && `${peer} kept logging`;
  const { startMs, endMs } = activity;
  return `${peer} logged nothing ${endMs === undefined ? `after ${clock.at(startMs)}` : clock.during({ startMs, endMs })}`;
}
