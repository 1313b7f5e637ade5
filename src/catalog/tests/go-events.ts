/** Reads the events of `go test -json`, by turning each into the lines that `go test -v` prints for it. */

import { stripEscapes } from '#formats/logs/parsers/text/escapes';
import { MESSAGE_LINES, type TestResults } from './results.ts';
import { type OutputLine, RunnerReader } from './runner-reader.ts';
import { MAX_LINE_CHARS, runnerNamed } from './runners.ts';

/** Printed results that Go follows with an event of their own. They are skipped, so that no result counts twice. */
const TEST_RESULT = /^(?:=== [A-Z]|--- (?:FAIL|PASS|SKIP))/;
const PACKAGE_RESULT = /^(?:FAIL|ok|\?)\s/;
/** A line that the reader accepts as Go's own and otherwise ignores. */
const NOISE = '=== PAUSE -';

export class GoEventReader {
  /**
   * The events of packages interleave, so each package has its own reader. `result` is its printed `ok` or `FAIL`
   * line.
   */
  readonly #packages = new Map<unknown, { reader: RunnerReader; result?: string }>();
  /** The compiler's errors, by import path. */
  readonly #errors = new Map<unknown, string[]>();

  add(event: Record<string, unknown>, line: OutputLine): void {
    const { Action, Package, Test, Output, ImportPath, FailedBuild, Elapsed = 0 } = event;
    const text = typeof Output === 'string' ? stripEscapes(Output.slice(0, MAX_LINE_CHARS)).trim() : '';
    if (Package === undefined) {
      const errors = this.#errors.getOrInsert(ImportPath, []);
      if (text !== '' && !text.startsWith('# ') && errors.length < MESSAGE_LINES) errors.push(text);
      return;
    }
    const state = this.#packages.getOrInsertComputed(Package, () => ({
      reader: new RunnerReader(runnerNamed('go test')),
    }));
    const add = (...texts: string[]): void => {
      for (const told of texts) state.reader.add({ ...line, texts: [told] });
    };
    if (Action === 'start') {
      add(NOISE);
      state.reader.begin();
    } else if (Action === 'run') add(`=== RUN   ${Test}`);
    else if (Action === 'output') {
      const isResult = !Test && PACKAGE_RESULT.test(text);
      if (isResult) state.result = text;
      add(...(isResult || TEST_RESULT.test(text) ? [NOISE] : Test ? [`=== NAME  ${Test}`, text] : [text]));
    } else if (Action !== 'pass' && Action !== 'fail' && Action !== 'skip') add(NOISE);
    else if (Test) add(`--- ${Action.toUpperCase()}: ${Test} (${Elapsed}s)`);
    else if (Action === 'skip') add(`?   \t${Package}\t[no test files]`);
    else if (Action === 'pass') add(state.result ?? `ok  \t${Package}\t${Elapsed}s`);
    else if (FailedBuild === undefined) add(state.result ?? `FAIL\t${Package}\t${Elapsed}s`);
    else add(...(this.#errors.get(FailedBuild) ?? []), `FAIL\t${Package} [build failed]`);
  }

  results(): TestResults[] {
    return [...this.#packages.values()].flatMap(({ reader }) => reader.results() ?? []);
  }
}
