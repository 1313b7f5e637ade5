/** What an analysis read, and what it lacks. */

import { sumBy } from '../../common/counting.ts';
import { iso } from '../../common/iso.ts';
import { counted } from '../../common/plural.ts';
import { listAndCount } from '../../common/shorten.ts';
import type { Observations } from '../run/statement.ts';
import type { Diagnosis } from './diagnosis.ts';

/** Files that were not understood can change the result from this share of the bytes of all logs. Less is a warning. */
const MISREAD_SHARE = 0.1;
/** Longer lists of files are only counted. */
const MAX_NAMES_CHARS = 120;

/** Why the result is partial, as clauses. Empty if it is complete. */
export function gapsOf({ setting: { run }, sources }: Diagnosis): string[] {
  const reports = run.table.files.flatMap(({ report }) => report ?? []);
  const misread = reports.filter((report) => report.misread);
  const bytesOf = (own: typeof reports): number => sumBy(own, ({ bytes }) => bytes);
  const names = misread.map((report) => `${report.misread?.file} (${report.misread?.reason})`);
  const isMisread = misread.length > 0 && bytesOf(misread) >= MISREAD_SHARE * bytesOf(reports);
  return [
    ...run.loaded.notices.map((notice) => notice.replace(/^Partial: |\.$/g, '')),
    ...(isMisread ? [`not understood: ${listAndCount(names, 1)}`] : []),
    ...sources.flatMap(({ gaps = [] }) => gaps),
  ];
}

export function warningsOf({ setting: { run }, sources }: Diagnosis): string[] {
  return [...run.loaded.warnings, ...sources.flatMap(({ warnings = [] }) => warnings)];
}

/** The numbers of spans, series, objects and dumps that were read. */
export function countsOf({ sources }: Diagnosis): NonNullable<Observations['counts']> {
  return Object.assign({}, ...sources.map(({ counts }) => counts));
}

/** `7,385 records and 12 objects` */
export function describeAmount(diagnosis: Diagnosis): string {
  const { spans = 0, series = 0, objects = 0, dumps = 0 } = countsOf(diagnosis);
  const parts = [
    counted(diagnosis.setting.run.rows.length, 'record'),
    counted(spans, 'span'),
    counted(series, 'metric series', 'metric series'),
    counted(objects, 'object'),
    counted(dumps, 'dump'),
  ];
  return parts.filter((part) => !part.startsWith('0 ')).join(', ') || '0 records';
}

/** `Read 7,385 records, 2026-11-03 14:00:00 to 14:06:30 UTC: api.log, db-1.log` */
export function describeReading(diagnosis: Diagnosis): string {
  const { period, table, loaded } = diagnosis.setting.run;
  const names = [
    ...new Set([...table.files.map(({ log }) => log.name), ...loaded.inputs.others.map(({ name }) => name)]),
  ];
  const files = names.join(', ').length <= MAX_NAMES_CHARS ? names.join(', ') : counted(names.length, 'file');
  if (period === undefined) return `Read ${describeAmount(diagnosis)}: ${files}`;
  const [start = '', end = ''] = [period.startMs, period.endMs].map((ms) =>
    iso(ms).slice(0, 19).replace('T', ' '),
  );
  return `Read ${describeAmount(diagnosis)}, ${start} to ${end.replace(start.slice(0, 11), '')} UTC: ${files}`;
}
