/** Extracts the failed tests, and the counts of tests and files, from what test runners printed in a run. */

import { OutputReader } from '#catalog/tests/output-reader';
import { hasTests, isOfCommand, type TestResults } from '#catalog/tests/results';
import { distinct, firstOfEach } from '#common/collections';
import type { FailedTest, Tally } from '../run.ts';
import { type GoCrash, goCrashesIn, textOf } from './go-stacks.ts';
import { placeOf } from './test-places.ts';

/** Lines that identify a runner. Otherwise only its summary would, and a run that was stopped may have no summary. */
const FAILURE_SIGNS = {
  'node --test': /^✖ .{1,300} \([\d.]{1,20}ms\)$/,
  pytest: /^={3,200} (?:FAILURES|ERRORS) ={3,200}$/,
};
/** The runner `tap` reports each test around a failed assertion as failed too, with this duration suffix. */
const TAP_TIME = / # time=[\d.]{1,20}m?s$/;
const FILE_TOTAL = /^(?:Test Files {2}[^(]{1,200}\((\d{1,9})\)|Test Suites: .{0,200}?(\d{1,9}) total)$/;
const PYTEST_FILE = /^(\S{1,300}\.py)(?: [.FEsxX]|::)/;
/** The runner `tap` makes each file a test, and its totals count assertions. */
const TAP_FILE = /^# Subtest: \S{1,300}\.[cm]?[jt]sx?$/;
const GO_PLACE = /^\S{1,400}\.go:\d{1,9}: /;
const COVERAGE = /\| % Stmts \||^Statements {1,9}: |^[-_]{3,200} coverage: platform /;

export interface ReportedFailure extends Pick<FailedTest, 'name' | 'runner' | 'file' | 'parents'> {
  readonly message: string;
  /** False for a failure of the runner or the build. */
  readonly isTest: boolean;
  /** Set for a hang: what follows the message and may differ from run to run, and whether more time might have helped. */
  readonly hang?: { readonly detail: string; readonly isTimeout: boolean };
  /** The lines of output about the failure. */
  readonly details: readonly string[];
}

export function addLine(reader: OutputReader, text: string, line: number): void {
  for (const [runner, sign] of Object.entries(FAILURE_SIGNS))
    if (sign.test(text.trim())) reader.expect(runner);
  reader.add({ texts: [text], line });
}

export function resultsOf(output: readonly string[]): TestResults[] {
  const reader = new OutputReader();
  for (const [line, text] of output.entries()) addLine(reader, text, line);
  return reader.results();
}

/**
 * Lists the failures in the order in which the output first names them.
 * @param stoppedAt the first line after the command was told to end. Later lines may explain a failure, but add none.
 */
export function reportedFailures(
  results: readonly TestResults[],
  output: readonly string[],
  stoppedAt: number = Infinity,
  messages?: ReadonlyMap<string, string>,
): ReportedFailure[] {
  const failures = results
    .flatMap(({ runner, failures }) => failures.map((failure) => ({ ...failure, runner })))
    .filter((failure) => !isOfCommand(failure) || (failure.unit !== 'job' && failure.message !== ''))
    .filter(({ line }) => line < stoppedAt)
    .sort((a, b) => a.line - b.line);
  const inner = failures.filter(({ name }) => !TAP_TIME.test(name));
  const reported = (inner.length > 0 ? inner : failures).map((failure) => ({
    line: failure.line,
    name: failure.name.replace(TAP_TIME, ''),
    runner: failure.runner,
    message:
      lineWith(messages?.get(failure.name), output) ?? (failure.message || failure.output.at(-1) || 'failed'),
    isTest: !isOfCommand(failure),
    details: (failure.details ?? []).map((line) => output[line] ?? ''),
    ...placeOf(failure.runner, failure, output),
  }));
  return goCrashesIn(output)
    .filter(({ line }) => line < stoppedAt)
    .reduce((all, crash) => withGoCrash(all, crash, output), reported as Placed[]);
}

/** Finds the line in which Go printed a message after its source position, as in `a_test.go:20: MESSAGE`. */
function lineWith(message: string | undefined, output: readonly string[]): string | undefined {
  if (!message) return undefined;
  return output
    .values()
    .map((line) => textOf(line).trim())
    .find((line) => line.startsWith(message, GO_PLACE.exec(line)?.[0].length ?? Infinity));
}

type Placed = ReportedFailure & { readonly line: number };

/** Assigns a hang, or a panic in another goroutine, to the test that the stacks show. Go blames only the package. */
function withGoCrash(
  failures: Placed[],
  { line, lastLine, tests }: GoCrash,
  output: readonly string[],
): Placed[] {
  const isOfCrash = (failure: Placed): boolean => failure.line >= line && failure.line <= lastLine + 2;
  const isHang = tests.some(({ hang }) => hang);
  // A panic may also follow the report of another test that has failed before.
  const isNamed = failures.some(
    (one) =>
      one.line < line &&
      one.details.includes(output[line] ?? '') &&
      tests.some(({ name }) => name === one.name.split('/', 1)[0]),
  );
  if (!isHang && (isNamed || distinct(tests.map(({ name }) => name)).length !== 1)) return failures;
  const named = firstOfEach(tests, ({ name }) => name).map(({ name, hang }) => ({
    line,
    name,
    runner: 'go test',
    message: hang?.message ?? failures.find(isOfCrash)?.message ?? output[line] ?? '',
    isTest: true,
    ...(hang && { hang }),
    // The details include the hang's own description, since `--fails-with` may quote it from an earlier answer.
    details: [
      ...output.slice(Math.max(0, line - 1), lastLine),
      ...(hang ? [`${name}: ${hang.message}${hang.detail}`] : []),
    ],
    ...placeOf('go test', { name, line }, output),
  }));
  const others = failures.filter(
    (one) => !isOfCrash(one) && !(isHang && one.message.startsWith('panic: test timed out')),
  );
  return [...others, ...named].sort((a, b) => a.line - b.line);
}

export function tallyOf(results: readonly TestResults[], output: readonly string[]): Tally {
  const lines = output.map((line) => line.trim());
  const totals = lines.map((line) => Number(FILE_TOTAL.exec(line)?.slice(1).find(Boolean) ?? 0));
  const named = new Set(lines.flatMap((line) => PYTEST_FILE.exec(line)?.[1] ?? []));
  const ofTap = output.filter((line) => TAP_FILE.test(line)).length;
  const tests =
    ofTap > 0
      ? Math.max(ofTap, output.filter((line) => line.startsWith('    # Subtest: ')).length)
      : results.reduce((sum, { counts }) => sum + counts.passed + counts.failed, 0);
  return {
    tests,
    files: totals.reduce((sum, total) => sum + total, named.size + ofTap),
    isEmpty: results.length > 0 && results.every((one) => !hasTests(one) && one.failures.length === 0),
    hasCoverage: lines.some((line) => COVERAGE.test(line)),
  };
}
