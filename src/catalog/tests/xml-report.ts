/** Reads a report in JUnit's XML, or in that of Robot Framework. */

import { SaxesParser } from 'saxes';
import type { Period } from '#common/interval';
import { MESSAGE_LINES, noCounts, OUTPUT_LINES, type TestFailure, type TestResults } from './results.ts';

/** Of an element's text, this much of the start and of the end is looked at. */
const MAX_TEXT_CHARS = 8_000;

interface Case {
  readonly name: string;
  readonly line: number;
  outcome: 'passed' | 'failed' | 'skipped';
  message: string;
  /** The class of its exception, which stands in for a message. */
  type?: string | undefined;
  isFlaky?: boolean;
  output: string[];
  period: Period | undefined;
  readonly isEstimated: boolean;
}

export class XmlReportReader {
  readonly #parser = new SaxesParser();
  readonly #timeOf: (text: string | undefined) => number | undefined;
  readonly #counts = noCounts();
  readonly #failures: TestFailure[] = [];
  readonly #ownLines: number[] = [];
  /** The lines with text that the code under test printed. */
  readonly #printedLines = new Set<number>();
  readonly #path: string[] = [];
  #runner = 'JUnit XML';
  #case: Case | undefined;
  /** When the next test of the suite starts, if its tests run one after the other. */
  #nextMs: number | undefined;
  #isComplete = false;
  /** What Robot Framework's current keyword has logged. Undefined once one of the test has failed. */
  #logged: string[] | undefined;

  constructor(timeOf: (text: string | undefined) => number | undefined) {
    this.#timeOf = timeOf;
    // Tests print characters that XML forbids. The parser goes on after them.
    this.#parser.on('error', () => {});
    this.#parser.on('opentag', ({ name, attributes }) => this.#open(name, attributes));
    this.#parser.on('closetag', ({ name }) => this.#close(name));
    this.#parser.on('text', (text) => this.#read(text));
    this.#parser.on('cdata', (text) => this.#read(text));
  }

  write(text: string): void {
    this.#parser.write(text);
  }

  #open(element: string, attributes: Partial<Record<string, string>>): void {
    const {
      name = '',
      classname,
      timestamp,
      time,
      message,
      type,
      status,
      starttime,
      endtime,
      start,
      elapsed,
    } = attributes;
    const [parent, testCase, { line }] = [this.#path.at(-1), this.#case, this.#parser];
    this.#path.push(element);
    if (!isOutput(element)) this.#ownLines.push(line);
    if (element === 'robot') this.#runner = 'Robot Framework';
    else if (element === 'testsuite') this.#nextMs = this.#timeOf(timestamp);
    else if (element === 'testcase' || (element === 'test' && parent === 'suite')) {
      const period = periodFrom(this.#timeOf(timestamp) ?? this.#nextMs, time);
      this.#nextMs = period?.endMs;
      const full = classname && !name.startsWith(classname) ? `${classname}.${name}` : name;
      const isEstimated = period !== undefined && timestamp === undefined;
      this.#case = { name: full, line, outcome: 'passed', message: '', output: [], period, isEstimated };
      this.#logged = [];
    } else if (testCase && parent === 'kw' && element === 'status' && this.#logged) {
      // The keyword that fails is the assertion, whose words are the message. The output is what led to it.
      if (status !== 'FAIL') testCase.output = [...testCase.output, ...this.#logged].slice(-OUTPUT_LINES);
      this.#logged = status === 'FAIL' ? undefined : [];
    } else if (testCase && parent === 'testcase') {
      if (element === 'skipped') testCase.outcome = 'skipped';
      if (element === 'flakyFailure' || element === 'flakyError') testCase.isFlaky = true;
      // A test that is yet to be done may fail.
      if (testCase.outcome === 'skipped' || (element !== 'failure' && element !== 'error')) return;
      testCase.outcome = 'failed';
      testCase.type ??= type;
      testCase.message ||= linesOf(message ?? '')
        .slice(0, MESSAGE_LINES)
        .join(' | ');
    } else if (testCase && parent === 'test' && element === 'status') {
      testCase.outcome = status === 'FAIL' ? 'failed' : status === 'PASS' ? 'passed' : 'skipped';
      const [startMs, endMs] = [this.#timeOf(starttime ?? start), this.#timeOf(endtime)];
      testCase.period =
        startMs !== undefined && endMs !== undefined ? { startMs, endMs } : periodFrom(startMs, elapsed);
    }
  }

  #read(text: string): void {
    const [testCase, parent, element] = [this.#case, this.#path.at(-2), this.#path.at(-1) ?? ''];
    if (isOutput(element))
      for (const i of text.split('\n').keys()) this.#printedLines.add(this.#parser.line - i);
    if (testCase === undefined) return;
    if (element === 'msg') this.#logged?.push(...linesOf(text.slice(-MAX_TEXT_CHARS)).slice(-OUTPUT_LINES));
    if (testCase.outcome === 'skipped' && element === 'failure')
      for (const i of text.split('\n').keys()) this.#ownLines.push(this.#parser.line - i);
    if (parent === 'testcase' && element.startsWith('system-'))
      testCase.output = [...testCase.output, ...linesOf(text.slice(-MAX_TEXT_CHARS))].slice(-OUTPUT_LINES);
    else if (parent === 'test' ? element === 'status' : element === 'failure' || element === 'error')
      testCase.message ||= linesOf(text.slice(0, MAX_TEXT_CHARS))[0] ?? '';
  }

  #close(element: string): void {
    this.#path.pop();
    this.#isComplete = this.#path.length === 0;
    if (this.#case === undefined || (element !== 'testcase' && element !== 'test')) return;
    const { outcome, type = '', isFlaky, ...failure } = this.#case;
    this.#counts[outcome]++;
    if (outcome === 'passed' && isFlaky) this.#counts.flaky++;
    if (outcome === 'failed')
      this.#failures.push({ ...failure, message: failure.message || type, unit: 'test' });
    this.#case = undefined;
  }

  results(): TestResults {
    const lines = Array.from({ length: this.#parser.line }, (_, i) => i + 1);
    return {
      runner: this.#runner,
      counts: this.#counts,
      failures: this.#failures,
      isComplete: this.#isComplete,
      ownLines: this.#ownLines,
      resultLines: lines.filter((line) => !this.#printedLines.has(line)),
    };
  }
}

function isOutput(element: string): boolean {
  return element === 'msg' || element.startsWith('system-');
}

function periodFrom(startMs: number | undefined, seconds: string | undefined): Period | undefined {
  return startMs === undefined ? undefined : { startMs, endMs: startMs + 1000 * (Number(seconds) || 0) };
}

function linesOf(text: string): string[] {
  return text.split('\n').flatMap((line) => line.trim() || []);
}
