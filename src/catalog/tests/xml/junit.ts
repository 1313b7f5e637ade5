/**
 * Reads test reports in JUnit's XML, which the runners of most languages write. A *case* is one `<testcase>`. A
 * *flake* is a failed attempt of a test that then passed.
 */

import { reasonOf } from './reason.ts';
import { type Case, type Dialect, type Element, periodFrom, type Report, withOutput } from './report.ts';

/** What has been read so far, for comparison with the counts that a suite declares. */
interface Found {
  cases: number;
  /** Elements that tell of a failed attempt. */
  failures: number;
  /** Cases without a failure that are directly followed by one of the same name. */
  repeats: number;
}

const FAILURES = new Set(['failure', 'error']);
const FLAKES = new Set(['flakyFailure', 'flakyError']);
/** The values of `status` with which a test has not passed, even without a further element. */
const STATUSES = new Map<unknown, Case['outcome']>([
  ...['fail', 'failed', 'error'].map((status) => [status, 'failed'] as const),
  ...['notrun', 'disabled', 'skipped', 'untested'].map((status) => [status, 'skipped'] as const),
]);

export class JUnit implements Dialect {
  readonly runner = 'JUnit XML';
  readonly #report: Report;
  readonly #found: Found = { cases: 0, failures: 0, repeats: 0 };
  /** What had been found when each of the open suites began. */
  readonly #before: Found[] = [];
  #case: Case | undefined;
  #previous: Case | undefined;
  /** Whether the test is marked as `todo`. Such a test may fail, and counts as skipped. */
  #isTodo = false;
  /** The text of the open failure. */
  #text = '';
  /** When the next test of the suite starts, if its tests run one after the other. */
  #nextMs: number | undefined;

  constructor(report: Report) {
    this.#report = report;
  }

  open({ name: element, attributes, line }: Element): void {
    const { name = '', classname, timestamp, time, type, status } = attributes;
    const timeMs = this.#report.timeOf(timestamp);
    if (isSuite(element)) {
      this.#before.push({ ...this.#found });
      this.#nextMs = timeMs;
    } else if (element === 'testcase') {
      const period = periodFrom(timeMs ?? this.#nextMs, time);
      this.#nextMs = period?.endMs;
      const full = classname && !name.startsWith(classname) ? `${classname}.${name}` : name;
      // pytest writes a case without a name for the test that was interrupted.
      const outcome = full === '' ? 'unknown' : (STATUSES.get(status?.toLowerCase()) ?? 'passed');
      const isEstimated = period !== undefined && timestamp === undefined;
      this.#case = { name: full, line, outcome, message: '', output: [], period, isEstimated };
      this.#isTodo = false;
    } else if (element === 'skipped' && this.#case) {
      this.#isTodo = type === 'todo';
      if (this.#case.outcome !== 'failed') this.#case.outcome = 'skipped';
    } else if (FAILURES.has(element) || FLAKES.has(element)) this.#text = '';
  }

  read({ name, parent }: Element, text: string): void {
    if (FAILURES.has(name) || FLAKES.has(name) || name === 'stackTrace') this.#text += text;
    else if (this.#case && parent?.name === 'testcase' && name.startsWith('system-'))
      this.#case.output = withOutput(this.#case.output, text.replace(/^\[\[ATTACHMENT\|.*/gm, ''));
  }

  close(element: Element): void {
    const test = this.#case;
    if (FAILURES.has(element.name) || FLAKES.has(element.name)) this.#addFailure(element);
    else if (isSuite(element.name)) this.#checkSuite(element);
    else if (element.name === 'testcase' && test) {
      this.#report.addTest(this.#isTodo ? { ...test, outcome: 'skipped' } : test);
      this.#found.cases++;
      if (test.outcome === 'failed') this.#found.failures++;
      if (this.#previous?.name === test.name && this.#previous.outcome === 'passed') this.#found.repeats++;
      [this.#previous, this.#case] = [test, undefined];
    }
  }

  #addFailure({ name, attributes: { message = '', type = '' }, parent, line }: Element): void {
    const test = this.#case;
    const reason = reasonOf(test?.name ?? '', message, this.#text) || (/[.a-z][A-Z]/.test(type) ? type : '');
    this.#found.failures++;
    if (test === undefined) this.#report.addFailure('suite', parent?.attributes.name ?? '', reason, line);
    else if (parent?.name === 'testcase') {
      if (FAILURES.has(name)) test.outcome = 'failed';
      else if (test.outcome === 'passed') test.outcome = 'flaky';
      test.message ||= reason;
    }
  }

  /**
   * Compares a suite's declared counts with its cases. A difference shows a failure outside the cases, missing
   * results or reruns.
   */
  #checkSuite({ attributes: { name = '', tests, failures, errors }, line }: Element): void {
    const [found, before = found] = [this.#found, this.#before.pop()];
    const failed = (Number(failures) || 0) + (Number(errors) || 0);
    if (failed > 0 && found.failures === before.failures) {
      found.failures++;
      this.#report.addFailure('suite', name || 'without a name', '', line);
    }
    const extra = found.cases - before.cases - Number(tests);
    if (extra < 0) this.#report.lacksResults = true;
    // pytest writes a failed attempt as a case without a failure, and does not count it.
    const reruns = Math.min(extra, found.repeats - before.repeats);
    if (reruns > 0) {
      this.#report.counts.reruns += reruns;
      this.#report.counts.passed -= reruns;
      found.cases -= reruns;
      found.repeats -= reruns;
    }
  }
}

function isSuite(element: string): boolean {
  return element === 'testsuite' || element === 'testsuites';
}
