/**
 * Explains why an input without errors may still hide a failure, for example because its records have no
 * times or no levels. An all-clear is the verdict that nothing failed.
 */

import { distinct, memoize } from '#common/collections';
import { sumBy } from '#common/counting';
import { grouped } from '#common/format-numbers';
import { listAndCount } from '#common/shorten';
import type { Judged } from '../problems/judge.ts';
import { askedRows } from '../run/asked-time.ts';
import type { KindLog } from '../run/run.ts';

/**
 * A log has levels or results if this share of its records has either: 30 of 300. One `INFO` banner is not
 * enough.
 */
const MIN_RATED = 0.1;
/**
 * Logs without levels or results rule out an all-clear if they hold this share of the records: 100 of 1,000.
 */
const MIN_BLIND = 0.1;
const FILES_NAMED = 2;

/** Why the input could not have shown a failure or a change, as a clause. Undefined for ordinary logs. */
export function blindSpotOf({ run, sources, tests }: Judged): string | undefined {
  // A hang or a dropped packet logs nothing, so quiet logs do not make up for a snapshot that could hide one.
  const { blindSpot } =
    sources.find(
      ({ blindSpot, counts }) => blindSpot && (counts?.dumps || counts?.objects || !run.rows.length),
    ) ?? {};
  if (blindSpot !== undefined || run.isTimed) return blindSpot;
  const others = sumBy(sources, ({ counts = {} }) => (counts.spans ?? 0) + (counts.series ?? 0));
  return others > run.rows.length / 2 || run.table.files.every(({ log }) => tests.files.has(log.name))
    ? undefined
    : 'most records have no time, so no change can be seen in them. Add logs with times';
}

/** What an all-clear lacks, and what would settle it. Undefined if it has evidence. */
export function lackOfEvidence(judged: Judged): string | undefined {
  const rows = unratedRows(judged);
  const files = distinct(rows.map((row) => judged.run.table.fileOf(row).log.name));
  if (rows.length > 0)
    return `${grouped(rows.length)} of the records are in logs without levels or results (${listAndCount(files, FILES_NAMED)}), where a failure may have any words. Read their lines, or pass a healthy run as the baseline`;
  return judged.question.symptom === ''
    ? undefined
    : 'that does not rule out the symptom. Add the logs, spans or metrics of where and when it showed, or compare this run with a healthy one';
}

/** The records of the logs that have neither levels nor results, and a kind that no baseline has. None if they are few. */
function unratedRows({ run, question, baseline, tests, requests }: Judged): number[] {
  const { table, loaded } = run;
  const asked = askedRows(run, question, run.rows);
  const ofCommands = new Set(loaded.inputs.recordings.map(({ command }) => command?.log));
  const isUsual = memoize((log: KindLog) => Boolean(baseline?.expected(log)));
  const streams = table.streams.map(({ file: { log } }) => ({
    records: 0,
    rated: tests.files.has(log.name) || ofCommands.has(log.path) ? Infinity : 0,
    hasNewKind: false,
  }));
  for (const row of asked) {
    const [stream, { level, status }] = [streams[table.stream[row] ?? 0], table.formOf(row)];
    if (stream === undefined) continue;
    stream.records++;
    if ((level ?? status) !== undefined || requests.hasRoute(row)) stream.rated++;
    else stream.hasNewKind ||= !isUsual(run.kindOf(row));
  }
  const isBlind = streams.map(({ records, rated, hasNewKind }) => hasNewKind && rated < MIN_RATED * records);
  const rows = asked.filter((row) => isBlind[table.stream[row] ?? 0]);
  return rows.length >= MIN_BLIND * asked.length ? Array.from(rows) : [];
}
