/**
 * Answers `group_by: "file"` of `query_logs`: lists every file under the paths with how it was read, or why it was
 * skipped.
 */

import { highestFirst } from '#common/counting';
import { counted } from '#common/plural';
import { listAndCount } from '#common/shorten';
import type { LoadedTable } from '#telemetry/table/load-table';
import type { TableFile } from '#telemetry/table/table';
import type { GroupRow } from './answer-schema.ts';
import type { RecordGroups } from './record-groups.ts';
import { READERS } from './referrals.ts';

const FORMATS_SHOWN = 3;

/** A row for each file, by name. Counts and times are those of its records that passed the filters. */
export function listFiles({ table, inputs, unread }: LoadedTable, groups: RecordGroups): GroupRow[] {
  const rows = new Map<string, GroupRow>();
  const add = (
    name: string,
    bytes: number | undefined,
    account: Pick<GroupRow, 'taken_as' | 'skipped'>,
  ): void => {
    const group = groups.rowOf(name) ?? { count: 0, first: { file: name, line: 1 } };
    rows.set(name, { ...group, key: name, ...(bytes !== undefined && { bytes }), ...account });
  };
  for (const { name, bytes, reason } of inputs.skipped) add(name, bytes, { skipped: reason });
  for (const { name, bytes } of inputs.files) add(name, bytes, { skipped: 'not read' });
  const unfinished = new Set(unread);
  for (const file of table.files)
    add(file.log.name, file.log.bytes, { taken_as: describeLog(file, unfinished.has(file.log.name)) });
  for (const { name, kind, file } of inputs.others) {
    const asLog = rows.has(name) ? 'also as records' : `for ${READERS[kind]} and query_sql`;
    add(name, file.bytes, { taken_as: `${kind} (${asLog})` });
  }
  return [...rows.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
}

function describeLog({ log, report, copies }: TableFile, isUnfinished: boolean): string {
  if (log.bytes === 0) return 'log (empty)';
  const formats = highestFirst(report?.formats ?? []).map(([format]) => format);
  const notes = [
    listAndCount(formats, FORMATS_SHOWN),
    report?.misread && `not understood: ${report.misread.reason}`,
    copies && `${counted(copies.length, 'record')} counted in another file`,
    (isUnfinished || report?.isIncomplete) && 'partly read',
  ].filter(Boolean);
  return `${log.state ? 'state' : 'log'}${notes.length > 0 ? ` (${notes.join('; ')})` : ''}`;
}
