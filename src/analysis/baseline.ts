import type { BuiltEvidence } from '../evidence/build-evidence.ts';
import type { Series } from '../facts/fields/series.ts';
import type { Level } from '../logs/event.ts';
import type { LogScan } from '../scan/log-scan.ts';
import { median, quantile } from '../statistics/quantile.ts';
import { rankSum } from '../statistics/significance.ts';
import { TemplateMiner } from '../templates/template-miner.ts';
import { type FinalOrigin, finalOrigins } from './template-stats.ts';
import type { BaselineComparison, LatencyChange, TemplateChange } from './types.ts';

const MAX_ROWS = 12;

/** What differs between a run and a healthy one: kinds of lines and durations. `root`: that of the baseline's files. */
export function compareRuns(
  run: Run,
  baseline: Run,
  root: string,
): { comparison: BaselineComparison; fresh: TemplateChange[] } {
  const templates = shareTemplates(run, baseline);
  const { scale, fresh, gone, surging, fading } = compareCounts(run, baseline, templates);
  const latencies = compareLatencies(run, baseline, templates);
  const slower = latencies.filter(({ z }) => z > 0).length;
  const counted: [string, number][] = [
    ['new templates', fresh.length],
    ['missing templates', gone.length],
    ['more frequent templates', surging.length],
    ['less frequent templates', fading.length],
    ['longer durations', slower],
    ['shorter durations', latencies.length - slower],
  ];
  const parts = counted.flatMap(([what, count]) => (count === 0 ? [] : [`${what}: ${count}`]));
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
    fresh: fresh.slice(0, MAX_ROWS),
  };
}

/** One of two runs that are compared. */
export interface Run {
  scan: LogScan;
  built: BuiltEvidence;
}

/** Names the templates of two runs alike: what one run alone saw as fixed words may vary in the other. */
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

/** Kinds of lines whose frequency differs between two runs, each list with the most telling first. */
export interface CountChanges {
  /** Records of this run for each one of the baseline, as the kinds that both have show it. */
  scale: number;
  fresh: TemplateChange[];
  gone: TemplateChange[];
  surging: TemplateChange[];
  fading: TemplateChange[];
}

/** Kinds that tell how much longer or busier one run was. */
const MIN_COMMON = 5;
const MIN_COUNT = 10;
/** How many times more or less often a kind must come. */
const TIMES = 3;
/** Quantiles of chi square with one degree of freedom: chance gives more in one of 1,000, in one of 10,000 kinds. */
const TELLING = 10.83;
const VERY_TELLING = 15.14;
const GRAVITY: Readonly<Partial<Record<Level, number>>> = { warn: 1, error: 2, fatal: 3 };

interface Count {
  here: number;
  there: number;
  level: Level | undefined;
  /** The run that has it, this one rather than the baseline, and its template there. */
  run: Run;
  templateId: number;
}

/**
 * Compares how often each kind of line came. The baseline may be longer or busier, so its counts are scaled by the
 * median ratio of the kinds that both have (Anders and Huber 2010); the statistic is the log-likelihood ratio of two
 * Poisson counts (Dunning, "Accurate methods for the statistics of surprise and coincidence", 1993). Lines come in
 * bursts, so a kind must also differ by a factor of three.
 */
export function compareCounts(run: Run, baseline: Run, templates: SharedTemplates): CountChanges {
  const counts = countsOf(run, baseline, templates);
  const scale = scaleOf([...counts.values()]);
  const changes: CountChanges = { scale, fresh: [], gone: [], surging: [], fading: [] };
  const origins = new Map([run, baseline].map((one) => [one, finalOrigins(one.scan)] as const));
  const graded: { list: TemplateChange[]; row: TemplateChange; gravity: number }[] = [];
  for (const [id, count] of counts) {
    const list = listOf(count, scale, changes);
    if (list === undefined) continue;
    const gravity = GRAVITY[count.level ?? 'info'] ?? 0;
    graded.push({
      list,
      row: rowOf(count, origins.get(count.run)?.get(count.templateId), templates.text(id), scale),
      gravity,
    });
  }
  graded.sort((a, b) => b.gravity - a.gravity || b.row.g2 - a.row.g2 || b.row.count - a.row.count);
  for (const { list, row } of graded) list.push(row);
  return changes;
}

function listOf({ here, there }: Count, scale: number, changes: CountChanges): TemplateChange[] | undefined {
  if (there === 0) return changes.fresh;
  const g2 = logLikelihoodRatio(here, there, scale);
  if (here === 0) return g2 >= TELLING ? changes.gone : undefined;
  if (g2 < VERY_TELLING) return undefined;
  if (here >= TIMES * scale * there) return changes.surging;
  return here * TIMES <= scale * there ? changes.fading : undefined;
}

function countsOf(run: Run, baseline: Run, templates: SharedTemplates): Map<number, Count> {
  const counts = new Map<number, Count>();
  for (const one of [run, baseline]) {
    const levels = levelsOf(one);
    for (const { id, count } of one.scan.miner.templates()) {
      const shared = templates.sharedId(one, id);
      if (shared === undefined) continue;
      const known = counts.get(shared) ?? {
        here: 0,
        there: 0,
        level: levels.get(id),
        run: one,
        templateId: id,
      };
      known[one === run ? 'here' : 'there'] += count;
      counts.set(shared, known);
    }
  }
  return counts;
}

function levelsOf({ scan }: Run): Map<number, Level> {
  const levels = new Map<number, Level>();
  for (const { facts } of scan.streams.values()) {
    for (const [id, { level }] of facts.templates)
      if (level !== undefined) levels.set(scan.miner.resolve(id), level);
  }
  return levels;
}

function scaleOf(counts: readonly Count[]): number {
  const common = counts.filter(({ here, there }) => here >= MIN_COUNT && there >= MIN_COUNT);
  if (common.length >= MIN_COMMON) return median(common.map(({ here, there }) => here / there));
  let here = 0;
  let there = 0;
  for (const count of counts) {
    here += count.here;
    there += count.there;
  }
  return there === 0 ? 1 : here / there;
}

/** Of two Poisson counts whose means should be as `scale` to one. */
export function logLikelihoodRatio(here: number, there: number, scale: number): number {
  const all = here + there;
  const part = (count: number, expected: number): number =>
    count === 0 ? 0 : count * Math.log(count / expected);
  return 2 * (part(here, (all * scale) / (1 + scale)) + part(there, all / (1 + scale)));
}

function rowOf(
  count: Count,
  origin: FinalOrigin | undefined,
  template: string,
  scale: number,
): TemplateChange {
  const { run, here, there } = count;
  const { directory } = run.built;
  const nodes = [...(origin?.streams ?? [])].flatMap((key) => directory.ofStream(key)?.name ?? []);
  return {
    template,
    count: here,
    expected: Math.round(10 * scale * there) / 10,
    g2: Math.round(10 * logLikelihoodRatio(here, there, scale)) / 10,
    ...(count.level !== undefined && { level: count.level }),
    first: { file: origin?.file ?? '', line: origin?.line ?? 0 },
    nodes: [...new Set(nodes)],
  };
}

const MIN_VALUES = 20;
/** Standard scores beyond which chance is out of the question, however many fields are compared. */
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
 * Durations in log lines that are longer or shorter than in the baseline, the most changed first: node by node where
 * both runs have the node, else over all nodes.
 */
export function compareLatencies(run: Run, baseline: Run, templates: SharedTemplates): LatencyChange[] {
  const [ours, theirs] = [run, baseline].map(namesOf);
  const inBoth = (name: string): boolean => ours?.has(name) === true && theirs?.has(name) === true;
  const here = durationsOf(run, templates, inBoth);
  const there = durationsOf(baseline, templates, inBoth);
  const changes: (LatencyChange & { by: number })[] = [];
  for (const [key, { id, field, durations }] of here) {
    const usual = there.get(key)?.durations;
    if (usual === undefined || usual.values.length < MIN_VALUES || durations.values.length < MIN_VALUES)
      continue;
    const [p50, p95, usual50, usual95] = [
      quantile(durations.values, 0.5),
      quantile(durations.values, 0.95),
      quantile(usual.values, 0.5),
      quantile(usual.values, 0.95),
    ];
    const { z, larger } = rankSum(usual.values, durations.values);
    const by = Math.max(change(p50, usual50), change(p95, usual95));
    if (Math.abs(z) < MIN_Z || by < MIN_FACTOR) continue;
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
      by,
    });
  }
  return changes.sort((a, b) => b.by - a.by).map(({ by, ...row }) => row);
}

/** By what factor a duration grew or shrank; 1 where the difference is too small to matter. */
function change(ms: number, usualMs: number): number {
  if (Math.abs(ms - usualMs) < MIN_DIFFERENCE_MS) return 1;
  return Math.max(ms, usualMs) / Math.max(Math.min(ms, usualMs), MIN_DIFFERENCE_MS / 10);
}

function namesOf({ built }: Run): Set<string> {
  return new Set([...built.collectors.keys()].map((node) => node.name));
}

function rounded(ms: number): number {
  return Number(ms.toPrecision(4));
}

function durationsOf(
  run: Run,
  templates: SharedTemplates,
  inBoth: (node: string) => boolean,
): Map<string, { id: number; field: string; durations: Durations }> {
  const all = new Map<string, { id: number; field: string; durations: Durations }>();
  for (const [node, collector] of run.built.collectors) {
    for (const [templateId, kind] of collector.templates) {
      const id = templates.sharedId(run, run.scan.miner.resolve(templateId));
      if (id === undefined) continue;
      for (const column of kind.columns?.columns ?? []) {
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
