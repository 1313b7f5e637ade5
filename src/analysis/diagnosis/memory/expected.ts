/**
 * Separates the complaints (warnings and errors) that memories call harmless from the others. A memory is a
 * stored note on an investigation, and a kind is a group of similar records. An expected line that rises
 * sharply is still reported.
 */

import { distinct } from '#common/collections';
import { sumBy } from '#common/counting';
import { lengthOf, spanOf } from '#common/interval';
import type { Rows } from '#common/time-order';
import type { LogEvent } from '#formats/logs/event';
import { furtherLines } from '#telemetry/table/quote-record';
import { recordBody } from '#telemetry/table/record-body';
import { Axis } from '../changes/axis.ts';
import { type ChangeContext, changeOf } from '../changes/behavior.ts';
import { isBackground } from '../changes/change.ts';
import { COMPLAINT } from '../run/error-score.ts';
import type { NodeLog } from '../run/run.ts';
import { type KindLog, nodesOf, type Run } from '../run/run.ts';
import { type ExpectedLine, hasValues, hasWording, wordingOf } from './expected-line.ts';

export interface Expectation extends ExpectedLine {
  /** How an answer names its memory. */
  readonly source: string;
  /** Whether its memory saw a node, or is about no nodes in particular. */
  holdsFor(node: NodeLog): boolean;
}

/** The most records that are read for their peers and codes. Further ones do not count as expected. */
const MAX_READ = 200_000;
const MAX_COMPARED_CHARS = 2_000;
/** An expected line is still reported at this many times its usual rate. */
const SHARP_RISE = 10;
/** Fewer records, or a shorter time, show no rate. */
const MIN_RATE = { records: 10, ms: 5_000 };

/**
 * The run in which expected records are kinds of their own. They are left out of `rowsByForm`, so no fact rests on them.
 * @throws the reason of the signal when aborted
 */
export async function withExpected(run: Run, expectations: readonly Expectation[]): Promise<Run> {
  if (expectations.length === 0) return run;
  const { kinds: worded, sourceOf } = await findSources(run, expectations);
  const context = {
    fit: () => 0,
    run,
    axis: new Axis(run.table, run.rows, run.omitted.records > 0),
    baseline: undefined,
    phaseOf: () => undefined,
  };
  const parts = new Map<KindLog, Map<string | undefined, KindLog>>();
  for (const log of worded) {
    const bySource = [...Map.groupBy(log.rows, sourceOf)].map(
      ([expectedBy, rows]): KindLog => ({ ...log, rows: Int32Array.from(rows), expectedBy }),
    );
    const expected = bySource.filter(({ expectedBy }) => expectedBy !== undefined);
    if (expected.length > 0 && !expected.some((part) => isSharpRise(context, part)))
      parts.set(log, new Map(bySource.map((part) => [part.expectedBy, part])));
  }
  if (parts.size === 0) return run;
  const kindOf = (row: number): KindLog => {
    const log = run.kindOf(row);
    return parts.get(log)?.get(sourceOf(row)) ?? log;
  };
  const formOf = (row: number): number | undefined => run.table.form[row];
  const forms = new Set([...parts.keys()].flatMap(({ rows }) => distinct(Array.from(rows, formOf))));
  const unexpected = (rows: Rows): Rows =>
    forms.has(formOf(rows[0] ?? -1)) ? rows.filter((row) => kindOf(row).expectedBy === undefined) : rows;
  const [rowsByForm, rowsByVariant] = [run.rowsByForm.map(unexpected), run.rowsByVariant.map(unexpected)];
  const kinds = run.kinds.flatMap((log) => [...(parts.get(log)?.values() ?? [log])]);
  return { ...run, kindOf, kinds, rowsByForm, rowsByVariant, signals: run.signals.within(rowsByVariant) };
}

/** The kinds with the wording of an expected line, and the memory that expects a row, if any does. */
async function findSources(
  run: Run,
  expectations: readonly Expectation[],
): Promise<{ kinds: KindLog[]; sourceOf: (row: number) => string | undefined }> {
  const { table, access } = run;
  const forms = run.rowsByVariant.filter(
    ([row]) => row !== undefined && run.kindOf(row).errorScore >= COMPLAINT,
  );
  // A kind's template may have a wildcard for a word that tells the harmless line from others, so each form is tested.
  const byForm = new Map<number | undefined, Expectation[]>();
  const firstRows = forms.map(([row = 0]) => row).sort((a, b) => a - b);
  await access.forEach(firstRows, (row) => {
    const { kind } = run.kindOf(row);
    const wording = wordingOf(textOf(access.reader.event(row)), kind.template);
    byForm.set(
      table.form[row],
      expectations.filter((entry) => hasWording(entry, wording, kind)),
    );
  });
  const ofForm = (row: number): Expectation[] => byForm.get(table.form[row]) ?? [];
  const entriesOf = (row: number): Expectation[] =>
    ofForm(row).filter(({ holdsFor }) => holdsFor(run.nodeOf(row)));
  const general = (row: number): Expectation | undefined =>
    entriesOf(row).find(({ codes, peers }) => codes.length + peers.length === 0);
  const worded = forms.filter(([row = 0]) => ofForm(row).length > 0);
  const doubtful = worded
    .flatMap((rows) => [
      ...rows.filter((row) => general(row) === undefined && entriesOf(row).length > 0).subarray(0, MAX_READ),
    ])
    .slice(0, MAX_READ)
    .sort((a, b) => a - b);
  const byRow = new Map<number, Expectation | undefined>();
  await access.forEach(doubtful, (row) => {
    const text = textOf(access.reader.event(row));
    byRow.set(
      row,
      entriesOf(row).find((entry) => hasValues(entry, text)),
    );
  });
  return {
    kinds: distinct(worded.map(([row = 0]) => run.kindOf(row))),
    sourceOf: (row) => (general(row) ?? byRow.get(row))?.source,
  };
}

function textOf(event: LogEvent): string {
  return [event.component, recordBody(event), ...furtherLines(event), event.message]
    .map((part = '') => part.slice(0, MAX_COMPARED_CHARS))
    .join(' ');
}

/** Whether a line rose tenfold, or outnumbers what its nodes usually log in that time. */
function isSharpRise(context: ChangeContext, log: KindLog): boolean {
  const change = changeOf(context, { ...log, expectedBy: undefined });
  const { behavior, rows, period } = change;
  if (isBackground(change) || period === undefined || rows.length < MIN_RATE.records) return false;
  const writers = nodesOf(context.run, rows);
  const loggedMs = lengthOf(spanOf(writers.flatMap((node) => node.period ?? [])));
  const lengthMs = Math.max(lengthOf(period), MIN_RATE.ms);
  const rate = rows.length / lengthMs;
  if (behavior === 'surge')
    return rate >= (SHARP_RISE * (log.rows.length - rows.length)) / Math.max(1, loggedMs - lengthMs);
  return rate > (sumBy(writers, (node) => node.rows.length) - log.rows.length) / Math.max(lengthMs, loggedMs);
}
