/** Divides an input that holds several runs of a system. A name that recurs in them is a new process in each. */

import { START_SIGNALS } from '#catalog/signals/signal';
import { distinct, memoizeWeakly } from '#common/collections';
import { periodOf, splitRows } from '#common/time-order';
import { type NodeLog, type Run, streamsOf } from './run.ts';

/** A process says that it starts within this many of its records. */
const MAX_PREAMBLE_ROWS = 200;

/**
 * The input as each of its runs sees it: `rows`, `period` and `nodes` are those of the run, and the logs beside the runs
 * are one more. The input itself if it is one run.
 */
export const separateRuns: (run: Run) => readonly Run[] = memoizeWeakly((run: Run): readonly Run[] => {
  const { table, loaded } = run;
  const { byStream, areSeparate } = loaded.nodes.runs;
  const names = distinct([...byStream.values()]);
  // The manifest of a recording says what its runs are.
  if (names.length < 2 || loaded.inputs.recordings.length > 0) return [run];
  const indexes = new Map<string | undefined, number>(names.map((name, i) => [name, i]));
  const runOf = Int32Array.from(table.streams, (_, i) => indexes.get(byStream.get(i)) ?? names.length);
  const nodeIndexes = new Map(run.nodes.map(({ name }, i) => [name, i]));
  const nodeOf = Int32Array.from(loaded.nodes.byStream, (name) => nodeIndexes.get(name) ?? 0);
  const runs = splitRows(run.rows, table.stream, runOf, names.length + 1).map((rows): Run => {
    const nodes = splitRows(rows, table.stream, nodeOf, run.nodes.length).flatMap((nodeRows, i) =>
      nodeRows.length > 0
        ? { name: run.nodes[i]?.name, rows: nodeRows, period: periodOf(table, nodeRows) }
        : [],
    );
    return { ...run, rows, period: periodOf(table, rows), nodes, streams: streamsOf(run, rows) };
  });
  return areSeparate || startAnew(run, runs.slice(0, -1))
    ? runs.filter(({ rows }) => rows.length > 0)
    : [run];
});

/** Whether most nodes that recur in the runs of several nodes begin with a start. In the parts of one run they go on. */
function startAnew(run: Run, runs: readonly Run[]): boolean {
  const starts = new Set(run.signals.rowsWith(...START_SIGNALS));
  const seen = new Set<NodeLog['name']>();
  const recurring = runs
    .filter(({ nodes }) => nodes.length > 1)
    .sort((a, b) => (a.period?.startMs ?? 0) - (b.period?.startMs ?? 0))
    .flatMap(({ nodes }) => nodes)
    .filter(({ name, period }) => name !== undefined && period && seen.size === seen.add(name).size);
  const started = recurring.filter(({ rows }) =>
    rows.subarray(0, MAX_PREAMBLE_ROWS).some((row) => starts.has(row)),
  );
  return 2 * started.length > recurring.length;
}
