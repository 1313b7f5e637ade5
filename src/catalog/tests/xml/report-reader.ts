/**
 * Reads a test report in XML as a stream. The first known element selects the *dialect*, which is the reader for
 * JUnit, Robot Framework, NUnit or TRX.
 */

import { SaxesParser } from 'saxes';
import { hasTests, type TestResults } from '../results.ts';
import { DotNet, NUNIT, TRX } from './dotnet.ts';
import { JUnit } from './junit.ts';
import { type Dialect, type Element, Report } from './report.ts';
import { Robot } from './robot.ts';

const DIALECTS = new Map<string, (report: Report) => Dialect>([
  ['testsuites', (report) => new JUnit(report)],
  ['testsuite', (report) => new JUnit(report)],
  ['robot', (report) => new Robot(report)],
  ['test-run', (report) => new DotNet(report, NUNIT)],
  ['test-results', (report) => new DotNet(report, NUNIT)],
  ['TestRun', (report) => new DotNet(report, TRX)],
]);
/** The elements with text that the code under test printed. */
const OUTPUT = /^(?:msg|system-out|system-err|output|StdOut|StdErr)$/;
/**
 * The elements with the details of a failed attempt. If no test failed in the end, their lines count as the
 * runner's own.
 */
const DETAILS = /^(?:failure|flakyFailure|flakyError|stackTrace)$/;

export class XmlReportReader {
  readonly #parser = new SaxesParser();
  readonly #report: Report;
  readonly #ownLines: number[] = [];
  readonly #detailLines: number[] = [];
  readonly #printedLines = new Set<number>();
  #dialect: Dialect | undefined;
  #root = '';
  /** The innermost open element. */
  #element: Element | undefined;

  constructor(timeOf: Report['timeOf']) {
    this.#report = new Report(timeOf);
    // Tests print characters that XML forbids. The parser goes on after them.
    this.#parser.on('error', () => {});
    this.#parser.on('opentag', ({ name, attributes }) => this.#open(name, attributes));
    this.#parser.on('closetag', () => this.#close());
    this.#parser.on('text', (text) => this.#read(text));
    this.#parser.on('cdata', (text) => this.#read(text));
  }

  write(text: string): void {
    this.#parser.write(text);
  }

  #open(name: string, attributes: Element['attributes']): void {
    const { line } = this.#parser;
    this.#root ||= name;
    this.#element = { name, attributes, parent: this.#element, line };
    if (!OUTPUT.test(name)) this.#ownLines.push(line);
    this.#dialect ??= DIALECTS.get(name)?.(this.#report);
    this.#dialect?.open(this.#element);
  }

  #read(text: string): void {
    const element = this.#element;
    if (element === undefined) return;
    const lines = (): number[] => text.split('\n').map((_, i) => this.#parser.line - i);
    if (OUTPUT.test(element.name)) for (const line of lines()) this.#printedLines.add(line);
    if (DETAILS.test(element.name)) for (const line of lines()) this.#detailLines.push(line);
    this.#dialect?.read(element, text);
  }

  #close(): void {
    if (this.#element) this.#dialect?.close(this.#element);
    this.#element = this.#element?.parent;
  }

  /**
   * Undefined if the document is no test report. A runner's settings, for example, may use the same element names,
   * but have another root and no tests.
   */
  results(): TestResults | undefined {
    const { counts, failures, flakes, names, lacksResults } = this.#report;
    if (!this.#dialect || !(DIALECTS.has(this.#root) || hasTests({ counts }))) return undefined;
    const lines = Array.from({ length: this.#parser.line }, (_, i) => i + 1);
    return {
      runner: this.#dialect.runner,
      counts,
      failures,
      flakes,
      names,
      isComplete: this.#element === undefined && !lacksResults,
      ownLines: failures.length > 0 ? this.#ownLines : [...this.#ownLines, ...this.#detailLines],
      resultLines: lines.filter((line) => !this.#printedLines.has(line)),
    };
  }
}
