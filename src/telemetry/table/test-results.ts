/**
 * Reads what the test runners and CI jobs among the files of a table reported. The input is console output or XML
 * reports. The catalog describes each runner's lines, and the markers by which its output is recognized.
 *
 * The table (table.ts) has a row for each log record. A form is a group of records that differ only in their variable
 * parts, called slots: `17` in `job 17 failed`.
 */

import { OutputReader } from '#catalog/tests/output-reader';
import { isOfCommand, type TestResults } from '#catalog/tests/results';
import { hasRunnerMarker, matchLine, matchName, runners } from '#catalog/tests/runners';
import { namesInLogs, testKey } from '#catalog/tests/test-names';
import { memoize } from '#common/collections';
import { takeTurns } from '#common/take-turns';
import { readLines } from '#formats/files/read-lines';
import { type LogEvent, lineNumberAt } from '#formats/logs/event';
import { timeOfValue } from '#formats/logs/parsers/json/record';
import { stripEscapes } from '#formats/logs/parsers/text/escapes';
import type { TableFile } from './table.ts';
import type { TableAccess } from './table-access.ts';

export interface FoundTests {
  /** One file may have the results of several runners. */
  readonly found: readonly { readonly file: TableFile; readonly results: TestResults }[];
  /** The names of the files that are XML reports, not logs. */
  readonly reports: ReadonlySet<string>;
  readonly gaps: string[];
}

/**
 * This much of the start and the end of a file is searched for a runner's marker. The records' messages are searched
 * too.
 */
const END_BYTES = 16_384;
/** Of a long output, only the records this near to a runner's line are read. */
const NEAR_ROWS = 12;
const ROWS_PER_TURN = 4_096;
/** A time before each line that the format `ci` leaves, since a program could have written it. */
const LEADING_TIME = /^\[?\d{4}-\d\d-\d\dT[\d:.]{8,18}Z\]? /;

/** @throws the reason of the signal when aborted */
export async function readTestResults(access: TableAccess, files: readonly TableFile[]): Promise<FoundTests> {
  const { table } = access.loaded;
  const marked = new Set(table.forms.flatMap(({ id, message }) => (hasRunnerMarker(message) ? id : [])));
  const found: FoundTests['found'][number][] = [];
  const gaps: string[] = [];
  const reports = new Set<string>();
  for (const file of files) {
    if (file.log.state) continue;
    const textAt = (offset: number): string => access.reader.bytesAt(file, offset, END_BYTES).toString();
    const head = textAt(0);
    const tail = file.endOffset > END_BYTES ? textAt(file.endOffset - END_BYTES) : '';
    const isXml = file.markup !== undefined;
    const isMarked =
      marked.size > 0 && table.form.subarray(file.firstRow, file.endRow).some((id) => marked.has(id));
    if (!isXml && !isMarked && !hasRunnerMarker(stripEscapes(`${head}\n${tail}`))) continue;
    const all = await (isXml ? readReport(access, file) : readOutput(access, file));
    if (all === undefined) gaps.push(`the tests in ${file.log.name} were not read in time`);
    if (isXml && all?.length) reports.add(file.log.name);
    for (const results of all ?? []) found.push({ file, results });
  }
  return { found, reports, gaps };
}

/** A function that gives the names of one test the same key, also where a report and a log word them differently. */
export function testKeysOf(read: readonly FoundTests[]): (name: string) => string {
  const namesIn = (isReport: boolean): string[] =>
    read
      .flatMap(({ found, reports }) => found.filter(({ file }) => reports.has(file.log.name) === isReport))
      .flatMap(({ results }) => [...results.failures, ...results.flakes])
      .flatMap((failure) => (isOfCommand(failure) ? [] : failure.name));
  const logged = namesInLogs(namesIn(true), namesIn(false));
  return (name) => testKey(logged.get(name) ?? name);
}

function isLate({ context }: TableAccess): boolean {
  return performance.now() > (context.deadlineMs ?? Infinity);
}

async function readReport(access: TableAccess, file: TableFile): Promise<TestResults[] | undefined> {
  const { XmlReportReader } = await import('#catalog/tests/xml/report-reader');
  const context = file.pipeline.newContext();
  const reader = new XmlReportReader((text) => timeOfValue(text, context));
  // A whole report may be one line.
  const options = { ...access.context, maxLineBytes: Math.max(END_BYTES, file.endOffset) };
  await readLines(file.log, (line) => reader.write(`${line}\n`), options);
  return isLate(access) ? undefined : [reader.results() ?? []].flat();
}

async function readOutput(access: TableAccess, file: TableFile): Promise<TestResults[] | undefined> {
  const { table } = access.loaded;
  const reader = new OutputReader();
  const firstRows = new Map<number, number>();
  for (let row = file.endRow - 1; row >= file.firstRow; row--) firstRows.set(table.form[row] ?? 0, row);
  const mayHaveRole = memoize((form: number): boolean => {
    const row = firstRows.get(form);
    if (row === undefined || !table.formOf(row).isScanned || table.formOf(row).isPlainJson) return true;
    const [texts = []] = linesOf(access.reader.event(row));
    return runners().some((runner) => matchLine(runner, texts) ?? matchName(runner, texts));
  });
  for (let [row, next] = [file.firstRow, file.firstRow]; row < file.endRow; row++) {
    if (row % ROWS_PER_TURN === 0) {
      await takeTurns();
      access.context.signal?.throwIfAborted();
      if (isLate(access)) return undefined;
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

/**
 * For each line of a record, the texts to match. The first line is given both whole and as the parsed message, since a
 * parser may have taken the first word of a runner's line for a level.
 */
function linesOf(event: LogEvent): string[][] {
  const { raw, rest = [] } = event.own ?? event;
  const [first = '', ...others] = [raw, ...rest].map((line) =>
    stripEscapes(line).replace(LEADING_TIME, '').trim(),
  );
  return [[first, event.message.trim()], ...others.map((line) => [line])];
}
