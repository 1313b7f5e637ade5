import type { Change, DigestInput, NodeLog, Reference } from '../changes/change.ts';
import { parseKeptSample, parseSample } from '../changes/record-text.ts';
import { formatQuantity } from '../changes/values.ts';
import type { KeptRecord } from '../facts/fields/values.ts';
import type { LogScan } from '../scan/log-scan.ts';
import type { Episode, Variant } from '../scan/variants.ts';
import { groupBy } from '../statistics/collections.ts';
import { type Run, shareTemplates } from './baseline/share-templates.ts';
import type { BaselineComparison } from './finding.ts';

/** What the digest is computed from. Of the diagnosis it takes only when nodes were starting or in planned maintenance. */
export function digestInput(
  { scan, built }: Run,
  phaseOf: DigestInput['phaseOf'],
  reference: Reference | undefined,
): DigestInput {
  const finalId = (templateId: number): number => scan.miner.resolve(templateId);
  const factsOf = groupBy(built.input.facts, ({ node }) => node);
  const nodes = [...built.collectors].map(([node, { activity, templates }]): NodeLog => {
    const records = new Map<number, KeptRecord[]>();
    for (const [id, { kept }] of templates)
      records.set(finalId(id), [...(records.get(finalId(id)) ?? []), ...kept]);
    for (const kept of records.values()) kept.sort((a, b) => (a.event.timeMs ?? 0) - (b.event.timeMs ?? 0));
    return {
      name: node.name,
      cluster: node.cluster,
      streams: node.streams,
      startMs: activity.firstMs,
      endMs: activity.lastMs,
      count: activity.total,
      records,
      facts: factsOf.get(node) ?? [],
    };
  });
  return {
    nodes,
    variants: [...scan.variants.byKey.values()],
    finalId,
    phaseOf,
    isFailureSignal: (signal) => built.input.catalogue.signals.get(signal)?.tone === 'bad',
    reference,
  };
}

/** A healthy run as the reference. `scale`: records of this run for each one of the baseline. */
export function baselineReference(run: Run, baseline: Run, scale: number): Reference {
  const { sharedId } = shareTemplates(run, baseline);
  const keyIn = (one: Run, { templateId, level, detail }: Variant): string =>
    `${sharedId(one, templateId)} ${level} ${detail}`;
  const alike = groupBy([...baseline.scan.variants.byKey.values()], (variant) => keyIn(baseline, variant));
  return {
    source: 'baseline',
    scale,
    countOf: (variants) =>
      [...new Set(variants.map((variant) => keyIn(run, variant)))]
        .flatMap((key) => alike.get(key) ?? [])
        .flatMap(episodesOf)
        .reduce((sum, { count }) => sum + count, 0),
  };
}

/** Fewer seconds of logs say nothing of what is normal. */
const MIN_EARLIER_MS = 5_000;

/** What a wider reading holds before the time that was asked for, as the reference; undefined where that is too little. */
export function earlierReference(run: Run, wider: Run, sinceMs: number | undefined): Reference | undefined {
  if (sinceMs === undefined || sinceMs - wider.built.input.startMs < MIN_EARLIER_MS) return undefined;
  const countBefore = ({ startMs = sinceMs, endMs = sinceMs, count }: Episode): number => {
    if (startMs >= sinceMs) return 0;
    return endMs < sinceMs ? count : Math.ceil((count * (sinceMs - startMs)) / (endMs - startMs));
  };
  return {
    source: 'earlier',
    scale: (run.built.input.endMs - sinceMs) / (sinceMs - wider.built.input.startMs),
    countOf: (variants) =>
      variants
        .flatMap(({ key }) => wider.scan.variants.byKey.get(key) ?? [])
        .flatMap(episodesOf)
        .reduce((sum, episode) => sum + countBefore(episode), 0),
  };
}

/** The durations that differ from the baseline's, and the templates that only the baseline has. */
export function baselineChanges(
  { latencies = [], gone = [] }: BaselineComparison,
  run: LogScan,
  baseline: LogScan,
): Change[] {
  const common = { startMs: undefined, endMs: undefined, severity: 'plain' as const, detail: '' };
  const slower = latencies.flatMap(({ first, nodes, field, p50_ms, baseline_p50_ms, template }): Change[] => {
    const found = templateAt(run, first, template);
    const [before, during] = [
      formatQuantity({ value: baseline_p50_ms, unit: 'ms' }),
      formatQuantity({ value: p50_ms, unit: 'ms' }),
    ];
    const note = 'medians; before is the baseline';
    return [{ ...common, ...found, change: 'value', nodes, value: { field, before, during }, note }];
  });
  const missing = gone.map(({ first, nodes, expected, template }): Change => {
    const { sample } = templateAt(baseline, first, template);
    const value = { field: 'lines', before: String(Math.round(expected)), during: '0' };
    const note = 'only in the baseline; file and line refer to it';
    return { ...common, change: 'stopped', sample, templateId: undefined, nodes, count: 0, value, note };
  });
  return [...slower, ...missing];
}

/** The template of a record that the scan has kept; its text stands in where it has not. */
function templateAt(
  { streams, miner }: LogScan,
  { file, line }: { file: string; line: number },
  template: string,
): Pick<Change, 'sample' | 'templateId' | 'count'> {
  for (const { facts, files } of streams.values()) {
    for (const [id, { kept, count }] of files.has(file) ? facts.templates : []) {
      const record = kept.find((each) => each.file === file && each.event.line === line);
      if (record !== undefined)
        return { sample: parseKeptSample(record), templateId: miner.resolve(id), count };
    }
  }
  return {
    sample: parseSample({ file, line, timeMs: undefined, text: template }),
    templateId: undefined,
    count: 1,
  };
}

function episodesOf({ streams }: Variant): Episode[] {
  return [...streams.values()].flatMap(({ episodes }) => episodes);
}
