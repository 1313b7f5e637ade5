import { distinct } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { likelihoodRatio, limitFor, MIN_FACTOR } from '../../common/statistics/change-test.ts';
import { median, quantile } from '../../common/statistics/quantile.ts';
import { rankSum } from '../../common/statistics/significance.ts';
import { TemplateMiner } from '../../logs/templates/template-miner.ts';
import type { BuiltEvidence } from '../evidence/build-evidence.ts';
import type { Interval } from '../evidence/time.ts';
import type { LogScan } from '../scan/log-scan.ts';
import { bucketsOf, type Series } from '../summary/summary.ts';
import type { BaselineComparison, LatencyChange, TemplateChange } from '../types.ts';

const MAX_ROWS = 12;

/**
 * Compares the templates and durations of a run with a healthy one.
 * @param root the folder of the baseline's files
 * @param interval the part of the run that is compared
 */
export function compareRuns(
  run: Run,
  baseline: Run,
  root: string,
  interval?: Interval,
): { comparison: BaselineComparison; added: TemplateChange[] } {
  const templates = shareTemplates(run, baseline);
  const { scale, added, gone, surging, fading } = compareCounts(run, baseline, templates, interval);
  const latencies = compareLatencies(run, baseline, templates, interval);
  const slower = latencies.filter(({ z }) => z > 0).length;
  const totals: [string, number][] = [
    ['new templates', added.length],
    ['missing templates', gone.length],
    ['more frequent templates', surging.length],
    ['less frequent templates', fading.length],
    ['longer durations', slower],
    ['shorter durations', latencies.length - slower],
  ];
  const parts = totals.flatMap(([what, count]) => (count === 0 ? [] : [`${what}: ${count}`]));
  const rows = <Row>(name: string, list: readonly Row[]): Record<string, Row[]> =>
    list.length > 0 ? { [name]: list.slice(0, MAX_ROWS) } : {};
  return {
    comparison: {
      root,
      summary: parts.length > 0 ? parts.join(', ') : 'no statistically significant difference',
      scale: Number(scale.toPrecision(3)),
      ...rows('gone', gone),
      ...rows('surging', surging),
      ...rows('fading', fading),
      ...rows('latencies', latencies),
    },
    added: added.slice(0, MAX_ROWS),
  };
}

/** One of two runs that are compared. */
export interface Run {
  scan: LogScan;
  built: BuiltEvidence;
}

/** Common ids for the templates of two runs. A word that is constant in one run may vary in the other. */
export interface SharedTemplates {
  /** The shared id of a run's template; undefined for ids that the run does not have. */
  sharedId(run: Run, templateId: number): number | undefined;
  text(sharedId: number): string;
}

/** Mines the templates of both runs together. Neither is changed. */
export function shareTemplates(run: Run, baseline: Run): SharedTemplates {
  const both = new TemplateMiner();
  const ids = new Map([run, baseline].map((one) => [one, both.merge(one.scan.miner)] as const));
  const texts = new Map(both.templates().map((template) => [template.id, template.text]));
  return {
    sharedId: (one, templateId) => {
      const id = ids.get(one)?.get(templateId);
      return id === undefined ? undefined : both.resolve(id);
    },
    text: (sharedId) => texts.get(sharedId) ?? '',
  };
}

/** The templates whose frequency differs between two runs, the most significant first. */
interface CountChanges {
  /** Records in this run per record in the baseline, estimated from the templates that both have. */
  scale: number;
  added: TemplateChange[];
  gone: TemplateChange[];
  surging: TemplateChange[];
  fading: TemplateChange[];
}

/** The scale is estimated from at least this many common templates, each with at least this count. */
const MIN_COMMON = 5;
const MIN_COUNT = 10;
const LEVEL_RANK: Readonly<Record<string, number>> = { warn: 1, error: 2, fatal: 3 };

interface Count {
  current: number;
  reference: number;
  /** The run that has the template, preferably the current one, and its series there. */
  run: Run;
  series: Series[];
}

/**
 * Compares template counts. The baseline may be longer or busier, so its counts are scaled by the median ratio of
 * the common templates (Anders and Huber 2010).
 */
function compareCounts(
  run: Run,
  baseline: Run,
  templates: SharedTemplates,
  interval?: Interval,
): CountChanges {
  const counts = countTemplates(run, baseline, templates, interval);
  const scale = estimateScale([...counts.values()]);
  const changes: CountChanges = { scale, added: [], gone: [], surging: [], fading: [] };
  const { added, gone, surging, fading } = changes;
  for (const [id, count] of counts) {
    const { current, reference } = count;
    const expected = scale * reference;
    const score = likelihoodRatio(current, reference, scale / (1 + scale));
    const differs = Math.max(current, expected) >= MIN_FACTOR * Math.min(current, expected);
    if (reference > 0 && !(differs && score >= limitFor(counts.size))) continue;
    const list = reference === 0 ? added : current === 0 ? gone : current > expected ? surging : fading;
    list.push({
      template: templates.text(id),
      count: current,
      expected: Math.round(10 * expected) / 10,
      g2: Math.round(10 * 2 * score) / 10,
      ...originOf(count, count.run === run ? interval : undefined),
    });
  }
  for (const list of [added, gone, surging, fading])
    list.sort((a, b) => rankOf(b.level) - rankOf(a.level) || b.g2 - a.g2 || b.count - a.count);
  return changes;
}

function rankOf(level: string | undefined): number {
  return LEVEL_RANK[level ?? 'info'] ?? 0;
}

function isInside(timeMs: number, interval: Interval | undefined): boolean {
  return timeMs >= (interval?.startMs ?? -Infinity) && timeMs <= (interval?.endMs ?? Infinity);
}

function countTemplates(
  run: Run,
  baseline: Run,
  templates: SharedTemplates,
  interval?: Interval,
): Map<number, Count> {
  const counts = new Map<number, Count>();
  for (const one of [run, baseline])
    for (const series of one.scan.summary.series.values()) {
      const id = templates.sharedId(one, one.scan.miner.resolve(series.variant.templateId));
      const outside = bucketsOf(series).filter(({ startMs }) => one === run && !isInside(startMs, interval));
      const inside = series.count - sumBy(outside, ({ count }) => count);
      if (id === undefined || inside <= 0) continue;
      const known = counts.get(id) ?? { current: 0, reference: 0, run: one, series: [] };
      known[one === run ? 'current' : 'reference'] += inside;
      if (known.run === one) known.series.push(series);
      counts.set(id, known);
    }
  return counts;
}

function estimateScale(counts: readonly Count[]): number {
  const common = counts.filter(({ current, reference }) => current >= MIN_COUNT && reference >= MIN_COUNT);
  if (common.length >= MIN_COMMON) return median(common.map(({ current, reference }) => current / reference));
  const references = sumBy(counts, ({ reference }) => reference);
  return references === 0 ? 1 : sumBy(counts, ({ current }) => current) / references;
}

/** A template's highest level, its first record and its nodes. */
function originOf(
  { run, series }: Count,
  interval?: Interval,
): Pick<TemplateChange, 'level' | 'first' | 'nodes'> {
  const [level] = series.flatMap(({ variant }) => variant.level ?? []).sort((a, b) => rankOf(b) - rankOf(a));
  const [first] = series
    .flatMap(({ samples, last }) => samples.records.find(({ atMs }) => isInside(atMs, interval)) ?? last)
    .sort((a, b) => a.atMs - b.atMs || a.ordinal - b.ordinal);
  return {
    ...(level !== undefined && { level }),
    first: { file: first?.file ?? '', line: first?.line ?? 0 },
    nodes: distinct(series.flatMap(({ stream }) => run.built.directory.ofStream(stream)?.name ?? [])),
  };
}

const MIN_VALUES = 20;
/** The median or the 95th percentile must differ by this factor, and by this many milliseconds. */
const MIN_DURATION_FACTOR = 1.3;
const MIN_DIFFERENCE_MS = 1;

interface Durations {
  id: number;
  field: string;
  values: number[];
  nodes: Set<string>;
  first: LatencyChange['first'];
}

/**
 * The logged durations that differ from the baseline's, the largest change first. Nodes that both runs have are
 * compared one by one, and the others are pooled.
 */
function compareLatencies(
  run: Run,
  baseline: Run,
  templates: SharedTemplates,
  interval?: Interval,
): LatencyChange[] {
  const [ours, theirs] = [run, baseline].map(nodeNames);
  const inBoth = (name: string): boolean => ours?.has(name) === true && theirs?.has(name) === true;
  const current = collectDurations(run, templates, inBoth, interval);
  const reference = collectDurations(baseline, templates, inBoth);
  const changes: (LatencyChange & { factor: number })[] = [];
  for (const [key, durations] of current) {
    const usual = reference.get(key);
    if (usual === undefined || usual.values.length < MIN_VALUES || durations.values.length < MIN_VALUES)
      continue;
    const [p50, p95, usual50, usual95] = [
      quantile(durations.values, 0.5),
      quantile(durations.values, 0.95),
      quantile(usual.values, 0.5),
      quantile(usual.values, 0.95),
    ];
    const { z, larger } = rankSum(usual.values, durations.values);
    const factor = Math.max(changeFactor(p50, usual50), changeFactor(p95, usual95));
    // Half the square of a z-score is a log-likelihood ratio.
    if (z ** 2 / 2 < limitFor(current.size) || factor < MIN_DURATION_FACTOR) continue;
    changes.push({
      template: templates.text(durations.id),
      field: durations.field,
      p50_ms: rounded(p50),
      p95_ms: rounded(p95),
      baseline_p50_ms: rounded(usual50),
      baseline_p95_ms: rounded(usual95),
      longer_share: Math.round(100 * larger) / 100,
      z: Math.round(10 * z) / 10,
      first: durations.first,
      nodes: [...durations.nodes],
      factor,
    });
  }
  return changes.sort((a, b) => b.factor - a.factor).map(({ factor, ...row }) => row);
}

/** The factor by which a duration grew or shrank. 1 if the difference is negligible. */
function changeFactor(ms: number, usualMs: number): number {
  if (Math.abs(ms - usualMs) < MIN_DIFFERENCE_MS) return 1;
  return Math.max(ms, usualMs) / Math.max(Math.min(ms, usualMs), MIN_DIFFERENCE_MS / 10);
}

function nodeNames({ built }: Run): Set<string> {
  return new Set([...built.collectors.keys()].map((node) => node.name));
}

function rounded(ms: number): number {
  return Number(ms.toPrecision(4));
}

function collectDurations(
  run: Run,
  templates: SharedTemplates,
  inBoth: (node: string) => boolean,
  interval?: Interval,
): Map<string, Durations> {
  const all = new Map<string, Durations>();
  for (const [node, collector] of run.built.collectors) {
    for (const [templateId, stats] of collector.templates) {
      const id = templates.sharedId(run, run.scan.miner.resolve(templateId));
      if (id === undefined) continue;
      for (const column of stats.columns?.columns ?? []) {
        if (column.role !== 'duration' || column.series === undefined) continue;
        const key = `${id}\0${column.label}\0${inBoth(node.name) ? node.name : ''}`;
        const [line] = column.series.linesBetween(interval?.startMs ?? 0, Infinity, 1);
        if (line === undefined) continue;
        const first = { file: line.file, line: line.line };
        const known: Durations = all.get(key) ?? {
          id,
          field: column.label,
          values: [],
          nodes: new Set(),
          first,
        };
        all.set(key, known);
        known.nodes.add(node.name);
        for (const { timeMs, value } of column.series.points())
          if (isInside(timeMs, interval)) known.values.push(value);
      }
    }
  }
  return all;
}
