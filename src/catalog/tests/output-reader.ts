/** Reads the results of tests and jobs from what they printed. */

import { isObject } from '#common/json';
import { parseJsonLine } from '#formats/logs/parsers/json/parse';
import { stripEscapes } from '#formats/logs/parsers/text/escapes';
import type { TestResults } from './results.ts';
import { type OutputLine, RunnerReader } from './runner-reader.ts';
import { runners } from './runners.ts';

const MAX_LINE_CHARS = 2_000;
/** The lines of `go test -json` whose event follows them. */
const GO_RESULT = /^(?:=== [A-Z]|--- (?:FAIL|PASS|SKIP)|(?:FAIL|ok)\s)/;

export class OutputReader {
  readonly #readers = runners().map((runner) => ({ runner, reader: new RunnerReader(runner) }));
  /** The events of Go's packages interleave, so each has a reader. */
  readonly #packages = new Map<unknown, RunnerReader>();

  add(line: OutputLine): void {
    const texts = line.texts.map((text) => stripEscapes(text.slice(0, MAX_LINE_CHARS)).trim());
    const json = line.texts.find((text) => text.startsWith('{') && text.includes('"Action"'));
    const event = json && parseJsonLine(json);
    if (isObject(event) && 'Package' in event) this.#addGoEvent(event, line);
    else for (const { reader } of this.#readers) reader.add({ ...line, texts });
  }

  /** Passes an event on as the lines that `go test -v` prints for it. */
  #addGoEvent(
    { Action, Package, Test, Output, Elapsed = 0 }: Record<string, unknown>,
    line: OutputLine,
  ): void {
    const go = runners().find(({ name }) => name === 'go test');
    if (go === undefined) return;
    const reader = this.#packages.getOrInsertComputed(Package, () => new RunnerReader(go));
    const add = (text: string): void => reader.add({ ...line, texts: [text] });
    if (Action === 'run') add(`=== RUN   ${Test}`);
    else if (typeof Output === 'string') {
      const text = stripEscapes(Output.slice(0, MAX_LINE_CHARS)).trim();
      if (GO_RESULT.test(text)) add('PASS');
      else for (const outputLine of Test ? [`=== NAME  ${Test}`, text] : [text]) add(outputLine);
    } else if (Action === 'pass' || Action === 'fail' || Action === 'skip') {
      if (Test) add(`--- ${Action.toUpperCase()}: ${Test} (${Elapsed}s)`);
      else if (Action !== 'skip') add(`${Action === 'pass' ? 'ok  ' : 'FAIL'}\t${Package}\t${Elapsed}s`);
    }
  }

  results(): TestResults[] {
    const resultsOf = (isFallback: boolean): TestResults[] =>
      this.#readers.flatMap(
        ({ runner, reader }) => (runner.fallback === isFallback && reader.results()) || [],
      );
    const known = [
      ...resultsOf(false),
      ...[...this.#packages.values()].flatMap((packageReader) => packageReader.results() ?? []),
    ];
    const all = known.some(hasTests) ? known : [...known, ...resultsOf(true)];
    return all.filter((results) => hasTests(results) || results.failures.length > 0);
  }
}

export function hasTests({ counts }: Pick<TestResults, 'counts'>): boolean {
  return Object.values(counts).some((count) => count > 0);
}
