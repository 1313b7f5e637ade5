/** A run reduced to counts and durations by template, so that it can be compared with another, or stored. */

import { distinct, groupBy } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { contains, type Interval } from '../../../common/interval.ts';
import {
  MAX_BASELINE_DURATIONS,
  MAX_BASELINE_LINES,
  MAX_DURATION_VALUES,
  type StoredBaseline,
} from '../../../logs/templates/fingerprint.ts';
import type { ScannedLogs } from '../../records/read-logs.ts';
import { evenly } from '../../records/table/choose-rows.ts';
import { bucketsOf } from '../../summary/summary.ts';
import type { Change } from '../change.ts';
import type { LoggedKind } from '../logged-kinds.ts';
import { columnsOf, isDuration, labelOf, type Table } from '../values/columns.ts';

/** A line kind in a profile. One from a stored baseline has no `kind` and no `nodes`. */
export type ProfileLine = StoredBaseline['lines'][number] & { kind?: LoggedKind; nodes?: string[] };

/** The values of one duration of one template. Stored ones are of all nodes together. */
export type Durations = StoredBaseline['durations'][number] & {
  node?: string;
  first?: { file: string; line: number };
};

export interface Profile {
  lines: readonly ProfileLine[];
  durations: readonly Durations[];
}

/** A healthy run. `root` is the folder of its files, or the id of the memory that holds it. */
export type Baseline = Profile & { root: string };

/** This many values of a duration are enough to compare two runs. */
const MAX_COMPARED = 1_000;

/** The part of a run that lies in an interval. `changes` are those of each kind of line, judged by the run itself. */
export function profileOf(
  { scan }: ScannedLogs,
  tables: readonly Table[],
  changes: ReadonlyMap<LoggedKind, readonly Change[]>,
  interval: Interval,
): Profile {
  const texts = new Map(scan.miner.templates().map(({ id, text }) => [id, text]));
  const isWhole = interval.startMs === -Infinity && (interval.endMs ?? Infinity) === Infinity;
  const lines = [...changes].flatMap(([kind, own]): ProfileLine[] => {
    const inside = kind.writers.flatMap(({ series, node }) => {
      const outside = isWhole ? [] : bucketsOf(series).filter(({ startMs }) => !contains(interval, startMs));
      const count = series.count - sumBy(outside, (bucket) => bucket.count);
      const first = series.samples.records.find(({ atMs }) => isWhole || contains(interval, atMs));
      return count > 0 ? { count, first: first ?? series.last, node: node.name } : [];
    });
    const [{ first } = {}] = inside.toSorted((a, b) => a.first.atMs - b.first.atMs);
    if (first === undefined) return [];
    const largest = groupBy(own, ({ change, untested }) => (untested === 'startup' ? untested : change));
    return [
      {
        template: texts.get(kind.templateId) ?? '',
        level: kind.level,
        detail: kind.detail || undefined,
        count: sumBy(inside, ({ count }) => count),
        file: first.file,
        line: first.line,
        changes:
          own.length === 0
            ? undefined
            : [...largest].map(([change, all]) => ({
                change,
                count: all.reduce((most, { count }) => Math.max(most, count), 0),
              })),
        kind,
        nodes: distinct(inside.map(({ node }) => node)),
      },
    ];
  });
  const durations = tables.flatMap(({ node, templateId, records, rows }) =>
    columnsOf(records, rows, isDuration).flatMap(({ field, isNumeric, ...column }): Durations | [] => {
      const inside = [...column.rows.keys()].filter((i) =>
        contains(interval, column.timeAt(i) ?? Number.NaN),
      );
      const row = column.rows[inside[0] ?? -1];
      if (row === undefined || !isNumeric) return [];
      const values = evenly(inside, MAX_COMPARED).map((i) => column.values[i] ?? 0);
      return {
        template: texts.get(templateId) ?? '',
        field: labelOf(field),
        values,
        node: node.name,
        first: { file: records.fileOf(row), line: records.lineOf(row) },
      };
    }),
  );
  return { lines, durations };
}

/** A profile as a memory stores it. If it has too many lines, complaints and frequent lines are kept. */
export function storedBaseline(
  { lines, durations }: Profile,
  faults: StoredBaseline['faults'],
): StoredBaseline {
  const isPlain = ({ kind }: ProfileLine): number => Number(kind?.severity === 'plain');
  return {
    faults: faults.slice(0, MAX_BASELINE_DURATIONS),
    lines: lines
      .toSorted((a, b) => isPlain(a) - isPlain(b) || b.count - a.count)
      .slice(0, MAX_BASELINE_LINES)
      .map(({ kind, nodes, ...line }) => line),
    durations: [...groupBy(durations, ({ template, field }) => `${field}\0${template}`).values()]
      .flatMap(([first, ...others]) =>
        first ? { ...first, values: [first, ...others].flatMap(({ values }) => values) } : [],
      )
      .sort((a, b) => b.values.length - a.values.length)
      .slice(0, MAX_BASELINE_DURATIONS)
      .map(({ template, field, values }) => {
        const length = Math.min(values.length, MAX_DURATION_VALUES);
        const sorted = values.toSorted((a, b) => a - b);
        const at = (i: number): number => sorted[Math.floor(((i + 0.5) * sorted.length) / length)] ?? 0;
        return { template, field, values: Array.from({ length }, (_, i) => at(i)) };
      }),
  };
}
