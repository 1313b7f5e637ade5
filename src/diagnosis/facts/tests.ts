/** What the test runners and CI jobs among the inputs reported. */

import { hasTests, OutputReader } from '../../catalog/tests/output-reader.ts';
import {
  type Counts,
  noCounts,
  type TestFailure,
  type TestResults,
  testKey,
} from '../../catalog/tests/results.ts';
import { hasRunnerMarker, matchLine, runners } from '../../catalog/tests/runners.ts';
import { groupBy, memoize, memoizeWeakly } from '../../common/collections.ts';
import { takeTurns } from '../../common/take-turns.ts';
import { readLines } from '../../input/files/read-lines.ts';
import { type LogEvent, lineNumberAt } from '../../logs/event.ts';
import { timeOfValue } from '../../logs/formats/json/record.ts';
import { stripEscapes } from '../../logs/formats/text/escapes.ts';
import type { TableFile } from '../../table/table.ts';
import { type FactBase, type Observations, UNPLACED } from '../run/observations.ts';
import type { Run } from '../run/run.ts';

export type FailedTest = FactBase & {
  readonly type: 'test-failure';
  readonly failure: TestFailure;
  /** The number of files that report it. */
  readonly files: number;
};

export type TestTotals = FactBase & {
  readonly type: 'test-totals';
  readonly runner: string;
  readonly counts: Counts;
  readonly files: number;
  readonly isComplete: boolean;
};

export type TestFact = FailedTest | TestTotals;

export interface TestFacts extends Observations<TestFact> {
  /** The names of the files with results. */
  readonly files: ReadonlySet<string>;
  /** Those that are documents and no logs. */
  readonly reports: ReadonlySet<string>;
  /** Whether a runner wrote a row, so that the facts tell what it says. */
  isOfRunner(row: number): boolean;
  /** Whether a row is output of tests that all passed. */
  hasPassed(row: number): boolean;
}

/** A runner shows at the start or the end of its output, or in the first line of a record. */
const END_BYTES = 16_384;
/** Of a long output, only the records this near to a runner's line are read. */
const NEAR_ROWS = 12;
const ROWS_PER_TURN = 4_096;
const XML_REPORT = /<(?:testsuites?|robot)[\s>]/;
/** The time that a CI system puts before each line. */
const LEADING_TIME = /^\[?\d{4}-\d\d-\d\dT[\d:.]{8,18}Z\]? /;

/** @throws the reason of the signal when aborted */
export async function observeTests(run: Run): Promise<TestFacts> {
  const { table, access } = run;
  const marked = new Set<TableFile>();
  for (const { id, message } of table.forms)
    if (hasRunnerMarker(message)) for (const row of run.rowsByForm[id] ?? []) marked.add(table.fileOf(row));
  const found: { file: TableFile; results: TestResults }[] = [];
  const gaps: string[] = [];
  const reports = new Set<string>();
  for (const file of table.files) {
    if (run.aside.files.has(file.log.name) || file.log.state) continue;
    const textAt = (offset: number): string => access.reader.bytesAt(file, offset, END_BYTES).toString();
    const head = textAt(0);
    const tail = file.endOffset > END_BYTES ? textAt(file.endOffset - END_BYTES) : '';
    const isXml = head.trimStart().startsWith('<') && XML_REPORT.test(head);
    if (!isXml && !marked.has(file) && !hasRunnerMarker(stripEscapes(`${head}\n${tail}`))) continue;
    const all = await (isXml ? readReport(run, file) : readOutput(run, file));
    if (all === undefined) gaps.push(`the tests in ${file.log.name} were not read in time`);
    if (isXml && all?.length) reports.add(file.log.name);
    for (const results of all ?? []) found.push({ file, results });
  }
  const byFile = groupBy(found, ({ file }) => file);
  const isPass = ({ results }: Found[number]): boolean =>
    results.isComplete && results.failures.length + results.counts.failed === 0;
  const passed = new Set([...byFile].flatMap(([file, own]) => (own.every(isPass) ? file : [])));
  const ownLinesOf = memoizeWeakly(
    (file: TableFile) => new Set(byFile.get(file)?.flatMap(({ results }) => results.ownLines)),
  );
  return {
    facts: [...totalsOf(found), ...failuresOf(found)],
    gaps,
    reports,
    files: new Set(found.map(({ file }) => file.log.name)),
    hasPassed: (row) => passed.has(table.fileOf(row)),
    isOfRunner: (row) => found.length > 0 && ownLinesOf(table.fileOf(row)).has(table.line[row] ?? 0),
  };
}

function isLate({ context }: Run): boolean {
  return performance.now() > (context.deadlineMs ?? Infinity);
}

async function readReport(run: Run, file: TableFile): Promise<TestResults[] | undefined> {
  const { XmlReportReader } = await import('../../catalog/tests/xml-report.ts');
  const context = file.pipeline.newContext();
  const reader = new XmlReportReader((text) => timeOfValue(text, context));
  // A whole report may be one line.
  const options = { ...run.context, maxLineBytes: Math.max(END_BYTES, file.endOffset) };
  await readLines(file.log, (line) => reader.write(`${line}\n`), options);
  return isLate(run) ? undefined : [reader.results()].filter(hasTests);
}

async function readOutput(run: Run, file: TableFile): Promise<TestResults[] | undefined> {
  const { table, access } = run;
  const reader = new OutputReader();
  const mayHaveRole = memoize((form: number): boolean => {
    const row = run.rowsByForm[form]?.[0];
    if (row === undefined || !table.formOf(row).isScanned || table.formOf(row).isPlainJson) return true;
    const [texts = []] = linesOf(access.reader.event(row));
    return runners().some((runner) => matchLine(runner, texts));
  });
  for (let [row, next] = [file.firstRow, file.firstRow]; row < file.endRow; row++) {
    if (row % ROWS_PER_TURN === 0) {
      await takeTurns();
      run.context.signal?.throwIfAborted();
      if (isLate(run)) return undefined;
    }
    if (!mayHaveRole(table.form[row] ?? 0)) continue;
    for (next = Math.max(next, row - NEAR_ROWS); next < Math.min(file.endRow, row + NEAR_ROWS); next++) {
      const event = access.reader.event(next);
      for (const [i, texts] of linesOf(event).entries())
        reader.add({ texts, line: lineNumberAt(event, i), timeMs: event.timeMs });
    }
  }
  return reader.results();
}

/** The readings of each line of a record. A parser may have taken the first word of a runner's line for a level. */
function linesOf(event: LogEvent): string[][] {
  const { raw, rest = [] } = event.own ?? event;
  const [first = '', ...others] = [raw, ...rest].map((line) =>
    stripEscapes(line).replace(LEADING_TIME, '').trim(),
  );
  return [[first, event.message.trim()], ...others.map((line) => [line])];
}

type Found = readonly { file: TableFile; results: TestResults }[];

function totalsOf(found: Found): TestTotals[] {
  const withTests = found.filter(({ results }) => hasTests(results));
  return [...groupBy(withTests, ({ results }) => results.runner)].map(([runner, own]) => {
    const counts = noCounts();
    for (const key of ['passed', 'failed', 'skipped', 'passedPackages', 'failedPackages'] as const)
      for (const { results } of own) counts[key] += results.counts[key];
    const files = new Set(own.map(({ file }) => file)).size;
    const isComplete = own.every(({ results }) => results.isComplete);
    return { ...UNPLACED, type: 'test-totals', runner, counts, files, isComplete };
  });
}

/** The earliest first, and a job after the tests, since it fails because they do. Equal failures are one. */
function failuresOf(found: Found): FailedTest[] {
  const all = found.flatMap(({ file, results }) => results.failures.map((failure) => ({ file, failure })));
  const isJob = ({ failure }: (typeof all)[number]): number => Number(failure.unit === 'job');
  const endOf = ({ failure }: (typeof all)[number]): number => failure.period?.endMs ?? Number.MAX_VALUE;
  all.sort(
    (a, b) =>
      isJob(a) - isJob(b) || endOf(a) - endOf(b) || (a.file === b.file ? a.failure.line - b.failure.line : 0),
  );
  const equal = groupBy(all, ({ failure: { name, message, output } }) =>
    [testKey(name), message, name ? '' : output.at(-1)].join('\n'),
  );
  return [...equal.values()].flatMap((own) =>
    own.slice(0, 1).map(({ file, failure }) => ({
      type: 'test-failure',
      failure,
      files: new Set(own.map((other) => other.file)).size,
      place: { file: file.log.name, line: failure.line },
      period: failure.period,
      nodes: [],
    })),
  );
}
