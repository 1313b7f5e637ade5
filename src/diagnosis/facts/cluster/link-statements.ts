/** Words who lost whom. */

import { distinct } from '../../../common/collections.ts';
import { lengthOf } from '../../../common/interval.ts';
import { listAndCount } from '../../../common/shorten.ts';
import { quoteRecord } from '../../../table/quote-record.ts';
import { COMPLAINT } from '../../run/gravity.ts';
import { lastsToEnd, type Run } from '../../run/run.ts';
import type { Statement } from '../../run/statement.ts';
import { type Loss, reportersOf } from './losses.ts';
import { type Split, uninvolvedReplicas } from './splits.ts';

const HARM = { split: 0.8, bySeveral: 0.7, byOne: 0.45 };
/** What one node alone says makes an incident if it says it this often and for this long. */
const LASTING = { rows: 3, ms: 10_000 };
/** Complaints that begin in this first share of the logs and fill that share of them may be how the system always runs. */
const THROUGHOUT = { start: 0.1, length: 0.8 };
/** A single return between complaints may be no more than a new entry in a list of members. */
export const MIN_FLAPS = 3;
const PROBLEMS_SHOWN = 3;
const SIDES_SHOWN = 5;
const QUOTE_CHARS = 140;

export const NAMES_SHOWN = 3;

export function describeLoss(
  run: Run,
  loss: Loss,
  losses: readonly Loss[],
  splits: readonly Split[],
): Statement {
  const split = splits.find((other) => other.losses.includes(loss));
  const { peer, period, rows } = loss;
  const reporters = reportersOf(loss);
  const sentence = whoLost(run, loss, peer);
  const side = split?.sides.length === 2 ? split.sides.find((own) => !own.includes(peer)) : undefined;
  const calm = uninvolvedReplicas(run, loss, losses);
  const clauses = [
    sentence,
    describeSequel(run, loss),
    describePeer(run, loss),
    side && side.length > 1 && `no loss reported among ${listAndCount(side, NAMES_SHOWN)}`,
    calm.length > 0 && `${listAndCount(calm, NAMES_SHOWN)} reported no loss`,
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

/** Adds the first complaint, which is the line that the statement cites. */
export function withQuote(run: Run, { rows }: Loss, statement: Statement): Statement {
  const quote = quoteRecord(run.access.reader.event(rows[0] ?? 0), QUOTE_CHARS);
  return { ...statement, text: `${statement.text}; first: "${quote}"` };
}

/** Undefined if one node was cut off, since the row of its loss says all. */
export function describeSplit(run: Run, { sides, losses, period }: Split): Statement | undefined {
  if (losses.length < 2) return undefined;
  const names = listAndCount(sides, SIDES_SHOWN, (side) => `[${listAndCount(side, NAMES_SHOWN)}]`);
  const sentence = `${sides.length} sides lost each other ${run.clock.during(period)}: ${names}`;
  return {
    topic: 'links',
    text: `${sentence}; no loss reported within a side`,
    place: run.placeOf(losses[0]?.rows[0] ?? 0),
    period,
    nodes: sides.toReversed().flat(),
    failure: { sentence, harm: HARM.split },
  };
}

/** `db-1, db-2 lost db-3 at 14:02:10 (no route) and had it back at 14:02:41` */
export function whoLost(run: Run, loss: Loss, peer: string): string {
  const { period, rows, returnMs, times } = loss;
  const clock = run.clock;
  const who = `${listAndCount(reportersOf(loss), NAMES_SHOWN) || 'The process'} lost ${peer}`;
  const [start, how] = [clock.at(period.startMs), describeProblems(loss)];
  if (!isWhole(loss)) return `${who} at ${start}${how}`;
  if (times >= MIN_FLAPS) {
    const back = returnMs === undefined ? '' : ` and last had it back at ${clock.at(returnMs)}`;
    return `${who} ${loss.reports.length > 1 ? 'up to ' : ''}${times} times ${clock.during(period)}${how}${back}`;
  }
  if (returnMs !== undefined) return `${who} at ${start}${how} and had it back at ${clock.at(returnMs)}`;
  return `${who} ${lastsToEnd(run, rows) ? `from ${start} until the end of the logs` : clock.during(period)}${how}`;
}

function isWhole({ reports }: Loss): boolean {
  return reports.every(({ link }) => link.isWhole);
}

function harmOf(run: Run, loss: Loss): number | undefined {
  const { rows, period, answers, returnMs = period.endMs } = loss;
  if (run.period === undefined) return undefined;
  const hasOnset = period.startMs - run.period.startMs > THROUGHOUT.start * lengthOf(run.period);
  if (!hasOnset && lengthOf(period) >= THROUGHOUT.length * lengthOf(run.period)) return undefined;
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

function describePeer({ clock }: Run, { peer, answers, activity }: Loss): string | undefined {
  const restartMs = activity?.did === 'restart' ? activity.startMs : Infinity;
  const lost = distinct(answers.flatMap(({ link, period }) => (period.startMs < restartMs ? link.to : [])));
  const mutual = lost.length > 0 ? `also lost ${listAndCount(lost, NAMES_SHOWN)}` : undefined;
  if (restartMs < Infinity)
    return `${peer} ${mutual ? `${mutual}, and ` : ''}started again at ${clock.at(restartMs)}`;
  if (activity?.did === 'nothing') {
    const { startMs, endMs } = activity;
    return `${peer} logged nothing ${endMs === undefined ? `after ${clock.at(startMs)}` : clock.during({ startMs, endMs })}`;
  }
  if (mutual) return `${peer} ${mutual}`;
  return activity && `${peer} kept logging`;
}

/** For a loss without a known end. A line that is logged once says nothing about how long it lasted. */
function describeSequel(run: Run, loss: Loss): string | undefined {
  const { returnMs, period, rows, problems, reports, activity } = loss;
  if (returnMs !== undefined || !isWhole(loss) || lastsToEnd(run, rows)) return undefined;
  if (reports.some(({ link }) => run.table.timeOf(link.complaints.at(-1) ?? 0) > period.endMs))
    return 'again later';
  if (activity?.did === 'restart') return undefined;
  const { link, returnMs: backMs } = reports.find((report) => (report.returnMs ?? 0) >= period.endMs) ?? {};
  if (backMs !== undefined) return `${link?.from.name} had it back at ${run.clock.at(backMs)}`;
  const wasRetried =
    lengthOf(period) >= LASTING.ms / 2 && problems.some((problem) => problem !== 'unreachable');
  const leftMs = (run.period?.endMs ?? 0) - period.endMs;
  return wasRetried && leftMs >= LASTING.ms ? 'then the complaints stop' : 'no recovery seen';
}
