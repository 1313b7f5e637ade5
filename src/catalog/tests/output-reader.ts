/** Reads the results of tests and jobs from what they printed. */

import { isObject } from '#common/json';
import { parseJsonLine } from '#formats/logs/parsers/json/parse';
import { stripEscapes } from '#formats/logs/parsers/text/escapes';
import { GoEventReader } from './go-events.ts';
import { hasTests, type TestResults } from './results.ts';
import { type OutputLine, RunnerReader } from './runner-reader.ts';
import { MAX_LINE_CHARS, runners } from './runners.ts';

export class OutputReader {
  readonly #readers = runners().map((runner) => ({ runner, reader: new RunnerReader(runner) }));
  readonly #goEvents = new GoEventReader();

  add(line: OutputLine): void {
    const texts = line.texts.map((text) => stripEscapes(text.slice(0, MAX_LINE_CHARS)).trim());
    const json = line.texts.find((text) => text.startsWith('{') && text.includes('"Action"'));
    const event = json && parseJsonLine(json);
    if (isObject(event) && ('Package' in event || 'ImportPath' in event)) this.#goEvents.add(event, line);
    else for (const { reader } of this.#readers) reader.add({ ...line, texts });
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
