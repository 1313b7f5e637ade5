/** Reads the `output.xml` of Robot Framework, in which a test is a sequence of steps called *keywords* (`<kw>`). */

import { OUTPUT_LINES } from '../results.ts';
import {
  type Case,
  type Dialect,
  type Element,
  firstLinesOf,
  periodFrom,
  type Report,
  withOutput,
} from './report.ts';

export class Robot implements Dialect {
  readonly runner = 'Robot Framework';
  readonly #report: Report;
  #case: Case | undefined;
  /** What the current keyword has logged. Undefined once a keyword of the test has failed. */
  #logged: string[] | undefined;
  /** The last error of a keyword outside the tests. */
  #error = '';

  constructor(report: Report) {
    this.#report = report;
  }

  open({ name: element, attributes, parent, line }: Element): void {
    const { name = '', status, starttime, endtime, start, elapsed } = attributes;
    const test = this.#case;
    if (element === 'test' && parent?.name === 'suite') {
      this.#case = { name, line, outcome: 'unknown', message: '', output: [], period: undefined };
      this.#logged = [];
    }
    if (test === undefined || element !== 'status') return;
    if (parent?.name === 'kw' && this.#logged) {
      // The keyword that fails is the assertion, whose words are the message. The output is what led to it.
      if (status !== 'FAIL') test.output = [...test.output, ...this.#logged].slice(-OUTPUT_LINES);
      this.#logged = status === 'FAIL' ? undefined : [];
    } else if (parent?.name === 'test') {
      test.outcome = status === 'FAIL' ? 'failed' : status === 'PASS' ? 'passed' : 'skipped';
      const [startMs, endMs] = [this.#report.timeOf(starttime ?? start), this.#report.timeOf(endtime)];
      test.period =
        startMs !== undefined && endMs !== undefined ? { startMs, endMs } : periodFrom(startMs, elapsed);
    }
  }

  read({ name, attributes, parent }: Element, text: string): void {
    if (this.#case === undefined) {
      if (attributes.level === 'FAIL') this.#error = firstLinesOf(text)[0] ?? '';
    } else if (name === 'msg') this.#logged &&= withOutput(this.#logged, text);
    else if (name === 'status' && parent?.name === 'test') this.#case.message ||= firstLinesOf(text)[0] ?? '';
  }

  close({ name, attributes, parent, line }: Element): void {
    if (name === 'test' && this.#case) {
      this.#report.addTest(this.#case);
      this.#case = undefined;
    }
    // The tests were written as passed before the teardown of their suite failed.
    const suite = parent?.attributes.type?.toLowerCase() === 'teardown' ? parent.parent : undefined;
    if (name === 'status' && attributes.status === 'FAIL' && suite?.name === 'suite')
      this.#report.addFailure('suite', suite.attributes.name ?? '', this.#error, line);
  }
}
