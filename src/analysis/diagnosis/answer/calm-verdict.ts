/**
 * Writes the verdict, the opening sentences of an answer, for a run without an incident. An all-clear says
 * that nothing failed, and is given only if the input could have shown a failure. A complaint is a log line
 * that is a warning or worse, and a kind is a group of similar lines.
 */

import { isWordedAsFailure } from '#catalog/signals/failure-words';
import { distinct, maxBy } from '#common/collections';
import { sum, sumBy } from '#common/counting';
import { grouped } from '#common/format-numbers';
import { contains } from '#common/interval';
import { counted, plural } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import { periodOf, timedRows } from '#common/time-order';
import { findRisingValue } from '#telemetry/table/rising-value';
import type { Behavior, Change } from '../changes/change.ts';
import { byStart, isBackground, isComplaint, isFailure, withoutStackLines } from '../changes/change.ts';
import type { Shift } from '../changes/shifts.ts';
import { isLastingRise, valueWithUnit } from '../changes/shifts.ts';
import { untilLastRise } from '../changes/totals.ts';
import type { FactOf } from '../observed.ts';
import { factsOf } from '../observed.ts';
import { AFTERMATH_MS } from '../problems/causes.ts';
import type { Judged } from '../problems/judge.ts';
import { askedRows, describeAskedTime } from '../run/asked-time.ts';
import { COMPLAINT } from '../run/error-score.ts';
import { isPhase } from '../run/observations.ts';
import { recordsOf } from '../run/omitted.ts';
import type { Run } from '../run/run.ts';
import { blindSpotOf, lackOfEvidence } from './blind-spots.ts';
import { countsOf, describeAmount } from './coverage.ts';
import type { RowWriter } from './row-writer.ts';
import { describeFact, sectionOf } from './sentences/describe-fact.ts';
import { describeShare } from './sentences/spread.ts';
import { during, quoted, SHORT_QUOTE_CHARS } from './sentences/wording.ts';
import { typicalRow } from './value-split.ts';

const EXCUSES: Partial<Record<Behavior, string>> = {
  usual: 'in the baseline too',
  expected: 'as expected',
  'start-up': 'at a logged start',
  teardown: 'after a logged stop',
  'planned restart': 'during a planned restart',
  injected: 'during an injected fault',
};
/** Healthy logs have a few lines such as `INFO read from socket failed`. One in 500 records is minor, and one in ten is not. */
const MIN_WORDED_SHARE = 0.1;
const UNKNOWN_HARM =
  'the logs do not tell whether that did harm. Read those lines, or pass a healthy run as the baseline';
/** Facts that rule out "No failure", although they may have done no harm. */
const NOTABLE = ['downtime', 'loss', 'work', 'request-change', 'silent-node', 'growth'] as const;

/** Whether the time in question has nothing that could show a failure. */
export function isEmpty(judged: Judged): boolean {
  const { run, question } = judged;
  const { failedSpans: _, ...counts } = countsOf(judged);
  return askedRows(run, question, run.rows).length + sum(Object.values(counts)) === 0;
}

/** @param isDoubtful whether the verdict has already said something that rules out an all-clear */
export function describeCalm(judged: Judged, isDoubtful: boolean, writer: RowWriter): string[] {
  const { run, question, metrics } = judged;
  const rise = judged.shifts.find(isLastingRise);
  if (rise !== undefined) return [`No error stands out, but ${describeRise(rise, writer)}`];
  const apart = judged.facts.find((fact) => sectionOf(fact) === 'peers');
  if (apart !== undefined) return [`No error stands out, but ${describeFact(run, apart).sentence}`];
  const noticed = factsOf(judged, 'downtime', 'leaders').find((fact) => isNoticed(judged, fact));
  if (noticed !== undefined) return [`No error stands out. ${describeFact(run, noticed).sentence}`];
  const amount =
    `${describeAmount(judged, askedRows(run, question, run.rows))} ${describeAskedTime(question)}`.trim();
  const change = run.rows.length === 0 && metrics.doubtful && describeFact(run, metrics.doubtful).row;
  const blindSpot =
    blindSpotOf(judged) ??
    (change &&
      `the metrics do not tell whether this did harm: ${change}. Add the logs or spans of that time`);
  if (isEmpty(judged) && !isDoubtful && !blindSpot)
    return [
      `Undecided: the input has no records ${describeAskedTime(question)}`.trim(),
      'Pass files that cover the time of the problem',
    ];
  const complaints = complaintsOf(judged);
  const begun = describeRisingValue(judged, complaints);
  if (begun !== undefined) return [begun];
  const [excused = [], steady = []] = [true, false].map((isExcused) =>
    complaints.filter((complaint) => isFailure(complaint) && complaint.behavior in EXCUSES === isExcused),
  );
  const { failedSpans = 0 } = countsOf(judged);
  const { areFailuresUsual, rejectedSpans } = judged.requests;
  const notable = [...factsOf(judged, ...NOTABLE), metrics.doubtful ?? []].flat().slice(0, 1);
  const rejections =
    rejectedSpans > 0
      ? [`${counted(rejectedSpans, 'span has', 'spans have')} a 4xx status or its gRPC equal`]
      : [];
  const records = (listed: readonly Change[]): number => sumBy(listed, ({ rows }) => recordsOf(run, rows));
  const errors = (listed: readonly Change[]): string =>
    `${counted(records(listed), 'error')} ${plural(records(listed), 'occurs', 'occur')}`;
  const chief = maxBy(withoutStackLines(run, steady), ({ rows }) => rows.length);
  const share =
    chief &&
    question.period.startMs === -Infinity &&
    question.period.endMs === Infinity &&
    describeShare(judged, chief.rows);
  const { message } = factsOf(judged, 'failed-spans')[0]?.example ?? {};
  const spanQuote = message ? `, such as with "${quoteLine(message, SHORT_QUOTE_CHARS)}"` : '';
  const lesser = complaints.filter((complaint) => !isFailure(complaint));
  const failures = lesser.filter((complaint) => reportsFailure(judged, complaint));
  const isCommon = records(failures) >= MIN_WORDED_SHARE * askedRows(run, question, run.rows).length;
  const worded = isCommon || failures.some(({ log }) => judged.fit(log) > 0) ? failures : [];
  const found = [
    chief &&
      `${errors(steady)} throughout, ${steady.length > 1 ? 'most often ' : ''}like ${quoted(run, typicalRow(run, chief), SHORT_QUOTE_CHARS)}${share ? ` (${share})` : ''}`,
    failedSpans > 0 &&
      `${counted(failedSpans, 'span')} failed${areFailuresUsual ? ', as in the baseline' : spanQuote}`,
    excused.length > 0 &&
      `${errors(excused)} ${distinct(excused.map(({ behavior }) => EXCUSES[behavior])).join(' or ')}`,
    describeWorded(judged, worded),
  ].filter(Boolean);
  const isClean = complaints.length + failedSpans + notable.length === 0;
  const clauses = [
    ...found,
    steady.length + excused.length + worded.length === 0 && run.rows.length > 0 && 'no errors',
    worded.length === 0 && run.rows.length > 0 && describeWarnings(run, lesser),
  ];
  const told = isClean && run.rows.length > 0 ? 'no errors or warnings' : clauses.filter(Boolean).join('; ');
  if (isDoubtful)
    return [
      found.length > 0
        ? `In the ${amount} that could be read, ${found.join('; ')}`
        : `Nothing stands out in the ${amount} that could be read`,
    ];
  const undecided = (lack: string): string =>
    `Undecided: in ${amount}, ${told || 'nothing stands out'}. But ${lack}`;
  if (blindSpot) return [undecided(blindSpot)];
  const notes = isClean ? rejections : notable.map((fact) => `Unusual: ${describeFact(run, fact).sentence}`);
  if (chief || (failedSpans > 0 && !areFailuresUsual)) return [`No change in ${amount}: ${told}`, ...notes];
  const lack = worded.length > 0 ? UNKNOWN_HARM : lackOfEvidence(judged);
  const allClear = `${isClean ? 'No failure found' : 'No incident'} in ${amount}${told && `: ${told}`}`;
  return [lack === undefined ? allClear : undecided(lack), ...notes];
}

/** Whether a complaint that is no error rules out an all-clear. Milder words than `failed`, such as `lost`, must fit the symptom. */
function reportsFailure({ fit }: Judged, { log, behavior }: Change): boolean {
  if (behavior in EXCUSES) return false;
  return log.saysFailed === true || (fit(log) > 0 && isWordedAsFailure(log.kind.template));
}

/** Quotes the kind that best fits the symptom, or else the most frequent. */
function describeWorded({ run, fit }: Judged, worded: readonly Change[]): string | undefined {
  const [chief] = withoutStackLines(run, worded).toSorted(
    (a, b) => fit(b.log) - fit(a.log) || b.rows.length - a.rows.length,
  );
  if (chief === undefined) return undefined;
  const all = sumBy(worded, ({ rows }) => recordsOf(run, rows));
  const part = worded.length > 1 ? `${grouped(recordsOf(run, chief.rows))} ` : '';
  return `${counted(all, 'line')} below the error level ${plural(all, 'reports', 'report')} a failure, ${part}like ${quoted(run, typicalRow(run, chief), SHORT_QUOTE_CHARS)}${during(run, chief.period)}`;
}

/** Whether a new warning begins or ends at a silence or an election. Alone, each is part of many healthy runs. */
function isNoticed({ changes }: Judged, fact: FactOf<'downtime' | 'leaders'>): boolean {
  const periods =
    fact.type === 'leaders'
      ? fact.leadership.electionsMs.map((timeMs) => ({ startMs: timeMs, endMs: timeMs }))
      : [fact.downtime].flatMap(({ type, period }) => (type === 'silence' ? period : []));
  const fresh = changes.filter((change) => isComplaint(change) && !isBackground(change));
  const times = fresh.flatMap(({ period }) => (period ? [period.startMs, period.endMs] : []));
  return periods.some((period) => times.some((timeMs) => contains(period, timeMs, AFTERMATH_MS)));
}

/**
 * The kinds of complaint, each with its records in the time in question. A kind that surges at another time
 * counts as steady.
 */
function complaintsOf({ run, question, changes, tests }: Judged): Change[] {
  const byKind = new Map(changes.map((change) => [change.log, change]));
  return run.kinds.flatMap((log): Change | [] => {
    const { behavior = 'steady', rows: kindRows = untilLastRise(run, log) ?? log.rows } =
      byKind.get(log) ?? {};
    const rows = log.errorScore >= COMPLAINT ? askedRows(run, question, kindRows) : undefined;
    return rows?.length && !rows.every(tests.isOfRunner)
      ? { behavior, log, rows, period: periodOf(run.table, rows) }
      : [];
  });
}

/** An error may keep its rate although one user, host or code has begun to get it. */
function describeRisingValue({ run, baseline }: Judged, complaints: readonly Change[]): string | undefined {
  const [rising] = complaints
    .values()
    .filter((complaint) => isFailure(complaint) && !isPhase(complaint.behavior) && run.omitted.records === 0)
    .flatMap(({ log, rows }) => {
      const usual = baseline?.like?.(log);
      const before = baseline?.run && usual && { access: baseline.run.access, rows: usual.rows };
      return [findRisingValue({ access: run.access, rows: timedRows(run.table, rows) }, before) ?? []].flat();
    });
  if (rising === undefined) return undefined;
  const { text, rows, period, earlier } = rising;
  const value = text === undefined ? 'it' : `"${quoteLine(text, SHORT_QUOTE_CHARS)}"`;
  return `One value has begun to fail: ${value} is in ${counted(rows.length, 'line')} like ${quoted(run, rows[0] ?? 0, SHORT_QUOTE_CHARS)} ${run.clock.during(period)}, and in ${grouped(earlier.having)} of the ${grouped(earlier.all)} before`;
}

function describeWarnings(run: Run, warnings: readonly Change[]): string {
  const fresh = warnings.filter(({ behavior }) => behavior === 'new' || behavior === 'surge').sort(byStart);
  const [first] = fresh;
  if (first?.period === undefined) return 'no new warnings';
  const records = sumBy(fresh, ({ rows }) => recordsOf(run, rows));
  const example = quoted(run, typicalRow(run, first), SHORT_QUOTE_CHARS);
  return `${counted(records, 'new warning')}, the first at ${run.clock.at(first.period.startMs)}, like ${example}`;
}

function describeRise(shift: Shift, writer: RowWriter): string {
  const { label, rows, period, before, during } = shift;
  const names = writer.names(rows);
  const medians = `${valueWithUnit(during, shift)} ${writer.clock.during(period)}, and ${valueWithUnit(before, shift)} before`;
  return `the median of "${label}"${names && ` on ${names}`} was ${medians}`;
}
