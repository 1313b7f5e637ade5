/** Builds the field `summary` of an answer: the counts of what was read, by format and by node. */

import { sumBy } from '#common/counting';
import type { Period } from '#common/interval';
import { formatTime } from '#common/iso';
import type { Level } from '#formats/logs/event';
import type { Summary } from '../answer-schema.ts';
import type { Judged } from '../problems/judge.ts';
import { allRecords } from '../run/omitted.ts';
import type { NodeLog, Run } from '../run/run.ts';
import { periodRead } from './coverage.ts';

const MAX_FILES_OF_NODE = 3;

export function summaryOf(judged: Judged): Summary {
  const { run } = judged;
  const reports = run.table.files.flatMap(({ report }) => report ?? []);
  const formats = Map.groupBy(
    reports.flatMap((report) => [...report.formats]),
    ([format]) => format,
  );
  return {
    files: new Set(
      [...run.table.files.map(({ log }) => log), ...run.loaded.inputs.others].map(({ name }) => name),
    ).size,
    lines: sumBy(reports, ({ lines }) => lines),
    bytes: sumBy(reports, ({ bytes }) => bytes),
    events: allRecords(run),
    unparsed_lines: sumBy(reports, ({ unparsed }) => unparsed),
    ...timesOf(periodRead(judged)),
    formats: Array.from(formats, ([format, formatFiles]) => ({
      format,
      files: formatFiles.length,
      lines: sumBy(formatFiles, ([, lines]) => lines),
    })),
    nodes: run.nodes
      .flatMap((node) => nodeRow(run, node) ?? [])
      .sort((a, b) => b.errors - a.errors || b.warnings - a.warnings),
  };
}

function nodeRow({ table, omitted }: Run, node: NodeLog): NonNullable<Summary['nodes']>[number] | undefined {
  const { name, rows, period } = node;
  if (name === undefined) return undefined;
  const files = new Set<string>();
  let [errors, warnings] = [0, 0];
  const add = (level: Level | undefined, count: number): void => {
    if (level === 'warn') warnings += count;
    else if (level === 'error' || level === 'fatal') errors += count;
  };
  for (const { log, count } of omitted.of(node)) add(log?.kind.level, count);
  for (const row of rows) {
    add(table.formOf(row).level, 1);
    if (files.size < MAX_FILES_OF_NODE) files.add(table.fileOf(row).log.name);
  }
  return {
    node: name,
    files: [...files],
    lines: rows.length + Math.round(omitted.within(node)),
    errors: Math.round(errors),
    warnings: Math.round(warnings),
    ...timesOf(period),
  };
}

function timesOf(period: Period | undefined): Pick<Summary, 'start' | 'end'> {
  return { start: formatTime(period?.startMs), end: formatTime(period?.endMs) };
}
