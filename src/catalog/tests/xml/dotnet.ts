/**
 * Reads the XML reports of .NET's test runners: NUnit 2 and later, and TRX. Both give a test's result in an
 * attribute, so one class reads them, with a `Layout` of names for each format.
 */

import { isFrame } from '#formats/logs/stack-trace';
import { joinMessage } from '../results.ts';
import { type Case, type Dialect, type Element, firstLinesOf, type Report, withOutput } from './report.ts';

/**
 * The names of a format's elements and attributes. Where several attributes are listed, the first that is present
 * counts.
 */
export interface Layout {
  readonly runner: string;
  readonly test: string;
  /** The elements that have a result for more than one test. */
  readonly groups: Readonly<Record<string, 'suite' | 'run'>>;
  readonly name: readonly string[];
  readonly result: string;
  readonly times: readonly [start: string, end: string];
  /** The elements with the reason for a failure, as `parent/element`. */
  readonly messages: readonly string[];
  readonly output: readonly string[];
}

export const NUNIT: Layout = {
  runner: 'NUnit XML',
  test: 'test-case',
  groups: { 'test-suite': 'suite', 'test-run': 'run' },
  name: ['fullname', 'name'],
  result: 'result',
  times: ['start-time', 'end-time'],
  messages: ['failure/message', 'reason/message'],
  output: ['output'],
};

export const TRX: Layout = {
  runner: 'TRX',
  test: 'UnitTestResult',
  groups: { ResultSummary: 'run' },
  name: ['testName'],
  result: 'outcome',
  times: ['startTime', 'endTime'],
  messages: ['ErrorInfo/Message', 'RunInfo/Text'],
  output: ['StdOut', 'StdErr'],
};

const OUTCOMES = [
  ['passed', /^(?:Passed|Success|Warning|Completed)$/],
  ['failed', /^(?:Fail|Error|Timeout|Aborted|Cancelled|NotRunnable)/],
  ['skipped', /^(?:Skipped|Ignored|Inconclusive|NotExecuted)$/],
] as const;

export class DotNet implements Dialect {
  readonly runner: string;
  readonly #report: Report;
  readonly #layout: Layout;
  /** The open tests and groups, each with the numbers of results and failures before it. */
  readonly #open: { test: Case; results: number; failures: number }[] = [];
  #results = 0;

  constructor(report: Report, layout: Layout) {
    this.runner = layout.runner;
    this.#report = report;
    this.#layout = layout;
  }

  #hasResult({ name }: Element): boolean {
    return name === this.#layout.test || Object.hasOwn(this.#layout.groups, name);
  }

  open(element: Element): void {
    if (!this.#hasResult(element)) return;
    const { attributes, line } = element;
    const { name: names, result, times } = this.#layout;
    const [name = ''] = names.flatMap((key) => attributes[key] ?? []);
    const [outcome = 'unknown'] = OUTCOMES.find(([, words]) => words.test(attributes[result] ?? '')) ?? [];
    const [startMs, endMs] = times.map((key) => this.#report.timeOf(attributes[key]));
    const period = startMs === undefined || endMs === undefined ? undefined : { startMs, endMs };
    const test: Case = { name, line, outcome, message: '', output: [], period };
    this.#open.push({ test, results: this.#results, failures: this.#report.failures.length });
  }

  read({ name, parent }: Element, text: string): void {
    const test = this.#open.at(-1)?.test;
    if (test === undefined || parent?.attributes.outcome === 'Warning') return;
    if (this.#layout.output.includes(name)) test.output = withOutput(test.output, text);
    else if (this.#layout.messages.includes(`${parent?.name}/${name}`))
      test.message ||= joinMessage(firstLinesOf(text).filter((line) => !isFrame(` ${line}`)));
  }

  close(element: Element): void {
    const closed = this.#hasResult(element) && this.#open.pop();
    if (!closed) return;
    const { test, results, failures } = closed;
    const unit = this.#layout.groups[element.name];
    // A test with rows of data holds a result for each, and then is a group too.
    if (unit === undefined && results === this.#results) {
      this.#results++;
      this.#report.addTest(test);
    } else if (test.outcome === 'failed' && this.#report.failures.length === (unit === 'run' ? 0 : failures))
      this.#report.addFailure(
        unit ?? 'suite',
        unit === 'run' ? 'the tests' : test.name,
        test.message,
        test.line,
      );
  }
}
