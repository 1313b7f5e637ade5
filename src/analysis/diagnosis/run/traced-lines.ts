/**
 * Collects the log records that have trace ids, so that the tests of spans can see what each request logged.
 * A kind is a group of similar records.
 */

import { findTraceIds } from '#formats/logs/fields/trace-ids';
import { normalizeId } from '#telemetry/spans/span';
import { serviceOfNode } from '#telemetry/table/requests/request-column';
import type { LoggedLine } from '../../requests/table/steps.ts';
import type { KindLog, Run } from './run.ts';

/** Each record is parsed, so beyond this many the most frequent kinds are left out. */
const MAX_LINES = 40_000;

/** A kind is read in full or not at all, since a line that is missing would count as one that was not logged. */
export async function tracedLines(run: Run): Promise<LoggedLine[]> {
  const { reader } = run.access;
  const endsOf = ({ rows }: KindLog): number[] => [rows[0] ?? 0, rows.at(-1) ?? 0];
  const withIds = new Set<KindLog>();
  // In the order of the files, so that each part of them is read once.
  await run.access.forEach(
    run.kinds.flatMap(endsOf).sort((a, b) => a - b),
    (row) => {
      if (findTraceIds(reader.event(row))) withIds.add(run.kindOf(row));
    },
  );
  const templates = new Map<string, number>();
  const wanted: number[] = [];
  for (const { rows, kind } of [...withIds].sort((a, b) => a.rows.length - b.rows.length)) {
    if (wanted.length + rows.length > MAX_LINES) break;
    for (const row of rows) wanted.push(row);
    templates.getOrInsert(kind.template, templates.size);
  }
  wanted.sort((a, b) => a - b);
  const lines: LoggedLine[] = [];
  const visited = await run.access.forEach(wanted, (row) => {
    const ids = findTraceIds(reader.event(row));
    if (ids === undefined) return;
    const { level, template } = run.kindOf(row).kind;
    lines.push({
      traceId: normalizeId(ids.traceId),
      spanId: ids.spanId && normalizeId(ids.spanId),
      service: serviceOfNode(run.loaded, run.nodeOf(row).name ?? ''),
      isError: level === 'error' || level === 'fatal',
      template: templates.get(template) ?? 0,
      text: template,
      ...run.placeOf(row),
    });
  });
  return visited === wanted.length ? lines : [];
}
