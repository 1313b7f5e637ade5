/** The one or two sentences that open an answer: what fails, where, since when and how much. */

import { distinct } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { counted } from '../../common/plural.ts';
import { truncateText } from '../../common/shorten.ts';
import { periodOf, type Rows } from '../../common/time-order.ts';
import type { Verification } from '../../differences/verification/verify.ts';
import { withoutSource } from '../../table/quote-record.ts';
import type { FindingRow } from '../answer-schema.ts';
import { byStart, type Change, firstRow, isComplaint, isError } from '../changes/change.ts';
import type { Episode } from '../changes/episodes.ts';
import type { Incident } from '../changes/incident.ts';
import { isLastingRise, type Shift } from '../changes/shifts.ts';
import { describeNormals } from '../memory/normals.ts';
import { askedRows, describeAskedTime } from '../run/asked-time.ts';
import { recordsOf } from '../run/omitted.ts';
import { failedCommands } from '../run/recordings.ts';
import { lastsToEnd } from '../run/run.ts';
import { blindSpotOf, countsOf, describeAmount, describeReduction, gapsOf } from './coverage.ts';
import type { Diagnosis } from './diagnosis.ts';
import { count, type RowWriter, valueWithUnit } from './row-writer.ts';

/** The page has the whole quote a few rows further down. */
const QUOTE_CHARS = { alone: 120, second: 90 };
const MAX_INCIDENT_CHARS = 320;
/** More records are not read to see whether they are all equal. */
const MAX_COMPARED = 200;
const GAPS_NAMED = 2;
/** An error comes before a fact unless it begins later by more than this. */
const SAME_MOMENT_MS = 1_000;

/** It has the words "root cause" only if it names one, so they get a hyphen where a quoted line has them. */
export function verdictOf(diagnosis: Diagnosis, writer: RowWriter): string {
  const verdict = describeRun(diagnosis, writer);
  const isNamed = diagnosis.findings.some(({ confirmed }) => confirmed);
  return isNamed ? verdict : verdict.replace(/(root) (cause)/gi, '$1-$2');
}

function describeRun(diagnosis: Diagnosis, writer: RowWriter): string {
  const { incident, suspects, run } = diagnosis;
  const gaps = gapsOf(diagnosis);
  if (diagnosis.verification) return verdictOfFix(diagnosis.verification, gaps);
  const failures = failedCommands(run);
  const cause = diagnosis.findings.find(({ confirmed }) => confirmed);
  const sentences = [
    gaps.length > 0 && `Partial result: ${gaps.slice(0, GAPS_NAMED).join('; ')}`,
    failures.length > 0 &&
      `The ${failures[0]}${failures.length > 1 ? `, and ${counted(failures.length - 1, 'other')} did not succeed` : ''}`,
    ...(incident
      ? withinRoom(
          cause ? describeCause(diagnosis, cause, writer) : describeIncident(diagnosis, incident, writer),
        )
      : [describeCalm(diagnosis, gaps.length + failures.length > 0, writer)]),
  ].filter((sentence) => sentence !== false);
  const suspect = suspects[0]?.component;
  const isTold =
    suspect === undefined ||
    cause !== undefined ||
    (sentences.length === 1 && sentences[0]?.startsWith(`${suspect} `));
  // Without a failure among the facts, the verdict has only quoted a line so far.
  const [why] = suspects[0]?.reasons ?? [];
  const reason =
    why?.period && !incident?.failure && why.measure !== 'errors' && why.measure !== 'state'
      ? ` (${truncateText(why.why, QUOTE_CHARS.alone)})`
      : '';
  return [
    ...sentences,
    ...(isTold ? [] : [`First suspect: ${suspect}${reason}`]),
    ...describeNormals(diagnosis),
    ...describeReduction(diagnosis),
  ]
    .map((sentence) => (sentence.endsWith('…') ? sentence : `${sentence}.`))
    .join(' ');
}

function verdictOfFix({ outcome, sentence, worse }: Verification, gaps: readonly string[]): string {
  const partial = gaps.length > 0 ? `Partial result: ${gaps.slice(0, GAPS_NAMED).join('; ')}. ` : '';
  const aside = outcome === 'gone' && worse[0] ? ` New or more frequent: ${worse[0].what}.` : '';
  return `${partial}${sentence}.${aside}`;
}

/** The second sentence is on the page as a row, so it goes if the two are too long. */
function withinRoom(sentences: string[]): string[] {
  return sentences.join('. ').length > MAX_INCIDENT_CHARS ? sentences.slice(0, 1) : sentences;
}

/** Whether a verdict says that all is well, or that a fault is gone. */
export function isAllClear(verdict: string): boolean {
  return /^(?:No failure|No incident|Gone:)/.test(verdict);
}

/** The cause, and the first of the errors. */
function describeCause(diagnosis: Diagnosis, { title, pattern }: FindingRow, writer: RowWriter): string[] {
  const lead = diagnosis.incident?.episode?.lead;
  const effect =
    lead &&
    isError(lead) &&
    !title.includes('"') &&
    describeLead(diagnosis, lead, writer, QUOTE_CHARS.second);
  return [`Root cause: ${title} (${pattern})`, ...(effect ? [effect] : [])];
}

function describeIncident(diagnosis: Diagnosis, { failure, episode }: Incident, writer: RowWriter): string[] {
  const fact = failure?.failure?.sentence;
  if (episode === undefined) return [fact ?? ''];
  if (fact === undefined) return [describeEpisode(diagnosis, episode, writer)];
  const { status, exception } = episode.lead.log.kind;
  // The line of a failed request says nothing that the count of requests does not.
  const requests =
    status !== undefined && exception === undefined
      ? diagnosis.statements.find((statement) => statement.topic === 'requests' && statement.failure)
      : undefined;
  if (requests?.failure) return failure?.topic === 'requests' ? [fact] : [fact, requests.failure.sentence];
  const lead = describeLead(diagnosis, episode.lead, writer, QUOTE_CHARS.second);
  // A broken object quotes its own error.
  const isEarlier =
    failure?.topic !== 'objects' &&
    isError(episode.lead) &&
    (episode.lead.period?.startMs ?? Infinity) < (failure?.period?.startMs ?? -Infinity) + SAME_MOMENT_MS;
  return isEarlier ? [lead, fact] : [fact, lead];
}

/** `api logged "write failed" 9 times from 14:02:12 to 14:02:14, followed by 3 other kinds of error` */
export function describeEpisode(diagnosis: Diagnosis, { lead, changes }: Episode, writer: RowWriter): string {
  const errors = changes.slice(changes.indexOf(lead) + 1).filter(isError).length;
  const others = errors > 0 ? `, followed by ${counted(errors, 'other kind')} of error` : '';
  return describeLead(diagnosis, lead, writer, QUOTE_CHARS.alone) + others;
}

function describeLead(diagnosis: Diagnosis, lead: Change, writer: RowWriter, maxChars: number): string {
  const { rows, log } = lead;
  const { run } = diagnosis;
  const [records, all] = [recordsOf(run, rows), recordsOf(run, log.rows)];
  const names = writer.names(rows);
  const quote = withoutSource(writer.quote(firstRow(lead), maxChars));
  const isVaried =
    records > Math.min(rows.length, MAX_COMPARED) ||
    new Set(Array.from(rows, (row) => writer.quote(row))).size > 1;
  const many = isVaried
    ? `${writer.amount(rows)} lines like "${quote}"`
    : `"${quote}" ${count(rows.length)} times`;
  const total =
    records < all ? ` (${all > log.rows.length ? 'about ' : ''}${count(all - records)} at other times)` : '';
  return `${names ? `${names} logged` : 'The log has'} ${rows.length > 1 ? many : `"${quote}"`}${describeTime(diagnosis, lead, writer)}${total}`;
}

function describeTime({ run }: Diagnosis, { period, rows }: Change, { clock }: RowWriter): string {
  if (period === undefined) return '';
  return lastsToEnd(run, rows)
    ? ` from ${clock.at(period.startMs)} until the end of the logs`
    : ` ${clock.during(period)}`;
}

/** @param isDoubtful whether the verdict has already said something that rules out an all-clear */
function describeCalm(diagnosis: Diagnosis, isDoubtful: boolean, writer: RowWriter): string {
  const rise = diagnosis.shifts.find(isLastingRise);
  if (rise !== undefined) return `No error stands out, but ${describeRise(rise, writer)}`;
  const { question, run } = diagnosis;
  const asked = (rows: Rows): Rows => askedRows(run, question, rows);
  const amount = `${describeAmount(diagnosis, asked(run.rows))} ${describeAskedTime(question)}`.trim();
  if (isDoubtful) return `Nothing stands out in the ${amount} that could be read`;
  const blindSpot = blindSpotOf(diagnosis);
  if (blindSpot !== undefined) return `Undecided: no error stands out in ${amount}, but ${blindSpot}`;
  const { failedSpans = 0 } = countsOf(diagnosis);
  const ofSpans = `${counted(failedSpans, 'span')} failed`;
  if (failedSpans > 0 && !diagnosis.changes.some(isError)) return `No incident in ${amount}: ${ofSpans}`;
  if (diagnosis.run.rows.length === 0) return `No failure found in ${amount}`;
  // A kind that surges at another time has no change here, yet some of its records may lie in the time in question.
  const changes = new Map(diagnosis.changes.map((change) => [change.log, change]));
  const complaints = run.kinds
    .map((log): Change => changes.get(log) ?? { behavior: 'steady', log, rows: log.rows, period: undefined })
    .filter((change) => isComplaint(change) && asked(change.log.rows).length > 0);
  if (complaints.length === 0) return `No failure found in ${amount}: no errors or warnings`;
  const errors = complaints.filter(isError);
  const fresh = complaints
    .filter(({ behavior }) => behavior === 'new' || behavior === 'surge')
    .map((change) => ({
      ...change,
      rows: asked(change.rows),
      period: periodOf(run.table, asked(change.rows)),
    }))
    .sort(byStart);
  const records = sumBy(errors, ({ log }) => recordsOf(run, asked(log.rows)));
  const reasons = distinct(errors.map(({ behavior }) => HARMLESS[behavior] ?? `at ${behavior}`)).join(' or ');
  const ofErrors =
    records === 0
      ? 'no errors'
      : `the ${records === 1 ? 'one error occurs' : `${count(records)} errors occur`} ${reasons}`;
  const startMs = fresh[0]?.period?.startMs;
  const ofWarnings =
    startMs === undefined
      ? 'no new warnings'
      : `${counted(
          sumBy(fresh, ({ rows }) => recordsOf(diagnosis.run, rows)),
          'minor new warning',
        )}, the first at ${writer.clock.at(startMs)}`;
  return `${records + fresh.length === 0 ? 'No failure found' : 'No incident'} in ${amount}: ${ofErrors}; ${ofWarnings}`;
}

function describeRise(shift: Shift, writer: RowWriter): string {
  const { label, rows, period, before, during } = shift;
  const names = writer.names(rows);
  const medians = `${valueWithUnit(during, shift)} ${writer.clock.during(period)}, and ${valueWithUnit(before, shift)} before`;
  return `the median of "${label}"${names && ` on ${names}`} was ${medians}`;
}

const HARMLESS: Partial<Record<Change['behavior'], string>> = {
  new: 'now and then',
  surge: 'now and then',
  steady: 'throughout',
  failing: 'throughout',
  usual: 'in the baseline too',
  expected: 'as expected',
  early: 'where the logs begin',
  'planned restart': 'during a planned restart',
};
