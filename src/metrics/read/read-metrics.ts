import Papa from 'papaparse';
import { type FindOptions, findFiles } from '../../logs/files/find-files.ts';
import { readLines } from '../../logs/files/read-lines.ts';
import { TimestampParser } from '../../logs/times/timestamp-parser.ts';
import { UserError } from '../../logs/user-error.ts';
import type { Series } from '../series.ts';

export interface ReadMetricsOptions {
  /** Names or globs, matched against the id and the metric of each series. */
  select?: readonly string[] | undefined;
  /** Metrics or labels that are read whatever `select` says. */
  keep?: readonly string[] | undefined;
  /** IANA zone of times that carry none; default UTC. */
  timezone?: string | undefined;
}

export interface MetricsContext extends FindOptions {
  onProgress?: (doneBytes: number, totalBytes: number) => void;
}

export interface Metrics {
  root: string;
  series: Series[];
  warnings: string[];
  /** Whether the deadline or a limit left input unread. */
  isPartial: boolean;
}

/** Reads the series of metrics files. */
export async function readMetrics(
  paths: readonly string[],
  options: ReadMetricsOptions,
  context: MetricsContext,
): Promise<Metrics> {
  const { root, files, warnings } = await findFiles(paths, context);
  const parser = new TimestampParser({ timezone: options.timezone ?? 'UTC', latestMs: Date.now() });
  const series: Series[] = [];
  for (const file of files) {
    const lines: string[] = [];
    await readLines(file, (line) => void lines.push(line), { maxLineBytes: 2 ** 24 });
    const [header = [], ...rows] = Papa.parse<string[]>(lines.join('\n'), { skipEmptyLines: true }).data;
    const hasTime = parser.readAt(rows[0]?.[0] ?? '', 0);
    const times = Float64Array.from(rows, ([cell = ''], row) =>
      hasTime && parser.readAt(cell, 0) ? parser.ms : row,
    );
    for (const [column, id] of header.entries()) {
      const values = Float64Array.from(rows, (row) => Number.parseFloat(row[column] ?? ''));
      const points = values.filter((value) => !Number.isNaN(value)).length;
      if ((hasTime && column === 0) || points === 0) continue;
      const colon = id.indexOf(':');
      const node = colon > 0 ? id.slice(0, colon) : undefined;
      series.push({
        id,
        metric: id.slice(colon + 1),
        node,
        group: node,
        labels: node === undefined ? {} : { service: node },
        kind: 'unknown',
        unit: undefined,
        file: file.name,
        times,
        clock: hasTime ? 'epoch' : 'rows',
        values,
        points,
      });
    }
  }
  if (series.length === 0) throw new UserError('No series found. Pass a table with columns of numbers.');
  return { root, series, warnings, isPartial: false };
}
