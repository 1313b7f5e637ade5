/**
 * Reads the results of tests and CI jobs from their printed output. The test runner is not known in advance, so
 * each line goes to a reader for every runner in `patterns/runners.yaml`. A runner's *marker* is text that
 * identifies its output, and a line's *role* is its meaning, such as `start` or `fail`.
 */

import { isObject } from '#common/json';
import { parseJsonLine } from '#formats/logs/parsers/json/parse';
import { stripEscapes } from '#formats/logs/parsers/text/escapes';
import { GoEventReader } from './go-events.ts';
import { hasTests, type TestResults } from './results.ts';
import { type OutputLine, RunnerReader } from './runner-reader.ts';
import { MAX_LINE_CHARS, runners } from './runners.ts';

/** After one of these roles, a runner shows what a test printed. */
const OPENS_OUTPUT = new Set(['start', 'output']);
const WITHIN_OUTPUT = new Set([undefined, 'message', 'more', 'noise']);

export class OutputReader {
  readonly #readers = runners().map((runner) => ({ runner, reader: new RunnerReader(runner) }));
  readonly #goEvents = new GoEventReader();

  /**
   * The name of a runner that another runner has started for the current test, as nextest starts that of `cargo
   * test`. Its lines are only that test's output.
   */
  #wrapped: string | undefined;

  add(line: OutputLine): void {
    const texts = line.texts.map(asShown);
    const json = line.texts.find((text) => text.startsWith('{') && text.includes('"Action"'));
    const event = json && parseJsonLine(json);
    if (isObject(event) && ('Package' in event || 'ImportPath' in event)) this.#goEvents.add(event, line);
    else this.#addText({ ...line, texts });
  }

  /** For a caller who knows that this runner writes the output, although it may end before the runner's marker. */
  expect(name: string): void {
    this.#readers.find(({ runner }) => runner.name === name)?.reader.mark();
  }

  #addText(line: OutputLine): void {
    for (const { runner, reader } of this.#readers) {
      if (runner.name === this.#wrapped) continue;
      const role = reader.add(line);
      if (runner.wraps !== undefined && !WITHIN_OUTPUT.has(role))
        this.#wrapped = OPENS_OUTPUT.has(role ?? '') ? runner.wraps : undefined;
    }
  }

  results(): TestResults[] {
    const resultsOf = (isFallback: boolean): TestResults[] =>
      this.#readers.flatMap(
        ({ runner, reader }) => (runner.fallback === isFallback && reader.results()) || [],
      );
    const known = [...resultsOf(false), ...this.#goEvents.results()];
    return known.some(hasTests) ? known : [...known, ...resultsOf(true)];
  }
}

/** A line without colors and indentation, and without what a carriage return has overwritten. */
function asShown(line: string): string {
  const text = stripEscapes(line.slice(0, MAX_LINE_CHARS)).trim();
  return text.slice(text.lastIndexOf('\r') + 1).trimStart();
}
