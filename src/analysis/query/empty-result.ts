/** Explains why no record matched, and which of the requested nodes do not exist. */

import { highestFirst, increment } from '#common/counting';
import { iso } from '#common/iso';
import { counted, plural } from '#common/plural';
import type { LoadedTable } from '#telemetry/table/load-table';
import type { FieldAccess } from './field-access.ts';
import { type NamedTest, streamsNamed } from './filters.ts';

const NODES_SHOWN = 12;

/** Says which filter removed the last records, what the data holds, and what to try. */
export async function explainEmpty(access: FieldAccess, tests: readonly NamedTest[]): Promise<string> {
  const { table } = access.loaded;
  if (table.rows === 0) return 'The input contains no records.';
  const at = tests.findIndex(({ passed }) => passed === 0);
  const blocking = tests[at];
  const steps = tests.map(({ name, passed }) => `${counted(passed, 'passes', 'pass')} ${name}`);
  const period = table.period();
  const range = period ? `runs from ${iso(period.startMs)} to ${iso(period.endMs)}` : 'has no timestamps';
  const counts = table.occurrences('form');
  const levels = new Map<string, number>();
  for (const { id, level = 'none' } of table.forms)
    if (counts[id] !== 0) increment(levels, level, counts[id]);
  const nodes = nodesByCount(access.loaded);
  const more = nodes.length > NODES_SHOWN ? `, ${nodes.length - NODES_SHOWN} more` : '';
  const field = blocking?.condition?.field;
  return [
    ...(field === undefined
      ? []
      : [access.describeField(field, await rowsPassing(access, tests.slice(0, at)))]),
    `No match in ${counted(table.rows, 'record')} (filters in order: ${steps.join(', then ')}).`,
    `The data ${range}; nodes: ${nodes.slice(0, NODES_SHOWN).join(', ') || 'none identified'}${more};`,
    `levels: ${highestFirst(levels)
      .map(([level, count]) => `${level} ${count}`)
      .join(', ')}.`,
    blocking === undefined ? 'Relax one of the filters.' : `Change or remove ${blocking.name}.`,
  ].join(' ');
}

/** A warning about the names that stand for no node, if there are any. */
export function unknownNodes(loaded: LoadedTable, names: readonly string[] = []): string[] {
  const unknown = names.filter((name) => !streamsNamed(loaded, [name]).includes(true));
  if (unknown.length === 0) return [];
  const known = nodesByCount(loaded).slice(0, NODES_SHOWN).join(', ');
  return [`unknown ${plural(unknown.length, 'node')}: ${unknown.join(', ')}; known nodes: ${known}`];
}

async function rowsPassing(access: FieldAccess, tests: readonly NamedTest[]): Promise<number[]> {
  const rows: number[] = [];
  await access.forEach({ first: 0, end: access.loaded.table.rows }, (row) => {
    if (tests.every(({ test }) => test(row))) rows.push(row);
  });
  return rows;
}

/** The names of the nodes, those with the most records first. */
function nodesByCount({ table, nodes }: LoadedTable): string[] {
  const counts = table.occurrences('stream');
  const byNode = new Map<string, number>();
  for (const [stream, node] of nodes.byStream.entries())
    if (node !== undefined && counts[stream] !== 0) increment(byNode, node, counts[stream]);
  return highestFirst(byNode).map(([node]) => node);
}
