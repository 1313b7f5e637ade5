/** Words who lost whom. */

import { distinct } from '../../../common/collections.ts';

import { lengthOf } from '../../../common/interval.ts';
import { listAndCount } from '../../../common/shorten.ts';
import { COMPLAINT } from '../../run/gravity.ts';
import { lastsToEnd, type NodeLog, type Run } from '../../run/run.ts';
import type { Statement } from '../../run/statement.ts';
import { countBefore, rowsWithin } from '../../run/time-order.ts';
import { LOSS_SIGNALS } from './complaints.ts';
import { type Loss, reportersOf } from './losses.ts';

import { hasSignal } from './signal-rows.ts';

const HARM = { bySeveral: 0.7, byOne: 0.45 };
/** What one node alone says makes an incident if it says it this often and for this long. */
const LASTING = { rows: 3, ms: 10_000 };
/** Complaints that fill this share of the logs have no onset, and may be how the system always runs. */
const THROUGHOUT = 0.8;
/** Clocks differ, and a node that returns logs before its peers notice. */
const MARGIN_MS = 2_000;
const PROBLEMS_SHOWN = 3;

export const NAMES_SHOWN = 3;

export function describeLoss(run: Run, loss: Loss): Statement {
  const { peer, period, rows } = loss;
  const node = run.nodes.find(({ name }) => name === peer);
  const reporters = reportersOf(loss);
  const sentence = whoLost(run, loss, peer);
  const clauses = [
    sentence,
    describeSequel(run, loss),
    node && describePeer(run, node, loss),
    node && describeBystanders(run, loss),
  ];
  const harm = harmOf(run, loss);
  return {
    topic: 'links',
    text: clauses.filter(Boolean).join('; '),
    place: run.placeOf(rows[0] ?? 0),
    period,
    nodes: [peer, ...reporters],
    failure: harm === undefined ? undefined : { sentence, harm },
  };
}

/** `db-1, db-2 lost db-3 at 14:02:10 (no route) and had it back at 14:02:41` */
export function whoLost(run: Run, loss: Loss, peer: string): string {
  const { period, rows, returnMs } = loss;
  const clock = run.clock;
  const who = `${listAndCount(reportersOf(loss), NAMES_SHOWN) || 'The process'} lost ${peer}`;
  const [start, how] = [clock.at(period.startMs), describeProblems(loss)];
  if (!isWhole(loss)) return `${who} at ${start}${how}`;
  if (returnMs !== undefined) return `${who} at ${start}${how} and had it back at ${clock.at(returnMs)}`;
  return `${who} ${lastsToEnd(run, rows) ? `from ${start} until the end of the logs` : clock.during(period)}${how}`;
}

function isWhole({ spells }: Loss): boolean {
  return spells.every(({ link }) => link.isWhole);
}

function harmOf(run: Run, loss: Loss): number | undefined {
  const { rows, period, answers, returnMs = period.endMs } = loss;
  if (run.period === undefined || lengthOf(period) >= THROUGHOUT * lengthOf(run.period)) return undefined;
  if (reportersOf(loss).length > 1) return HARM.bySeveral;
  const isLasting = rows.length >= LASTING.rows && returnMs - period.startMs >= LASTING.ms;
  const isComplaint = rows.some((row) => run.kindOf(row).gravity > COMPLAINT);
  return answers.length > 0 || (isLasting && isComplaint) ? HARM.byOne : undefined;
}

function describeProblems({ problems }: Loss): string {
  const hasExactTimeout = problems.some((problem) => problem.endsWith(' timeout'));
  const telling = problems.filter(
    (problem) => problem !== 'unreachable' && (problem !== 'timeout' || !hasExactTimeout),
  );
  return telling.length > 0 ? ` (${telling.slice(0, PROBLEMS_SHOWN).join(', ')})` : '';
}

/** What the lost node did meanwhile tells a cut link from a pause or a crash. */
function describePeer(run: Run, { name, rows }: NodeLog, loss: Loss): string | undefined {
  const { table } = run;
  const { period, answers, returnMs = period.endMs } = loss;
  const during = { startMs: period.startMs + MARGIN_MS, endMs: returnMs - MARGIN_MS };
  const lost = distinct(answers.map(({ link }) => link.to));
  const mutual = lost.length > 0 ? `${name} also lost ${listAndCount(lost, NAMES_SHOWN)}` : undefined;
  if (lengthOf(during) < MARGIN_MS) return mutual;
  if (rowsWithin(table, rows, during).length > 0) return mutual ?? `${name} logged meanwhile`;
  const at = countBefore(table, rows, during.startMs);
  const [startMs, endMs] = [table.timeOf(rows[at - 1] ?? -1), table.timeOf(rows[at] ?? -1)];
  const clock = run.clock;
  if (Number.isNaN(startMs) || !run.isWhole) return mutual;
  return `${name} logged nothing ${Number.isNaN(endMs) ? `after ${clock.at(startMs)}` : clock.during({ startMs, endMs })}`;
}

/** The other replicas of the lost node that complained of no connection at all, though their logs cover the time. */
function describeBystanders(run: Run, loss: Loss): string | undefined {
  const { map } = run.loaded.inputs;
  const involved = new Set([loss.peer, ...reportersOf(loss)]);
  const service = map.serviceOf(loss.peer);
  if (!reportersOf(loss).some((name) => map.serviceOf(name) === service)) return undefined;
  const calm = run.nodes.flatMap(({ name, rows }) => {
    if (name === undefined || involved.has(name) || map.serviceOf(name) !== service) return [];
    const during = rowsWithin(run.table, rows, loss.period);
    return during.length > 0 && !during.some((row) => hasSignal(run, row, LOSS_SIGNALS)) ? name : [];
  });
  return calm.length > 0 ? `${listAndCount(calm, NAMES_SHOWN)} reported no loss` : undefined;
}

/** For a loss without a known end. A line that is logged once says nothing about how long it lasted. */
function describeSequel(run: Run, loss: Loss): string | undefined {
  const { returnMs, period, rows, problems } = loss;
  if (returnMs !== undefined || !isWhole(loss) || lastsToEnd(run, rows)) return undefined;
  if (loss.spells.some((spell) => spell.rows.at(-1) !== spell.link.complaints.at(-1))) return 'again later';
  const wasRetried =
    lengthOf(period) >= LASTING.ms / 2 && problems.some((problem) => problem !== 'unreachable');
  const leftMs = (run.period?.endMs ?? 0) - period.endMs;
  return wasRetried && leftMs >= LASTING.ms ? 'then the complaints stop' : 'no recovery seen';
}
