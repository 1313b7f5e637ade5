/**
 * Builds a trial for each recorded run of a command, such as a test suite that was run 20 times. A trial has
 * the run's test results, its injected faults, its failure, and its disturbances (the crashes, pauses and
 * lost links from `disturbances.ts`). `verify.ts` compares the trials before and after a fix.
 */

import { dirname } from 'node:path';
import { runners } from '#catalog/tests/runners';
import { distinct } from '#common/collections';
import { MIB } from '#common/quantity';
import { FailureReader } from '#experiments/verdicts/failure';
import { hasFailed, type Trial } from '#experiments/verdicts/trial';
import { openContent, readPart } from '#formats/files/content';
import type { CommandRun, FailureRecord, ProcessState } from '#formats/files/recording-manifest';
import type { Observed } from '../observed.ts';
import type { Run } from '../run/run.ts';
import { findDisturbances } from './disturbances.ts';

/** Only the last 1 MiB of a command's output is searched for its failure. */
const MAX_OUTPUT_BYTES = MIB;
const TIME = /^\d{4}-\S{1,40} /;

export function trialsOf(observed: Observed): Trial[] {
  const { run } = observed;
  const { recordings } = run.loaded.inputs;
  if (!recordings.some(({ commandRun }) => commandRun)) return [];
  const failures = new Set<number | undefined>(findFailureRows(run).values());
  const byFolder = Map.groupBy(
    // The line with which a command fails is the failure itself, even if it reads like a disturbance.
    findDisturbances(observed).filter(({ row }) => !failures.has(row)),
    ({ row }) => (row === undefined ? '' : dirname(run.table.fileOf(row).log.path)),
  );
  // Leave out results that a test logs itself: it does so only when it fails, so its passes would be missing.
  const fallbacks = new Set(runners().flatMap(({ name, fallback }) => (fallback ? name : [])));
  const tests = Map.groupBy(
    observed.tests.found.filter(({ results }) => !fallbacks.has(results.runner)),
    ({ file }) => dirname(file.log.path),
  );
  return recordings.flatMap(({ folder, commandRun, command, faults = [] }) => {
    if (commandRun === undefined) return [];
    const runRows = [folder, ''].flatMap((key) => byFolder.get(key) ?? []);
    return {
      ...commandRun,
      faults,
      tests: tests.get(folder)?.map(({ results }) => results) ?? [],
      disturbances: distinct(runRows.map(({ name }) => name)),
      failure:
        commandRun.failure ?? (hasFailed(commandRun) ? readFailure(run, commandRun, command) : undefined),
    };
  });
}

/**
 * Reads the failure from the command's output, as the recorder does, for a manifest that lacks the failure.
 */
function readFailure(
  run: Run,
  { isTimedOut }: CommandRun,
  command: ProcessState | undefined,
): FailureRecord | undefined {
  const log = run.table.streams.find(({ file }) => file.log.path === command?.log)?.file.log;
  using content = log && openContent(log);
  const length = Math.min(content?.size ?? 0, MAX_OUTPUT_BYTES);
  const text = content ? readPart(content, content.size - length, length).toString() : '';
  const output = text.split('\n').map((line) => line.replace(TIME, ''));
  const ending = { exit_status: command?.exit_status || 1, ...(isTimedOut && { timed_out: 1 }) };
  return new FailureReader(undefined).judge(output, ending).stored;
}

/** For the log of each failed command, by path: the last record with the highest error score. */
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
