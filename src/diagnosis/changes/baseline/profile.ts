/** A run reduced to counts and durations by template, so that it can be compared with another, or stored. */

import { distinct, groupBy } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import {
  MAX_BASELINE_DURATIONS,
  MAX_BASELINE_LINES,
  MAX_DURATION_VALUES,
  type StoredBaseline,
} from '../../../logs/templates/fingerprint.ts';
import type { BuiltEvidence } from '../../evidence/build-evidence.ts';
import { contains, type Interval } from '../../evidence/time.ts';
import type { LogScan } from '../../scan/log-scan.ts';
import { bucketsOf } from '../../summary/summary.ts';
import type { Change } from '../change.ts';
import type { LineKind } from '../line-kinds.ts';

/** Logs that were read. */
export interface Run {
  scan: LogScan;
  built: BuiltEvidence;
}

/** A stored line has no kind and no nodes. */
export type ProfileLine = StoredBaseline['lines'][number] & { kind?: LineKind; nodes?: string[] };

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

/** The part of a run that lies in an interval. `changes` are those of each kind of line, judged by the run itself. */
export function profileOf(
  { scan, built }: Run,
  changes: ReadonlyMap<LineKind, readonly Change[]>,
  interval: Interval,
): Profile {
  const texts = new Map(scan.miner.templates().map(({ id, text }) => [id, text]));
  const isWhole = interval.startMs === -Infinity && interval.endMs === undefined;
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
        level: kind.variant.level,
        detail: kind.variant.detail || undefined,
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
  const durations = [...built.collectors].flatMap(([{ name: node }, { templates }]) =>
    [...templates].flatMap(([id, { columns }]) =>
      (columns?.columns ?? []).flatMap(({ role, series, label }): Durations[] => {
        const [first] = (role === 'duration' && series?.linesBetween(interval.startMs, Infinity, 1)) || [];
        if (first === undefined || series === undefined) return [];
        const values = [...series.points()].flatMap(({ timeMs, value }) =>
          contains(interval, timeMs) ? value : [],
        );
        const template = texts.get(scan.miner.resolve(id)) ?? '';
        return [{ template, field: label, values, node, first: { file: first.file, line: first.line } }];
      }),
    ),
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
