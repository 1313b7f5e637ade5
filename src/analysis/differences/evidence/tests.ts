/**
 * Presents failed tests as evidence for a comparison of two sides, the bad and the good input. Each test
 * becomes one kind (a type of item that is counted in each run), whose items are its failures. The lines in
 * which the test runner reports results are removed, so that a failure is not listed twice.
 */

import { isOfCommand } from '#catalog/tests/results';
import { quoteLine } from '#common/safety/quote-line';
import { lineNumberAt } from '#formats/logs/event';
import { type FoundTests, readTestResults, testKeysOf } from '#telemetry/table/test-results';
import type { ItemKind, Side, Store } from './evidence.ts';

interface TestEvidence {
  /** The sides without the runner's result lines. */
  readonly sides: readonly Side[];
  readonly kinds: readonly ItemKind[];
  readonly gaps: readonly string[];
}

export async function readTests(sides: readonly Side[]): Promise<TestEvidence> {
  const read: FoundTests[] = [];
  for (const { access } of sides) read.push(await readTestResults(access, access.loaded.table.files));
  const keyOf = testKeysOf(read);
  const failures = read.flatMap(({ found }, side) =>
    found.flatMap(({ file, results }) => {
      const source = { side, name: file.log.name };
      return results.failures.flatMap((failure) => (failure.unit === 'job' ? [] : { ...failure, source }));
    }),
  );
  const at = (item: number): (typeof failures)[number] => {
    const failure = failures[item];
    if (failure === undefined) throw new RangeError('there is no such failure');
    return failure;
  };
  const store: Store = {
    noun: 'test',
    // A failure is the outcome, so it comes after all that has a time.
    timeOf: () => Number.NaN,
    fileOf: (item) => at(item).source,
    lineOf: (item) => at(item).line,
    quote: (item) => quoteLine(at(item).message || at(item).output.join(' | ') || at(item).name),
  };
  const byTest = Map.groupBy([...failures.keys()], (item) => keyOf(at(item).name));
  const kinds = Array.from(byTest.values(), (items): ItemKind => {
    const first = at(items[0] ?? 0);
    const name = `${first.unit} ${isOfCommand(first) ? 'of ' : ''}${quoteLine(first.name)}`;
    return { store, owner: '', name, isProblem: true, items, fields: () => [] };
  });
  return {
    sides: sides.map((side, i) => (kinds.length > 0 && read[i] ? withoutResults(side, read[i]) : side)),
    kinds,
    gaps: read.flatMap(({ gaps }) => gaps),
  };
}

function withoutResults(side: Side, { found, reports }: FoundTests): Side {
  const {
    loaded: { table },
    reader,
  } = side.access;
  const told = new Set<number>();
  for (const [file, fileResults] of Map.groupBy(found, ({ file }) => file)) {
    const results = new Set(fileResults.flatMap(({ results }) => results.resultLines));
    const ownLines = new Set(fileResults.flatMap(({ results }) => results.ownLines));
    const isTold = (row: number): boolean => {
      const line = table.line[row] ?? 0;
      const isResult = (_: string, i: number): boolean => results.has(lineNumberAt(reader.event(row), i + 1));
      const rest = (): readonly string[] => reader.event(row).rest ?? [];
      if (reports.has(file.log.name)) return results.has(line) && rest().every(isResult);
      // The results of a suite may be indented under its start.
      if (ownLines.has(line))
        return results.has(line) || (table.formOf(row).hasRest && rest().some(isResult));
      // A record of the program may stand among the details of a failure.
      return results.has(line) && !(table.timeOf(row) > 0 && table.formOf(row).level !== undefined);
    };
    for (let row = file.firstRow; row < file.endRow; row++) if (isTold(row)) told.add(row);
  }
  return { ...side, rows: Int32Array.from(side.rows).filter((row) => !told.has(row)) };
}
