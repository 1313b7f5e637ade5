/** The runs of a recorded command, each with what disturbed it and what it failed with. */

import { dirname } from 'node:path';
import { runners } from '#catalog/tests/runners';
import { distinct } from '#common/collections';
import { hasFailed, type Trial } from '#experiments/verdicts/trial';
import { describeEnding } from '#formats/files/recording-manifest';
import { quoteRecord } from '#telemetry/table/quote-record';
import type { Observed } from '../observed.ts';
import type { Run } from '../run/run.ts';
import { findDisturbances } from './disturbances.ts';

const QUOTE_CHARS = 100;

export function trialsOf(observed: Observed): Trial[] {
  const { run } = observed;
  const { recordings } = run.loaded.inputs;
  if (!recordings.some(({ commandRun }) => commandRun)) return [];
  const failureRows = findFailureRows(run);
  const failures = new Set<number | undefined>(failureRows.values());
  const byFolder = Map.groupBy(
    // The line with which a command fails tells the fault, whatever its words.
    findDisturbances(observed).filter(({ row }) => !failures.has(row)),
    ({ row }) => (row === undefined ? '' : dirname(run.table.fileOf(row).log.path)),
  );
  // A test that logs its own result does so only when it fails.
  const fallbacks = new Set(runners().flatMap(({ name, fallback }) => (fallback ? name : [])));
  const tests = Map.groupBy(
    observed.tests.found.filter(({ results }) => !fallbacks.has(results.runner)),
    ({ file }) => dirname(file.log.path),
  );
  return recordings.flatMap(({ folder, commandRun, command, faults = [] }) => {
    if (commandRun === undefined) return [];
    const runRows = [folder, ''].flatMap((key) => byFolder.get(key) ?? []);
    const row = failureRows.get(command?.log ?? '');
    const textOf = (): string => {
      if (commandRun.isTimedOut) return 'a time-out';
      if (row === undefined) return command ? `no output (it ${describeEnding(command)})` : 'no output';
      return `"${quoteRecord(run.access.reader.event(row), QUOTE_CHARS)}"`;
    };
    return {
      ...commandRun,
      faults,
      tests: tests.get(folder)?.map(({ results }) => results) ?? [],
      disturbances: distinct(runRows.map(({ name }) => name)),
      text: hasFailed(commandRun) ? textOf() : '',
    };
  });
}

/** By the log of each failed command: the last of its worst records. */
function findFailureRows(run: Run): Map<string, number> {
  const logs = new Set(
    run.loaded.inputs.recordings.map(({ commandRun, command }) =>
      commandRun && hasFailed(commandRun) ? command?.log : undefined,
    ),
  );
  const paths = run.table.streams.map(({ file: { log } }) => (logs.has(log.path) ? log.path : undefined));
  const found = new Map<string, number>();
  for (const row of run.rows) {
    const path = paths[run.table.stream[row] ?? -1];
    if (path !== undefined && run.kindOf(row).errorScore >= run.kindOf(found.get(path) ?? row).errorScore)
      found.set(path, row);
  }
  return found;
}
