import { distinct, groupBy } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { likelihoodRatio, limitFor, MIN_FACTOR } from '../../../common/statistics/change-test.ts';
import { median, quantile } from '../../../common/statistics/quantile.ts';
import { rankSum } from '../../../common/statistics/significance.ts';
import { asStored } from '../../../logs/templates/fingerprint.ts';
import { WILDCARD } from '../../../logs/templates/message-form.ts';
import { TemplateMiner } from '../../../logs/templates/template-miner.ts';
import type { BaselineComparison, LatencyChange, TemplateChange } from './comparison-schema.ts';
import type { Baseline, Durations, Profile, ProfileLine } from './profile.ts';

const MAX_ROWS = 12;

/** How a run differs from a healthy one. */
export interface RunComparison {
  comparison: BaselineComparison;
  added: TemplateChange[];
  /** Maps a template of either run to their common one. A word that is constant in one run may vary in the other. */
  shared(template: string): string;
}

/** Compares the templates and durations of a run with a healthy one. */
export function compareRuns(run: Profile, baseline: Baseline): RunComparison {
  const shared = shareTemplates([...run.lines, ...baseline.lines]);
  const { scale, added, gone, surging, fading } = compareCounts(run, baseline, shared);
  const latencies = compareLatencies(run, baseline, shared);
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
      root: baseline.root,
      summary: parts.length > 0 ? parts.join(', ') : 'no statistically significant difference',
      scale: Number(scale.toPrecision(3)),
      ...rows('gone', gone),
      ...rows('surging', surging),
      ...rows('fading', fading),
      ...rows('latencies', latencies),
    },
    added: added.slice(0, MAX_ROWS),
    shared,
  };
}

/** Mines the templates of both runs together. */
function shareTemplates(lines: readonly ProfileLine[]): RunComparison['shared'] {
  const both = new TemplateMiner();
  const ids = new Map(
    lines.map(({ template }) => [template, both.add(asStored(template).replaceAll(WILDCARD, '0')).id]),
  );
  const texts = new Map(both.templates().map(({ id, text }) => [id, text]));
  return (template) => texts.get(both.resolve(ids.get(template) ?? -1)) ?? template;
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
  /** Those of the current run, if it has any. */
  lines: ProfileLine[];
}

/**
 * Compares template counts. The baseline may be longer or busier, so its counts are scaled by the median ratio of
 * the common templates (Anders and Huber 2010).
 */
function compareCounts(run: Profile, baseline: Profile, shared: RunComparison['shared']): CountChanges {
  const [ours, theirs] = [run, baseline].map(({ lines }) =>
    groupBy(lines, ({ template }) => shared(template)),
  );
  const total = (lines: readonly ProfileLine[] = []): number => sumBy(lines, ({ count }) => count);
  const counts = new Map<string, Count>();
  for (const [template, lines] of [...(theirs ?? []), ...(ours ?? [])])
    counts.set(template, {
      current: total(ours?.get(template)),
      reference: total(theirs?.get(template)),
      lines,
    });
  const scale = estimateScale([...counts.values()]);
  const changes: CountChanges = { scale, added: [], gone: [], surging: [], fading: [] };
  const { added, gone, surging, fading } = changes;
  for (const [template, count] of counts) {
    const { current, reference } = count;
    const expected = scale * reference;
    const score = likelihoodRatio(current, reference, scale / (1 + scale));
    const differs = Math.max(current, expected) >= MIN_FACTOR * Math.min(current, expected);
    if (reference > 0 && !(differs && score >= limitFor(counts.size))) continue;
    const list = reference === 0 ? added : current === 0 ? gone : current > expected ? surging : fading;
    list.push({
      template,
      count: current,
      expected: Math.round(10 * expected) / 10,
      g2: Math.round(10 * 2 * score) / 10,
      ...originOf(count.lines),
    });
  }
  for (const list of [added, gone, surging, fading])
    list.sort((a, b) => rankOf(b.level) - rankOf(a.level) || b.g2 - a.g2 || b.count - a.count);
  return changes;
}

function rankOf(level: string | undefined): number {
  return LEVEL_RANK[level ?? 'info'] ?? 0;
}

function estimateScale(counts: readonly Count[]): number {
  const common = counts.filter(({ current, reference }) => current >= MIN_COUNT && reference >= MIN_COUNT);
  if (common.length >= MIN_COMMON) return median(common.map(({ current, reference }) => current / reference));
  const references = sumBy(counts, ({ reference }) => reference);
  return references === 0 ? 1 : sumBy(counts, ({ current }) => current) / references;
}

/** A template's highest level, its first record and its nodes. */
function originOf(lines: readonly ProfileLine[]): Pick<TemplateChange, 'level' | 'first' | 'nodes'> {
  const [level] = lines.flatMap((line) => line.level ?? []).sort((a, b) => rankOf(b) - rankOf(a));
  const timeOf = ({ kind }: ProfileLine): number => kind?.sample.timeMs ?? 0;
  const [first] = lines.toSorted((a, b) => timeOf(a) - timeOf(b) || a.line - b.line);
  return {
    ...(level !== undefined && { level }),
    first: { file: first?.file ?? '', line: first?.line ?? 0 },
    nodes: distinct(lines.flatMap(({ nodes = [] }) => nodes)),
  };
}

const MIN_VALUES = 20;
/** The median or the 95th percentile must differ by this factor, and by this many milliseconds. */
const MIN_DURATION_FACTOR = 1.3;
const MIN_DIFFERENCE_MS = 1;

/**
 * The logged durations that differ from the baseline's, the largest change first. Nodes that both runs have are
 * compared one by one, and the others are pooled.
 */
function compareLatencies(run: Profile, baseline: Profile, shared: RunComparison['shared']): LatencyChange[] {
  const [ours, theirs] = [run, baseline].map(
    ({ lines }) => new Set(lines.flatMap(({ nodes = [] }) => nodes)),
  );
  const keyOf = ({ template, field, node = '' }: Durations): string =>
    `${shared(template)}\0${field}\0${ours?.has(node) && theirs?.has(node) ? node : ''}`;
  const [current, reference] = [groupBy(run.durations, keyOf), groupBy(baseline.durations, keyOf)];
  const changes: (LatencyChange & { factor: number })[] = [];
  for (const [key, all] of current) {
    const [durations] = all;
    const values = all.flatMap((one) => one.values);
    const usual = reference.get(key)?.flatMap((one) => one.values) ?? [];
    if (durations?.first === undefined || Math.min(usual.length, values.length) < MIN_VALUES) continue;
    const [p50, p95, usual50, usual95] = [
      quantile(values, 0.5),
      quantile(values, 0.95),
      quantile(usual, 0.5),
      quantile(usual, 0.95),
    ];
    const { z, larger } = rankSum(usual, values);
    const factor = Math.max(changeFactor(p50, usual50), changeFactor(p95, usual95));
    // Half the square of a z-score is a log-likelihood ratio.
    if (z ** 2 / 2 < limitFor(current.size) || factor < MIN_DURATION_FACTOR) continue;
    changes.push({
      template: shared(durations.template),
      field: durations.field,
      p50_ms: rounded(p50),
      p95_ms: rounded(p95),
      baseline_p50_ms: rounded(usual50),
      baseline_p95_ms: rounded(usual95),
      longer_share: Math.round(100 * larger) / 100,
      z: Math.round(10 * z) / 10,
      first: durations.first,
      nodes: distinct(all.flatMap(({ node }) => node ?? [])),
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

function rounded(ms: number): number {
  return Number(ms.toPrecision(4));
}
