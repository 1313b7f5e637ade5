/**
 * Describes which inputs an analysis read, and what is missing from them. A gap is a reason why the result is
 * partial. An all-clear is the verdict that nothing failed. A reduced capture is fetched data of which only
 * examples and counts were kept.
 */

import { distinct } from '#common/collections';
import { sumBy } from '#common/counting';
import { type Period, spanOf } from '#common/interval';
import { iso } from '#common/iso';
import { counted } from '#common/plural';
import { listAndCount } from '#common/shorten';
import type { Rows } from '#common/time-order';
import type { WarningTopic } from '#formats/logs/event';
import { MAX_KEPT_LINES } from '#formats/logs/parsers/records/open-record';
import { listFileWarnings } from '#telemetry/table/file-warnings';
import type { Form } from '#telemetry/table/table';
import type { Judged } from '../problems/judge.ts';
import type { Coverage } from '../run/observations.ts';
import type { Run } from '../run/run.ts';

/**
 * Files that were not understood can change the result if they have this share of the bytes of all logs: 1 of
 * 10 MB. A smaller share gives only a warning.
 */
const MISREAD_SHARE = 0.1;
/** Longer lists of files are only counted. */
const MAX_NAMES_CHARS = 120;

/** Why the result is partial, as clauses. Empty if it is complete. */
export function gapsOf({ run, baseline, sources, incident, tests }: Judged): string[] {
  const reports = run.table.files.flatMap(({ log, report }) =>
    run.aside.files.has(log.name) || tests.reports.has(log.name) ? [] : (report ?? []),
  );
  // Plain lines, such as the output of a script, were all read. They only rule out an all-clear.
  const misread = reports.filter(
    ({ misread }) =>
      misread &&
      !run.aside.understood.has(misread.file) &&
      !(misread.isPlain && (incident || tests.files.has(misread.file))),
  );
  const bytesOf = (fileReports: typeof reports): number => sumBy(fileReports, ({ bytes }) => bytes);
  const names = misread.map((report) => `${report.misread?.file} (${report.misread?.reason})`);
  const isMisread = misread.length > 0 && bytesOf(misread) >= MISREAD_SHARE * bytesOf(reports);
  return [
    ...run.loaded.gaps,
    ...limitsReached(run),
    ...(isMisread ? [`not understood: ${listAndCount(names, 1)}`] : []),
    ...(run.access.wasCutShort ? ['the time budget ran out before all records were examined'] : []),
    ...(baseline?.run?.loaded.isUnfinished
      ? ['the baseline was not read in time; repeat the call to read on']
      : []),
    ...sources.flatMap(({ gaps = [] }) => gaps),
  ];
}

/** The limits that left the text of some records unread. */
function limitsReached({ table, rowsByForm, placeOf }: Run): string[] {
  const rowsOf = (isLimited: (form: Form) => boolean): Rows[] =>
    table.forms.filter(isLimited).flatMap(({ id }) => (rowsByForm[id]?.length ? [rowsByForm[id]] : []));
  const unread = sumBy(
    rowsOf(({ isOverflow }) => isOverflow),
    ({ length }) => length,
  );
  const cut = rowsOf(({ isCut }) => isCut)[0]?.[0];
  const place = cut === undefined ? undefined : placeOf(cut);
  return [
    unread > 0 &&
      `the limit of ${counted(table.limits.forms, 'different line')} was reached, so ${counted(unread, 'record')} could only be counted; pass fewer files`,
    place !== undefined &&
      `only ${counted(MAX_KEPT_LINES, 'line')} of the record at ${place.file}:${place.line} were read`,
  ].filter((clause) => clause !== false);
}

/** A sentence on what the counts of an answer mean if its input is a reduced capture. None otherwise. */
export function describeReduction({ run }: Judged): string[] {
  if (run.omitted.records === 0) {
    // Only its spans were reduced.
    const isReduced = run.loaded.inputs.captures.some(({ manifest }) => manifest?.reduced !== undefined);
    return isReduced ? ['The spans are examples: only counts marked "about" are of all requests'] : [];
  }
  return [
    `The source only counted ${counted(run.omitted.records, 'further record')}: counts marked "about" include them, others may not, and ids and request lines were not checked`,
  ];
}

export function warningsOf(
  { run, question, sources, tests }: Judged,
  without: readonly WarningTopic[] = [],
): string[] {
  const { inputWarnings, fileWarnings } = run.loaded;
  const ofLogs = listFileWarnings(
    fileWarnings
      .filter(({ name }) => !run.aside.files.has(name) && !tests.reports.has(name))
      .map(({ name, warnings }) => ({
        name,
        warnings: warnings.filter(
          ({ topic }) =>
            !(run.aside.understood.has(name) && (topic === 'misread' || topic === 'plain-lines')),
        ),
      })),
    without,
  );
  return [...inputWarnings, ...ofLogs, ...[question, ...sources].flatMap(({ warnings = [] }) => warnings)];
}

/** The numbers of spans, series, objects and dumps that were read. */
export function countsOf({ sources }: Judged): NonNullable<Coverage['counts']> {
  return Object.assign({}, ...sources.map(({ counts }) => counts));
}

/** `7,385 records and 12 objects` */
export function describeAmount(diagnosis: Judged, rows = diagnosis.run.rows): string {
  const { spans = 0, series = 0, objects = 0, dumps = 0 } = countsOf(diagnosis);
  const parts = [
    counted(rows.length, 'record'),
    counted(spans, 'span'),
    counted(series, 'metric series', 'metric series'),
    counted(objects, 'object'),
    counted(dumps, 'dump'),
  ];
  return parts.filter((part) => !part.startsWith('0 ')).join(', ') || '0 records';
}

/** From the first to the last time of the records, the spans and the series. */
export function periodRead({ run, metrics }: Judged): Period | undefined {
  const periods = [run.period ?? [], run.telemetry.spans.store.period(), metrics.period ?? []].flat();
  return periods.length > 0 ? spanOf(periods) : undefined;
}

/** `Read 7,385 records, 2026-11-03 14:00:00 to 14:06:30 UTC: api.log, db-1.log` */
export function describeReading(diagnosis: Judged): string {
  const { table, loaded, clock } = diagnosis.run;
  const period = periodRead(diagnosis);
  const names = distinct(
    table.files.map(({ log }) => log.name),
    loaded.inputs.others.map(({ name }) => name),
  );
  const files = names.join(', ').length <= MAX_NAMES_CHARS ? names.join(', ') : counted(names.length, 'file');
  if (period === undefined) return `Read ${describeAmount(diagnosis)}${files && `: ${files}`}`;
  const [start = '', end = ''] = [period.startMs, period.endMs].map((ms) =>
    iso(ms).slice(0, 19).replace('T', ' '),
  );
  const isOneDay = start.slice(0, 10) === end.slice(0, 10);
  const isZoneAssumed = loaded.fileWarnings.some(({ warnings }) =>
    warnings.some(({ topic }) => topic === 'assumed-zone' || topic === 'fitting-zone'),
  );
  const zone = isZoneAssumed ? 'UTC (assumed)' : 'UTC';
  const times = isOneDay
    ? `${start} to ${end.slice(11)} ${zone}`
    : `${start} to ${end} ${zone} (times without a date are on ${clock.day})`;
  return `Read ${describeAmount(diagnosis)}, ${times}: ${files}`;
}

/** The warnings that the page has not said in fewer words. */
export function notesOf(diagnosis: Judged): string[] {
  // Plain lines were all read, and so only matter to an all-clear.
  return warningsOf(diagnosis, diagnosis.incident ? ['assumed-zone', 'plain-lines'] : ['assumed-zone']);
}
