import { median, quantile } from '../../common/statistics/quantile.ts';
import { rankSum } from '../../common/statistics/significance.ts';
import type { Level } from '../../logs/event.ts';
import { TemplateMiner } from '../../logs/templates/template-miner.ts';
import type { BuiltEvidence } from '../evidence/build-evidence.ts';
import type { Series } from '../facts/fields/series.ts';
import type { LogScan } from '../scan/log-scan.ts';
import type { BaselineComparison, LatencyChange, TemplateChange } from '../types.ts';
import { type FinalOrigin, finalOrigins } from './template-stats.ts';

const MAX_ROWS = 12;

/** Compares the templates and durations of a run with a healthy one. `root`: the folder of the baseline's files. */
export function compareRuns(
  run: Run,
  baseline: Run,
  root: string,
): { comparison: BaselineComparison; added: TemplateChange[] } {
  const templates = shareTemplates(run, baseline);
  const { scale, added, gone, surging, fading } = compareCounts(run, baseline, templates);
  const latencies = compareLatencies(run, baseline, templates);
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
/** A template's frequency must differ by this factor. */
const MIN_RATIO = 3;
/** Chi-square quantiles with one degree of freedom, for p = 0.001 and p = 0.0001. */
const G2_MISSING = 10.83;
const G2_CHANGED = 15.14;
const LEVEL_RANK: Readonly<Partial<Record<Level, number>>> = { warn: 1, error: 2, fatal: 3 };

interface Count {
  current: number;
  reference: number;
  level: Level | undefined;
  /** The run that has the template, preferably the current one, and its id there. */
  run: Run;
  templateId: number;
}

/**
 * Compares template counts. The baseline may be longer or busier, so its counts are scaled by the median ratio of
 * the common templates (Anders and Huber 2010). The statistic is the log-likelihood ratio of two Poisson counts
 * (Dunning, "Accurate methods for the statistics of surprise and coincidence", 1993). Lines come in bursts, so a
 * count must also differ by a factor of three.
 */
function compareCounts(run: Run, baseline: Run, templates: SharedTemplates): CountChanges {
  const counts = countTemplates(run, baseline, templates);
  const scale = estimateScale([...counts.values()]);
  const changes: CountChanges = { scale, added: [], gone: [], surging: [], fading: [] };
  const origins = new Map([run, baseline].map((one) => [one, finalOrigins(one.scan)] as const));
  const graded: { list: TemplateChange[]; row: TemplateChange; levelRank: number }[] = [];
  for (const [id, count] of counts) {
    const list = chooseList(count, scale, changes);
    if (list === undefined) continue;
    const levelRank = LEVEL_RANK[count.level ?? 'info'] ?? 0;
    graded.push({
      list,
      row: toRow(count, origins.get(count.run)?.get(count.templateId), templates.text(id), scale),
      levelRank,
    });
  }
  graded.sort((a, b) => b.levelRank - a.levelRank || b.row.g2 - a.row.g2 || b.row.count - a.row.count);
  for (const { list, row } of graded) list.push(row);
  return changes;
}

function chooseList(
  { current, reference }: Count,
  scale: number,
  changes: CountChanges,
): TemplateChange[] | undefined {
  if (reference === 0) return changes.added;
  const g2 = logLikelihoodRatio(current, reference, scale);
  if (current === 0) return g2 >= G2_MISSING ? changes.gone : undefined;
  if (g2 < G2_CHANGED) return undefined;
  if (current >= MIN_RATIO * scale * reference) return changes.surging;
  return current * MIN_RATIO <= scale * reference ? changes.fading : undefined;
}

function countTemplates(run: Run, baseline: Run, templates: SharedTemplates): Map<number, Count> {
  const counts = new Map<number, Count>();
  for (const one of [run, baseline]) {
    const levels = templateLevels(one);
    for (const { id, count } of one.scan.miner.templates()) {
      const shared = templates.sharedId(one, id);
      if (shared === undefined) continue;
      const known = counts.get(shared) ?? {
        current: 0,
        reference: 0,
        level: levels.get(id),
        run: one,
        templateId: id,
      };
      known[one === run ? 'current' : 'reference'] += count;
      counts.set(shared, known);
    }
  }
  return counts;
}

function templateLevels({ scan }: Run): Map<number, Level> {
  const levels = new Map<number, Level>();
  for (const { facts } of scan.streams.values()) {
    for (const [id, { level }] of facts.templates)
      if (level !== undefined) levels.set(scan.miner.resolve(id), level);
  }
  return levels;
}

function estimateScale(counts: readonly Count[]): number {
  const common = counts.filter(({ current, reference }) => current >= MIN_COUNT && reference >= MIN_COUNT);
  if (common.length >= MIN_COMMON) return median(common.map(({ current, reference }) => current / reference));
  let current = 0;
  let reference = 0;
  for (const count of counts) {
    current += count.current;
    reference += count.reference;
  }
  return reference === 0 ? 1 : current / reference;
}

/** The log-likelihood ratio of two Poisson counts whose means are expected in the ratio `scale` to 1. */
export function logLikelihoodRatio(current: number, reference: number, scale: number): number {
  const all = current + reference;
  const part = (count: number, expected: number): number =>
    count === 0 ? 0 : count * Math.log(count / expected);
  return 2 * (part(current, (all * scale) / (1 + scale)) + part(reference, all / (1 + scale)));
}

function toRow(
  count: Count,
  origin: FinalOrigin | undefined,
  template: string,
  scale: number,
): TemplateChange {
  const { run, current, reference } = count;
  const { directory } = run.built;
  const nodes = [...(origin?.streams ?? [])].flatMap((key) => directory.ofStream(key)?.name ?? []);
  return {
    template,
    count: current,
    expected: Math.round(10 * scale * reference) / 10,
    g2: Math.round(10 * logLikelihoodRatio(current, reference, scale)) / 10,
    ...(count.level !== undefined && { level: count.level }),
    first: { file: origin?.file ?? '', line: origin?.line ?? 0 },
    nodes: [...new Set(nodes)],
  };
}

const MIN_VALUES = 20;
/** A z-score this high is significant however many fields are compared. */
const MIN_Z = 5;
/** The median or the 95th percentile must differ by this factor, and by this many milliseconds. */
const MIN_FACTOR = 1.3;
const MIN_DIFFERENCE_MS = 1;

interface Durations {
  values: number[];
  nodes: Set<string>;
  file: string;
  line: number;
}

/**
 * The logged durations that differ from the baseline's, the largest change first. Nodes that both runs have are
 * compared one by one, and the others are pooled.
 */
function compareLatencies(run: Run, baseline: Run, templates: SharedTemplates): LatencyChange[] {
  const [ours, theirs] = [run, baseline].map(nodeNames);
  const inBoth = (name: string): boolean => ours?.has(name) === true && theirs?.has(name) === true;
  const current = collectDurations(run, templates, inBoth);
  const reference = collectDurations(baseline, templates, inBoth);
  const changes: (LatencyChange & { factor: number })[] = [];
  for (const [key, { id, field, durations }] of current) {
    const usual = reference.get(key)?.durations;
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
    if (Math.abs(z) < MIN_Z || factor < MIN_FACTOR) continue;
    changes.push({
      template: templates.text(id),
      field,
      p50_ms: rounded(p50),
      p95_ms: rounded(p95),
      baseline_p50_ms: rounded(usual50),
      baseline_p95_ms: rounded(usual95),
      longer_share: Math.round(100 * larger) / 100,
      z: Math.round(10 * z) / 10,
      first: { file: durations.file, line: durations.line },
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
): Map<string, { id: number; field: string; durations: Durations }> {
  const all = new Map<string, { id: number; field: string; durations: Durations }>();
  for (const [node, collector] of run.built.collectors) {
    for (const [templateId, stats] of collector.templates) {
      const id = templates.sharedId(run, run.scan.miner.resolve(templateId));
      if (id === undefined) continue;
      for (const column of stats.columns?.columns ?? []) {
        if (column.role !== 'duration' || column.series === undefined) continue;
        const key = `${id}\0${column.label}\0${inBoth(node.name) ? node.name : ''}`;
        const known = all.get(key) ?? {
          id,
          field: column.label,
          durations: { values: [], nodes: new Set<string>(), file: '', line: 0 },
        };
        all.set(key, known);
        addSeries(known.durations, column.series, node.name);
      }
    }
  }
  return all;
}

function addSeries(durations: Durations, series: Series, node: string): void {
  for (const value of series.values()) durations.values.push(value);
  durations.nodes.add(node);
  const [line] = series.linesBetween(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY, 1);
  if (durations.line > 0 || line === undefined) return;
  durations.file = line.file;
  durations.line = line.line;
}
