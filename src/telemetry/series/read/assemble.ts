/**
 * Turns the tracks that the readers filled into the finished series that `readMetricsFiles` returns. A track is a
 * series while it is being read (series-store.ts). An origin is a group of files that continue each other
 * (origins.ts).
 *
 * The main decision is whether equal series in two origins are one series or belong to two nodes. If `a.csv` and
 * `b.csv` both have a column `cpu`, with different values for the same hour, the result is `a:cpu` and `b:cpu`. If
 * the files cover successive hours, the result is one series `cpu`.
 */

import { increment, sumBy } from '#common/counting';
import { type Period, spanOf } from '#common/interval';
import { counted } from '#common/plural';
import { listAndCount } from '#common/shorten';
import { isPod } from '../../system/names.ts';
import type { Series } from '../series.ts';
import { summarizeHistograms } from './histograms.ts';
import type { SeriesDraft } from './identity.ts';
import { formatLabels, isNodeName, ownerOf } from './labels.ts';
import { joinLateStates } from './late-states.ts';
import { quote } from './metrics-file.ts';
import type { Origin } from './origins.ts';
import { countConflicts, dropRepeats, joinPoints, type SortedPoints, spreadRepeats } from './points.ts';
import type { FinishedTrack, Track } from './series-store.ts';
import { sumStreams } from './sum-streams.ts';
import { baseUnit, convert, type Unit } from './units.ts';
import { withImpliedZeros } from './zeros.ts';

/**
 * A table's times are coarser than its rows if more than this share of a series' points repeat the previous time
 * with another value: 21 of 100 points. All rows are then kept and spaced evenly, instead of only the last row of
 * each time.
 */
const COARSE_TIMES_SHARE = 0.2;
/**
 * Two overlapping exports are of the same series if at least this share of the overlapping points are equal: 90 of
 * 100. The share is below 1 because the last point of the earlier export may be incomplete.
 */
const MIN_AGREEMENT = 0.9;
/**
 * A numbered file continues the previous file if the overlap is less than this share of its duration. A file of 10
 * minutes may repeat just under 2 minutes.
 */
const MAX_OVERLAP = 0.2;
const NAMES_SHOWN = 3;

/** Reports a problem of a file. */
type Warn = (problem: string, file: string) => void;

/** Turns tracks into series: joins them across files, makes times distinct, summarizes histograms and assigns ids. */
export function assembleSeries(tracks: readonly Track[], warn: Warn): Series[] {
  warnOfEmptyColumns(tracks, warn);
  const finished = tracks
    .filter(({ points }) => points.present > 0)
    .map(({ points, ...track }) => ({ ...track, column: points.finish(), present: points.present }));
  const parts = withMergedOrigins(withDistinctTimes(joinLateStates(finished), warn));
  const nodes = findNodeOrigins(parts);
  const fileNode = ({ origin, owner, identity }: FinishedTrack): string | undefined =>
    nodes.has(origin) && (owner.instance === undefined || identity.clock !== 'epoch')
      ? origin.name
      : undefined;
  const units = commonUnits(parts);
  const drafts = [...Map.groupBy(parts, (part) => `${fileNode(part)}\n${part.key}`).values()].flatMap(
    (same) =>
      same[0] === undefined
        ? []
        : join({ ...same[0], unit: units.get(unitKey(same[0])) ?? same[0].unit }, same, fileNode(same[0])),
  );
  const summarized = summarizeHistograms(sumStreams(drafts));
  return toSeries(withImpliedZeros(summarized.filter(({ points }) => points > 0)));
}

const unitKey = ({ identity, unit }: FinishedTrack): string => `${identity.metric}\n${unit?.base}`;

/**
 * Finds the metrics whose series have different units, such as ms and s, and returns the base unit of each, so that
 * nodes can be compared.
 */
function commonUnits(parts: readonly FinishedTrack[]): Map<string, Unit> {
  const units = new Map<string, Unit>();
  for (const [name, [first, ...others]] of Map.groupBy(parts, unitKey)) {
    if (first?.unit && others.some(({ unit }) => unit?.factor !== first.unit?.factor))
      units.set(name, baseUnit(first.unit));
  }
  return units;
}

function warnOfEmptyColumns(tracks: readonly Track[], warn: Warn): void {
  // Beside several labels, an empty column is more likely one more label.
  const byHeader = Map.groupBy(tracks, ({ identity }) => identity.header);
  const empty = [...byHeader].flatMap(([header, same]) =>
    header === undefined ||
    same.some(({ points, identity }) => points.present > 0 || identity.labels.size > 2)
      ? []
      : { header, file: same[0]?.file ?? '' },
  );
  for (const [file, columns] of Map.groupBy(empty, ({ file }) => file)) {
    warn(`no numbers under ${listAndCount(columns, NAMES_SHOWN, ({ header }) => quote(header))}`, file);
  }
}

/** Gives each point of a track its own time, and warns of the files in which a time had several values. */
function withDistinctTimes(parts: readonly FinishedTrack[], warn: Warn): FinishedTrack[] {
  const coarse = new Set<string>();
  const conflicts = new Map<string, number>();
  for (const { column, file, identity } of parts) {
    const count = countConflicts(column);
    if (count > 0) increment(conflicts, file, count);
    if (identity.header !== undefined && count > column.times.length * COARSE_TIMES_SHARE) coarse.add(file);
  }
  for (const [file, count] of conflicts) {
    const problem = coarse.has(file)
      ? 'many rows have the same time; all were kept and spaced evenly. If they belong to different nodes, add a column such as node'
      : `${counted(count, 'point repeats', 'points repeat')} a time with another value; the last value was kept`;
    warn(problem, file);
  }
  return parts.map((part) => ({
    ...part,
    column: (coarse.has(part.file) ? spreadRepeats : dropRepeats)(part.column),
  }));
}

/**
 * Merges the origins of numbered files, such as `run-1.csv` and `run-2.csv`, if the files follow each other in
 * time.
 */
function withMergedOrigins(parts: readonly FinishedTrack[]): FinishedTrack[] {
  const periodOf = (group: readonly FinishedTrack[]): Period =>
    spanOf(group.map(({ column: { times } }) => ({ startMs: times[0] ?? 0, endMs: times.at(-1) ?? 0 })));
  const joined = new Set<Origin | undefined>();
  for (const [whole, wholeParts] of Map.groupBy(parts, ({ origin }) => origin.whole)) {
    const byOrigin = Map.groupBy(wholeParts, ({ origin }) => origin);
    const periods = [...byOrigin.values()].map(periodOf).sort((a, b) => a.startMs - b.startMs);
    const follows = ({ startMs, endMs }: Period, i: number): boolean =>
      (periods[i - 1]?.endMs ?? -Infinity) - startMs < MAX_OVERLAP * (endMs - startMs);
    const areDated = wholeParts.every(({ identity }) => identity.clock === 'epoch');
    if (byOrigin.size > 1 && areDated && periods.every(follows)) joined.add(whole);
  }
  return parts.map((part) =>
    part.origin.whole && joined.has(part.origin.whole) ? { ...part, origin: part.origin.whole } : part,
  );
}

/**
 * Finds the origins that each stand for one node. Two origins with the same series are nodes if both are named like
 * machines, if the series has no times, or if their values disagree.
 */
function findNodeOrigins(parts: readonly FinishedTrack[]): Set<Origin> {
  const nodes = new Set<Origin>();
  const start = ({ column }: FinishedTrack): number => column.times[0] ?? 0;
  const end = ({ column }: FinishedTrack): number => column.times.at(-1) ?? 0;
  for (const same of Map.groupBy(parts, ({ key }) => key).values()) {
    if (same.length < 2) continue;
    const [first, ...later] = same.toSorted((a, b) => start(a) - start(b));
    let longest = first;
    for (const part of later) {
      if (longest === undefined) break;
      const areNamed = isNodeName(part.origin.name) && isNodeName(longest.origin.name);
      if (areNamed || part.identity.clock === 'rows' || disagree(longest.column, part.column))
        nodes.add(part.origin).add(longest.origin);
      if (end(part) > end(longest)) longest = part;
    }
  }
  return nodes;
}

/**
 * Whether two series overlap for at least half the points of the shorter series, and differ there (see
 * `MIN_AGREEMENT`). `b` must not start before `a`.
 */
function disagree(a: SortedPoints, b: SortedPoints): boolean {
  const endOfA = a.times.at(-1) ?? 0;
  let [at, overlapping, equal] = [0, 0, 0];
  for (; (b.times[overlapping] ?? Infinity) <= endOfA; overlapping++) {
    const time = b.times[overlapping] ?? 0;
    while ((a.times[at] ?? Infinity) < time) at++;
    if (a.times[at] === time && Object.is(a.values[at], b.values[overlapping])) equal++;
  }
  return overlapping * 2 >= Math.min(a.times.length, b.times.length) && equal < overlapping * MIN_AGREEMENT;
}

/**
 * Joins the tracks of one series, with their values converted to the unit of `first`.
 * @param fileNode the name of the origin, if the origin stands for a node
 */
function join(
  first: FinishedTrack,
  parts: readonly FinishedTrack[],
  fileNode: string | undefined,
): SeriesDraft {
  const { identity, owner, unit, file } = first;
  const columns = parts.map(({ column, unit: partUnit }) => {
    if (unit === undefined || partUnit?.base !== unit.base || partUnit.factor === unit.factor) return column;
    const converted = (values: Float64Array): Float64Array =>
      values.map((value) => convert(value, partUnit, unit));
    const { times, values, thinned } = column;
    return {
      times,
      values: converted(values),
      thinned: thinned && { min: converted(thinned.min), max: converted(thinned.max) },
    };
  });
  const column = dropRepeats(joinPoints(columns));
  const points = column.thinned
    ? sumBy(parts, (part) => part.present)
    : column.values.reduce((present, value) => present + Number(!Number.isNaN(value)), 0);
  const files = parts.flatMap((part) => part.parts).sort((a, b) => a.start - b.start);
  const common = { ...identity, ...column, unit, file, points, parts: files.length > 1 ? files : undefined };
  // A pod may have several files, such as one for each kind of call. No pod has an underscore in its name.
  const [pod = '', ...rest] = fileNode?.split('_') ?? [];
  if (rest.length > 0 && owner.instance === undefined && isPod(pod)) {
    const part = ['part', rest.join('_')] as const;
    const labels = new Map([...identity.labels, ['pod', pod], part]);
    const names = { prefix: `${pod}:${identity.prefix}`, shown: new Map([...identity.shown, part]) };
    return { ...common, ...names, labels, node: pod, group: ownerOf(labels).group };
  }
  return {
    ...common,
    prefix: fileNode === undefined ? identity.prefix : `${fileNode}:${identity.prefix}`,
    node: fileNode !== undefined && owner.instance === undefined ? fileNode : (owner.instance ?? owner.group),
    group: owner.group,
  };
}

/** Gives each draft its id. Successive series with equal times share one array of times, to save memory. */
function toSeries(drafts: readonly SeriesDraft[]): Series[] {
  const ids = uniqueIds(drafts);
  let shared: Float64Array = new Float64Array(0);
  return drafts.map((draft) => {
    const { metric, node, group, kind, file, times, clock, values, points, thinned, derived, resets } = draft;
    if (times.length !== shared.length || times.some((time, i) => time !== shared[i])) shared = times;
    return {
      id: ids.get(draft) ?? metric,
      metric,
      node,
      group,
      labels: Object.fromEntries(draft.labels),
      kind,
      unit: draft.unit?.name || undefined,
      file,
      times: shared,
      clock,
      values,
      points,
      ...(draft.parts && { parts: draft.parts }),
      ...(thinned && { thinned }),
      ...(derived && { derived }),
      ...(resets && !derived && { resets }),
    };
  });
}

/**
 * Makes the ids unique. Series with the same short id also show the labels in which they differ, or else a number:
 * `cpu #2`.
 */
function uniqueIds(drafts: readonly SeriesDraft[]): Map<SeriesDraft, string> {
  const ids = new Map<SeriesDraft, string>();
  const uses = new Map<string, number>();
  for (const same of Map.groupBy(
    drafts,
    ({ prefix, metric, shown }) => prefix + metric + formatLabels(shown),
  ).values()) {
    const common = new Map(same[0]?.labels);
    for (const { labels } of same) {
      for (const [name, value] of common) if (labels.get(name) !== value) common.delete(name);
    }
    for (const draft of same) {
      const differing = [...draft.labels].filter(([name]) => !common.has(name));
      const id = draft.prefix + draft.metric + formatLabels(new Map([...draft.shown, ...differing]));
      const use = (uses.get(id) ?? 0) + 1;
      uses.set(id, use);
      ids.set(draft, use === 1 ? id : `${id} #${use}`);
    }
  }
  return ids;
}
