/**
 * Writes the verdict, the sentences that open an answer: what fails, where, since when and how much. The
 * incident is the run's main trouble. It has a failure (a fact, such as a crash), an episode (errors and
 * warnings that begin together), or both. An episode's lead is its most telling kind of line.
 */

import { firstOfEach } from '#common/collections';
import { sumBy } from '#common/counting';
import { duration } from '#common/format-numbers';
import { lengthOf } from '#common/interval';
import { counted } from '#common/plural';
import type { Rows } from '#common/time-order';
import { periodOf } from '#common/time-order';
import { isAbsent, type Verification } from '#experiments/verdicts/outcome';
import { isNoAnswer, wireMessageOf } from '#formats/logs/parsers/wire';
import { isStackLine } from '#formats/logs/stack-trace';
import { MIN_HISTORY } from '../changes/behavior.ts';
import type { Change } from '../changes/change.ts';
import { firstRow, isError } from '../changes/change.ts';
import type { Episode } from '../changes/episodes.ts';
import { describeNormals } from '../memory/normals.ts';
import { factsOf } from '../observed.ts';
import type { Incident } from '../problems/incident.ts';
import { isPartOf } from '../problems/incident.ts';
import type { Problem } from '../problems/problem.ts';
import { isShownByFact, partsOf } from '../problems/problem.ts';
import { isAboutPeer } from '../run/form-signals.ts';
import { recordsOf } from '../run/omitted.ts';
import { failedCommands, repeatedLogs } from '../run/recordings.ts';
import type { Run } from '../run/run.ts';
import { endAfter, nodesOf } from '../run/run.ts';
import { describeCalm } from './calm-verdict.ts';
import { describeReduction, gapsOf } from './coverage.ts';
import type { Diagnosis } from './diagnosis.ts';
import { describeRepeats, describeUnfired, failingRow } from './experiment.ts';
import { describePartitions } from './partitions.ts';
import type { RowWriter } from './row-writer.ts';
import { count } from './row-writer.ts';
import { explainAliases } from './sentences/aliases.ts';
import { describeFact, topicOf } from './sentences/describe-fact.ts';
import { describeShare, isSpread } from './sentences/spread.ts';
import { describeDoubts, describeFirstFailure, describePassed, hasFailedTests } from './sentences/tests.ts';
import { during } from './sentences/wording.ts';
import { typicalRow } from './value-split.ts';

/** Quotes in the verdict are short, since the page has the whole quote further down. */
const QUOTE_CHARS = { first: 200, further: 140 };
/** A third sentence is added only within this length. */
const MAX_INCIDENT_CHARS = 400;
/** At most 200 records are read to see whether all records are equal. */
const MAX_COMPARED = 200;
const GAPS_NAMED = 2;
/** Records come before a fact in the verdict unless they begin more than 1 s after the fact. */
const SAME_MOMENT_MS = 1_000;
/**
 * A time without complaints counts from 10 s, and from half the length of the period of the complaints: 30 s
 * after 60 s of errors.
 */
const MIN_QUIET_MS = 10_000;

/**
 * The verdict has the words "root cause" only if it confirms a root cause. Otherwise they become
 * "root…cause", even in a quote.
 */
export function verdictOf(diagnosis: Diagnosis, writer: RowWriter): string {
  const verdict = describeRun(diagnosis, writer);
  const isNamed = diagnosis.findings.some(({ confirmed }) => confirmed);
  return isNamed ? verdict : verdict.replace(/(root) (cause)/gi, '$1…$2');
}

function describeRun(diagnosis: Diagnosis, writer: RowWriter): string {
  const { incident, verification, run } = diagnosis;
  const [gaps, failures] = [gapsOf(diagnosis), failedCommands(run)];
  const unfired = verification ? [] : describeUnfired(run);
  const doubts = describeDoubts(diagnosis);
  const isDoubtful =
    gaps.length + failures.length + unfired.length + doubts.length > 0 || hasFailedTests(diagnosis);
  const passed = failures.length > 0 ? [] : describePassed(diagnosis);
  const sentences = verification
    ? describeFix(verification)
    : [
        ...describeFailures(diagnosis, writer),
        ...describePartitions(run),
        ...(incident
          ? [...passed, ...describeIncident(diagnosis, incident, writer), ...doubts]
          : [...doubts, ...describeCalm(diagnosis, isDoubtful, writer), ...passed]),
        ...describeNormals(diagnosis),
        ...describeReduction(diagnosis),
      ];
  if (gaps.length > 0) sentences.unshift(`Partial result: ${gaps.slice(0, GAPS_NAMED).join('; ')}`);
  return [...unfired, ...sentences]
    .map((sentence) => (sentence.endsWith('…') ? sentence : `${sentence}.`))
    .join(' ');
}

/** How the tests and the recorded commands failed. For repeated runs it quotes the test, unless the incident does. */
function describeFailures(diagnosis: Diagnosis, writer: RowWriter): string[] {
  const { run, incident } = diagnosis;
  const tests = describeFirstFailure(diagnosis);
  const [repeats, failures] = [describeRepeats(run), failedCommands(run)];
  const others = failures.length > 1 ? `, and ${counted(failures.length - 1, 'other')} did not succeed` : '';
  const lead = incident?.episode?.lead;
  if (repeats === undefined) {
    // A partition makes the services complain, which says less than the scenario does.
    const partitioned = run.loaded.inputs.recordings.filter(({ faults }) =>
      faults?.some(({ apart }) => apart),
    );
    const said = tests.length === 0 && failures.length === 1 ? failingRow(run, partitioned) : undefined;
    const words =
      said === undefined || (lead && run.kindOf(firstRow(lead)) === run.kindOf(said))
        ? ''
        : `, with "${writer.reason(said, QUOTE_CHARS.first)}"`;
    return [...tests, ...failures.slice(0, 1).map((failure) => `The ${failure}${words}${others}`)];
  }
  if (tests.length > 0) return [repeats, ...tests];
  const row = failingRow(run);
  const isQuoted = lead !== undefined && repeatedLogs(run).has(run.table.fileOf(firstRow(lead)).log.path);
  if (row === undefined || (isQuoted && isError(lead))) return [repeats];
  const { file, line } = run.placeOf(row);
  return [`${repeats}, first with "${writer.reason(row, QUOTE_CHARS.first)}" (${file}:${line})`];
}

function describeFix({ outcome, sentence, worse: [worst] }: Verification): string[] {
  return isAbsent(outcome) && worst ? [sentence, `New or more frequent: ${worst.what}`] : [sentence];
}

/** What a sentence of the verdict tells: a fact, or the records of one kind. */
type Subject = Problem | Pick<Change, 'rows' | 'period'>;

/** The first problem, the first error, and the worst failure, as far as they differ. */
function describeIncident(diagnosis: Diagnosis, incident: Incident, writer: RowWriter): string[] {
  const {
    run,
    findings,
    suspects: [suspect],
  } = diagnosis;
  const subjects = subjectsOf(diagnosis, incident);
  const firstQuoted = subjects.find((subject) => subject === incident.episode?.lead) ?? subjects[0];
  const describe = (subject: Subject): string => {
    if ('fact' in subject) return describeFact(run, subject.fact).sentence;
    const { episode } = incident;
    return subjects.length === 1 && subject === episode?.lead
      ? describeEpisode(diagnosis, episode, writer)
      : describeRows(
          diagnosis,
          subject.rows,
          writer,
          QUOTE_CHARS[subject === firstQuoted ? 'first' : 'further'],
        );
  };
  const cause = findings.find(({ confirmed }) => confirmed);
  if (cause !== undefined)
    return [`Root cause: ${cause.title} (${cause.pattern})`, ...subjects.slice(1, 2).map(describe)];
  const fits = sumBy(subjects, (subject) => describe(subject).length) <= MAX_INCIDENT_CHARS;
  const startOf = (subject: Subject): number =>
    'fact' in subject
      ? (subject.fact.period?.startMs ?? -Infinity) + SAME_MOMENT_MS
      : (subject.period?.startMs ?? Infinity);
  // A broken object quotes its own error, and comes first whenever it broke.
  const isObject = (subject: Subject): number => Number('fact' in subject && subject.fact.type === 'object');
  const hasSpanError = subjects.some((subject) => 'fact' in subject && subject.fact.type === 'failed-spans');
  const isLast = (subject: Subject): number =>
    Number(hasSpanError && 'fact' in subject && isSlowness(subject));
  const told = subjects
    .slice(0, fits ? undefined : 2)
    .sort((a, b) => isObject(b) - isObject(a) || isLast(a) - isLast(b) || startOf(a) - startOf(b) || 0);
  const isTold = told.some(
    (subject) => 'fact' in subject && suspect?.nodes.includes(subject.fact.nodes[0] ?? ''),
  );
  return [...told.map(describe), ...(suspect && !isTold ? [`First suspect: ${suspect.component}`] : [])];
}

function subjectsOf(diagnosis: Diagnosis, incident: Incident): Subject[] {
  const { run, problems, changes, tests } = diagnosis;
  const { failure, episode } = incident;
  const ofIncident = problems.filter((problem) => isPartOf(incident, problem));
  const requests = ofIncident.find(({ fact }) => fact.type === 'requests');
  const { status, exception } = episode?.lead.log.kind ?? {};
  // The line of a failed request says nothing that the count of requests does not.
  const lead = (status !== undefined && exception === undefined && requests) || episode?.lead;
  const subjectOf = ({ fact, parts, ...problem }: Problem): Subject | undefined => {
    if (fact.type === 'episode') return lead;
    if (fact.type !== 'stated' && fact.type !== 'error' && fact.type !== 'retries')
      return { fact, ...problem };
    const shown = parts?.find(isShownByFact);
    if (shown !== undefined) return shown;
    if (episode && fact.rows.includes(firstRow(episode.lead))) return lead;
    return changes.find(({ log }) => log === run.kindOf(fact.rows[0] ?? 0));
  };
  // A complaint about a peer says less than the fact that it leads to.
  const isAboutFailure = episode !== undefined && run.signals.of(firstRow(episode.lead)).some(isAboutPeer);
  // A new error of a span is told before any slowness, also if it is of another time.
  const candidates =
    failure && isSlowness(failure)
      ? [...ofIncident, ...problems.filter(({ isSteady }) => !isSteady)]
      : ofIncident;
  const [ofSpans] = factsOf(diagnosis, 'failed-spans').flatMap((error) =>
    candidates.filter(({ fact }) => fact === error),
  );
  const subjects = [
    lead ? undefined : ofSpans,
    ofIncident[0] && subjectOf(ofIncident[0]),
    ...(isAboutFailure ? [failure, lead] : [lead, failure]),
  ].filter((subject) => subject !== undefined);
  const fuller = subjects.map((subject) => withDowntime(subject, problems));
  const quoted = new Set(fuller.map(quotedRowOf));
  // The verdict has begun with the tests. In their report, only a line with a time and a level is a log record.
  const hasFailedTest = tests.facts.some(
    (fact) => fact.type === 'test-failure' && fact.failure.unit !== 'job',
  );
  const isLogged = (row: number): boolean =>
    run.table.timeOf(row) > 0 && run.table.formOf(row).level !== undefined;
  const isOfReport = (row: number): boolean =>
    tests.isOfRunner(row) || (hasFailedTest && tests.files.has(run.placeOf(row).file) && !isLogged(row));
  const isQuoted = (subject: Subject): boolean =>
    'rows' in subject
      ? (subject.rows.length === 1 && quoted.has(subject.rows[0])) || subject.rows.every(isOfReport)
      : subject.fact.type === 'test-failure';
  const keyOf = (subject: Subject): unknown => {
    if (!('fact' in subject)) return subject;
    const { fact } = subject;
    return fact.type === 'loss' || fact.type === 'downtime' ? fact : (topicOf(fact) ?? fact);
  };
  return firstOfEach(
    fuller.filter((subject) => !isQuoted(subject)),
    keyOf,
  );
}

function isSlowness({ fact }: Problem): boolean {
  if (fact.type === 'requests') return fact.problem.failureMode === 'slow';
  return (fact.type === 'peers' || fact.type === 'request-change') && fact.difference.times !== undefined;
}

/**
 * Replaces a loss (reports that a node is unreachable) by that node's downtime, whose sentence includes those
 * reports.
 */
function withDowntime(subject: Subject, problems: readonly Problem[]): Subject {
  const loss = 'fact' in subject && subject.fact.type === 'loss' && subject.fact.loss;
  const isItsEnd = ({ fact }: Problem): boolean => fact.type === 'downtime' && fact.downtime.loss === loss;
  return partsOf(problems).find(isItsEnd) ?? subject;
}

/** The record that tells the end of a process. */
function quotedRowOf(subject: Subject): number | undefined {
  if (!('fact' in subject)) return undefined;
  const { fact } = subject;
  if (fact.type === 'downtime') return fact.downtime.type === 'silence' ? undefined : fact.downtime.row;
  return fact.type === 'service-exit' ? fact.row : undefined;
}

/** `api logged "write failed" 9 times from 14:02:12 to 14:02:14`, and how many other kinds of error it has. */
export function describeEpisode(diagnosis: Diagnosis, { lead, changes }: Episode, writer: RowWriter): string {
  const errors = changes.filter((change) => change !== lead && isError(change)).length;
  const others = errors > 0 ? `. The same episode has ${counted(errors, 'other kind')} of error` : '';
  return describeRows(diagnosis, lead.rows, writer, QUOTE_CHARS.first) + others;
}

/** @param rows of one kind */
function describeRows(diagnosis: Diagnosis, rows: Rows, writer: RowWriter, maxChars: number): string {
  const { run } = diagnosis;
  const first = rows[0] ?? 0;
  const log = run.kindOf(first);
  const [records, all] = [recordsOf(run, rows), recordsOf(run, log.rows)];
  const names = writer.names(rows);
  const typical = typicalRow(run, { log, rows });
  const quote = writer.reason(typical, maxChars);
  const ofFirst = writer.quote(first);
  const isVaried =
    records > Math.min(rows.length, MAX_COMPARED) || rows.some((row) => writer.quote(row) !== ofFirst);
  const many = isVaried
    ? `${writer.amount(rows)} lines like "${quote}"`
    : `"${quote}" ${count(rows.length)} times`;
  const share = run.rows.length >= MIN_HISTORY && isSpread(run, rows) && describeShare(diagnosis, rows);
  const sequel = share
    ? `, throughout the logs (${share})`
    : records < all
      ? ` (${all > log.rows.length ? 'about ' : ''}${count(all - records)} at other times)`
      : describeQuiet(run, rows);
  const message = wireMessageOf(run.access.reader.event(first));
  const subject = names ? `${names} ${message ? 'sent' : 'logged'}` : 'The log has';
  const what = isStackLine(quote)
    ? 'part of a stack trace without its error'
    : rows.length > 1
      ? many
      : `"${quote}"`;
  return `${message && isNoAnswer(message) ? 'A tap noted' : subject} ${what}${explainAliases(run, quote, typical)}${during(run, periodOf(run.table, rows))}${sequel}`;
}

/** `; none in the last 4 min`, if their writers logged for that long without such a record. */
function describeQuiet(run: Run, rows: Rows): string {
  const period = periodOf(run.table, rows);
  if (period === undefined || rows.length < 2 || !run.isWhole || run.omitted.records > 0) return '';
  const endMs = endAfter(run, rows);
  const quietMs = endMs - period.endMs;
  // Every writer must have logged in the last quarter of the quiet time, or it may simply be down.
  const wentOn = nodesOf(run, rows).every((node) => endMs - (node.period?.endMs ?? 0) < quietMs / 4);
  const isLong = quietMs >= Math.max(MIN_QUIET_MS, lengthOf(period) / 2);
  return wentOn && isLong ? `; none in the last ${duration(quietMs)}` : '';
}
