import { groupBy } from '../../common/collections.ts';
import { iso } from '../../common/iso.ts';
import { once } from '../../common/once.ts';
import { compareRuns, type Run, shareTemplates } from '../baseline/compare-runs.ts';
import { createPhaseLookup } from '../baseline/maintenance-phases.ts';
import type { Change, DigestInput, NodeLog, Reference } from '../changes/change.ts';
import { buildDigest, type Digest, inTimeOrder } from '../changes/digest.ts';
import {
  formatField,
  isAtLeast,
  parseKeptSample,
  parseSample,
  quoteRecord,
  quoteWithLogger,
  shorten,
} from '../changes/record-text.ts';
import { formatQuantity } from '../changes/values.ts';
import { placeOf } from '../evidence/evidence.ts';
import { describeChangeNote } from '../explain/notes.ts';
import type { KeptRecord } from '../facts/fields/values.ts';
import type { Bucket } from '../normal/usual-rate.ts';
import type { LogInput } from '../reading/read-logs.ts';
import type { LogScan } from '../scan/log-scan.ts';
import { bucketsOf, type Variant } from '../summary/summary.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { BaselineComparison, ChangeRow, DigestEntry, DigestRows } from '../types.ts';

/** The digest, and the intermediate results that the answer also uses. */
export interface ChangeList {
  digest: Digest;
  phaseOf: DigestInput['phaseOf'];
  baseline: ReturnType<typeof compareRuns> | undefined;
}

/** Lists what differs from the baseline, from the time before the requested range, or from the logs' own normal. */
export function listChanges(input: LogInput, timelines: readonly ClusterTimeline[]): ChangeList {
  const { pass, built, baseline, request } = input;
  const run = { scan: pass.scan, built };
  const phaseOf = createPhaseLookup(timelines);
  if (baseline === undefined) {
    const reference = earlierReference(run, run, request.sinceMs);
    return { digest: buildDigest(digestInput(run, phaseOf, reference)), phaseOf, baseline: undefined };
  }
  const compared = compareRuns(run, baseline, baseline.root);
  const digest = buildDigest(
    digestInput(run, phaseOf, baselineReference(run, baseline, compared.comparison.scale)),
    baselineChanges(compared.comparison, run.scan, baseline.scan),
  );
  return { digest, phaseOf, baseline: compared };
}

/** The input of the digest. From the timeline it uses only the startup and maintenance phases. */
function digestInput(
  { scan, built }: Run,
  phaseOf: DigestInput['phaseOf'],
  reference: Reference | undefined,
): DigestInput {
  const finalId = (templateId: number): number => scan.miner.resolve(templateId);
  const factsByNode = groupBy(built.input.facts, ({ node }) => node);
  const nodes = [...built.collectors].map(([node, { activity, templates }]): NodeLog => {
    const records = new Map<number, readonly KeptRecord[]>();
    for (const [id, { kept }] of templates) {
      const known = records.get(finalId(id));
      records.set(finalId(id), inOrder(known ? [...known, ...kept] : kept));
    }
    return {
      name: node.name,
      cluster: node.cluster,
      isInstance: node.partOf !== undefined,
      streams: node.streams,
      startMs: activity.firstMs,
      endMs: activity.lastMs,
      count: activity.total,
      records,
      facts: factsByNode.get(node) ?? [],
    };
  });
  return {
    nodes,
    scan,
    finalId,
    phaseOf,
    isFailureSignal: (signal) => built.input.catalog.signals.get(signal)?.tone === 'bad',
    reference,
  };
}

/** Records in time order. They are copied only if they are not in order already. */
function inOrder(records: readonly KeptRecord[]): readonly KeptRecord[] {
  const timeOf = (record: KeptRecord | undefined): number => record?.event.timeMs ?? 0;
  const isSorted = records.every((record, i) => i === 0 || timeOf(records[i - 1]) <= timeOf(record));
  return isSorted ? records : records.toSorted((a, b) => timeOf(a) - timeOf(b));
}

/** A healthy run as the reference. `scale`: records in this run per record in the baseline. */
function baselineReference(run: Run, baseline: Run, scale: number): Reference {
  const { sharedId } = shareTemplates(run, baseline);
  const keyIn = (one: Run, { templateId, level, detail }: Variant): string =>
    `${sharedId(one, templateId)} ${level} ${detail}`;
  const alike = groupBy([...baseline.scan.summary.series.values()], ({ variant }) =>
    keyIn(baseline, variant),
  );
  return {
    source: 'baseline',
    scale,
    countOf: (variants) =>
      [...new Set(variants.map((variant) => keyIn(run, variant)))]
        .flatMap((key) => alike.get(key) ?? [])
        .reduce((sum, { count }) => sum + count, 0),
  };
}

/** A shorter period does not show what is normal. */
const MIN_EARLIER_MS = 5_000;

/** The logs before the requested time as the reference. Undefined if they are too short. */
function earlierReference(run: Run, wider: Run, sinceMs: number | undefined): Reference | undefined {
  if (sinceMs === undefined || sinceMs - wider.built.input.startMs < MIN_EARLIER_MS) return undefined;
  const byKey = groupBy([...wider.scan.summary.series.values()], ({ variant }) => variant.key);
  const countBefore = ({ startMs = sinceMs, endMs = sinceMs, count }: Bucket): number => {
    if (startMs >= sinceMs) return 0;
    return endMs < sinceMs ? count : Math.ceil((count * (sinceMs - startMs)) / (endMs - startMs));
  };
  return {
    source: 'earlier',
    scale: (run.built.input.endMs - sinceMs) / (sinceMs - wider.built.input.startMs),
    countOf: (variants) =>
      variants
        .flatMap(({ key }) => byKey.get(key) ?? [])
        .flatMap(bucketsOf)
        .reduce((sum, episode) => sum + countBefore(episode), 0),
  };
}

/** The durations that differ from the baseline's, and the templates that only the baseline has. */
function baselineChanges(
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
    const value = { field, before, during };
    return [{ ...common, ...found, change: 'value', nodes, value, versusBaseline: 'median' }];
  });
  const missing = gone.map(({ first, nodes, expected, template }): Change => {
    const { sample } = templateAt(baseline, first, template);
    const value = { field: 'lines', before: String(Math.round(expected)), during: '0' };
    return {
      ...common,
      change: 'stopped',
      sample,
      templateId: undefined,
      nodes,
      count: 0,
      value,
      versusBaseline: 'gone',
    };
  });
  return [...slower, ...missing];
}

/** Finds a record among those that the scan kept. The template's text stands in for one that was not kept. */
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

/** No answer, not even a report, shows more. */
const MAX_ROWS = 400;
const MAX_NODES = 3;
const MAX_BRIEF_CHARS = 150;
const MAX_DETAIL_CHARS = 160;

/** The digest as sanitized rows. */
export function digestRows({ changes, unchanged }: Digest): DigestRows {
  const shown = changes.slice(0, MAX_ROWS);
  const order = new Map(shown.toSorted(inTimeOrder).map((change, i) => [change, i]));
  return {
    total: changes.length,
    changes: shown.map((change) => digestEntry(change, order.get(change))),
    otherLines: unchanged?.toSorted(inTimeOrder).map(otherLine),
  };
}

/**
 * Converts a change to a digest entry. `order` is its position in time order. Its text is masked and quoted on first
 * use, since few entries are shown.
 */
export function digestEntry(change: Change, order = 0): DigestEntry {
  const { severity, sample, routine } = change;
  const row = once(() => changeRow(change));
  const brief = once(() => quoteRecord(sample, MAX_BRIEF_CHARS));
  return {
    place: placeOf(sample),
    get row() {
      return row();
    },
    get brief() {
      return brief();
    },
    order,
    isError: isAtLeast(severity, 'exception'),
    // Without a level, only keywords can mark a problem.
    isProblem: isAtLeast(severity, sample.level === undefined ? 'suspect' : 'warning'),
    routine,
  };
}

function changeRow(change: Change): ChangeRow {
  const { sample, startMs, endMs, nodes, value } = change;
  const { trace, level, timeMs } = sample;
  const text = quoteWithLogger(sample);
  const isWrapped = trace !== undefined && !trace.exception.includes(trace.cause);
  const isTimed = timeMs !== undefined && startMs !== undefined;
  const note = describeChangeNote(change);
  return {
    change: change.change,
    ...(isTimed && { time: iso(startMs) }),
    ...(isTimed && endMs !== undefined && endMs > startMs && { last: iso(endMs) }),
    nodes: nodes.slice(0, MAX_NODES),
    ...(nodes.length > MAX_NODES && { node_count: nodes.length }),
    count: change.count,
    ...(level !== undefined && { level }),
    file: sample.file,
    line: sample.line,
    text,
    ...(isWrapped &&
      !sample.message.includes(trace.exception) && { exception: shorten(trace.exception, MAX_DETAIL_CHARS) }),
    ...(trace?.frame !== undefined && { frame: shorten(trace.frame, MAX_DETAIL_CHARS / 2) }),
    ...(value && {
      field: shorten(value.field, MAX_DETAIL_CHARS / 2),
      before: maskedValue(value.field, value.before),
      during: maskedValue(value.field, value.during),
      ...(value.after !== undefined && { after: maskedValue(value.field, value.after) }),
    }),
    ...(note !== undefined && { note }),
  };
}

/** A value is masked with its key: by itself it would not look like a secret. */
function maskedValue(field: string, value: string): string {
  const pair = shorten(formatField(field, value));
  return pair.slice(pair.indexOf('=') + 1);
}

function otherLine({ sample, count }: Change): string {
  const time = sample.timeMs === undefined ? '' : ` ${iso(sample.timeMs).slice(11, 19)}`;
  return `${sample.file}:${sample.line}${time}${count > 1 ? ` (${count}x)` : ''} ${quoteRecord(sample, 240)}`;
}
