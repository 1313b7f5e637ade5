/** Works out when dumps were taken, so that `since` and `until` apply to them. */

import { partitionPoint } from '#common/binary-search';
import { ALL_TIME, contains, type Period } from '#common/interval';
import { timedRows } from '#common/time-order';
import { localClock } from '#formats/logs/times/zones';
import type { Dump } from '#telemetry/system/dumps/dump';
import type { Run } from '../../run/run.ts';

/** HotSpot states whole seconds. */
const SLACK_MS = 1_000;

/**
 * The period in which a dump was taken: its own time, or else that between the records around it. A time without a zone
 * is read like those of its file, and gives way to these records if they contradict it.
 */
export function dumpPeriods({ table, rows }: Run, timezone: string | undefined): (dump: Dump) => Period {
  const files = new Map(table.files.map((file) => [file.log.name, file]));
  const timed = timedRows(table, rows).slice().sort();
  const indexOf = (row: number): number => partitionPoint(timed.length, (i) => (timed[i] ?? 0) < row);

  const between = ({ file: name, line }: Dump['place']): Period => {
    const { firstRow = 0, endRow = 0 } = files.get(name) ?? {};
    const dumpRows = timed.subarray(indexOf(firstRow), indexOf(endRow));
    const next = partitionPoint(dumpRows.length, (i) => (table.line[dumpRows[i] ?? 0] ?? 0) < line);
    const [startMs, endMs = Infinity] = [dumpRows[next - 1], dumpRows[next]].map((row) =>
      row === undefined ? undefined : table.timeOf(row),
    );
    // A dump above all records was probably pasted there.
    return startMs === undefined || endMs < startMs ? ALL_TIME : { startMs, endMs };
  };

  return ({ timeMs, localMs, place }) => {
    if (timeMs !== undefined) return { startMs: timeMs, endMs: timeMs };
    const around = between(place);
    if (localMs === undefined) return around;
    const zone = timezone ?? files.get(place.file)?.log.timezone ?? 'UTC';
    const startMs = localClock(zone).toUtc(localMs, -Infinity);
    return contains(around, startMs, SLACK_MS) ? { startMs, endMs: startMs + SLACK_MS } : around;
  };
}
