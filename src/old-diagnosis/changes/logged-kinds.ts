import { distinct, groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { quantile } from '../../common/statistics/quantile.ts';
import type { Bucket } from '../../common/statistics/usual-rate.ts';
import { isProblem } from '../../logs/event.ts';
import type { RecordSample } from '../records/stores/record-sample.ts';
import type { LineKind } from '../summary/line-kinds.ts';
import { bucketsOf, firstMsOf, type Series } from '../summary/summary.ts';
import type { Change, ChangeInput, NodeLog, RecordSeverity } from './change.ts';
import { recordBody, recordSeverity } from './record-text.ts';

/** A bucket of the summary, with the series and the node that it belongs to. */
export interface NodeBucket extends Bucket {
  readonly series: Series;
  readonly node: NodeLog;
}

/** A kind of line with the nodes that log it. */
export interface LoggedKind extends LineKind {
  readonly severity: RecordSeverity;
  readonly hasFailureSignal: boolean;
  /** Equal for the kinds that a reader would count as one line. */
  readonly family: string;
  readonly writers: readonly { readonly series: Series; readonly node: NodeLog }[];
  /** Its first record. */
  readonly sample: RecordSample;
}

/** The kinds of lines in a summary, each with its series on all nodes. */
export function loggedKinds(input: ChangeInput): LoggedKind[] {
  const nodeOf = new Map(input.nodes.flatMap((node) => node.streams.map((key) => [key, node] as const)));
  return [...groupBy(input.scan.summary.series.values(), ({ kind }) => kind)].flatMap(
    ([kind, all]): LoggedKind[] => {
      const writers = all
        .flatMap((series) => {
          const node = nodeOf.get(series.stream);
          return node ? { series, node } : [];
        })
        .sort((a, b) => firstMsOf(a.series) - firstMsOf(b.series));
      if (writers[0] === undefined) return [];
      const sample = input.scan.sampleFrom(writers[0].series);
      const hasFailureSignal = kind.signals.some(input.isFailureSignal);
      const severity = recordSeverity(sample, hasFailureSignal);
      // Empty lines, separators and ASCII art say nothing.
      if (!sample.trace && !(severity === 'plain' ? /\p{L}{2}/u : /[\p{L}\d]/u).test(recordBody(sample)))
        return [];
      return [
        {
          ...kind,
          severity,
          hasFailureSignal,
          family: familyOf(kind, sample) + (kind.peers ?? ''),
          writers,
          sample,
        },
      ];
    },
  );
}

const MAX_FAMILY_CHARS = 400;
/** A path, also that of a URL, whose host stays. */
const PATH = /(?<![/:\w])\/[^\s"',;)]{1,400}|(?<=:\/\/[^\s/]{1,100})\/[^\s"',;)]{0,400}/g;
const METHOD = /\b(?:GET|HEAD|POST|PUT|PATCH|DELETE)\b/g;
/** The name of a unit of work: `task billing.send`, `job="resize"`. */
const WORK_NAME =
  /\b(task|job|workflow|activity)(?:[_ ]?(?:name|type|id))?(?:[=:] ?[\w"'.-]{1,80}| ["'][^"']{1,80}["']| \w{1,40}[_.-][\w.-]{1,80})/gi;
/** A word with a digit, unless it may be an HTTP status. */
const NUMBERED = /\b(?![1-5]\d\d\b)[a-z_]{0,40}\d\w{0,80}/gi;

/** The level, the sentence and the error of a kind, without what varies from one occurrence to the next. */
function familyOf({ key, level, detail, signals }: LineKind, { message, trace }: RecordSample): string {
  // An error that is thrown at one place is one error, whoever logs it.
  if (trace?.frame && detail !== '') return `${level} ${signals} ${trace.frame} ${detail.replace(PATH, '/')}`;
  const head = message.slice(0, MAX_FAMILY_CHARS);
  const text = isProblem(level) ? head.replace(PATH, '/').replace(METHOD, '').replace(WORK_NAME, '$1') : head;
  const sentence = text.replace(NUMBERED, '0');
  // With a single word, the fields say what happened.
  return /\p{L} .{0,400}\p{L}/u.test(sentence)
    ? `${level} ${signals} ${sentence} ${detail.replace(PATH, '/')}`
    : key;
}

/** The buckets of some writers, in time order. */
export function nodeBuckets(writers: LoggedKind['writers']): NodeBucket[] {
  const buckets: NodeBucket[] = [];
  for (const { series, node } of writers)
    for (const { startMs, endMs, count } of bucketsOf(series))
      buckets.push({ startMs, endMs, count, series, node });
  return buckets.sort((a, b) => a.startMs - b.startMs);
}

export function countRecords(buckets: readonly { readonly count: number }[]): number {
  return sumBy(buckets, ({ count }) => count);
}

export function lastTimeOf(buckets: readonly Bucket[]): number {
  return buckets.reduce((latest, { endMs }) => Math.max(latest, endMs), -Infinity);
}

/** All records of a kind as one change that quotes the first. */
export function wholeKind({
  templateId,
  detail,
  signals,
  severity,
  hasFailureSignal,
  family,
  writers,
  sample,
}: LoggedKind): Change {
  return {
    change: 'new',
    sample,
    startMs: sample.timeMs,
    endMs:
      sample.timeMs &&
      writers.reduce((latest, { series }) => Math.max(latest, series.last.atMs), sample.timeMs),
    family,
    nodes: distinct(writers.map(({ node }) => node.name)),
    count: sumBy(writers, ({ series }) => series.count),
    severity,
    templateId,
    detail,
    signals,
    hasFailureSignal,
  };
}

/** With more steps than this, a line's own period can widen the gap that ends a run, so a slow retry stays one run. */
const RUN_PERIODS = 3;
/** The widened gap is at most this many usual steps. Up to there it grows with their number, as random pauses do. */
const MAX_RUN_PERIODS = 16;

/** Splits buckets, given in time order, at quiet gaps. */
export function splitAtGaps<T extends Bucket>(
  buckets: readonly T[],
  gapMs: number,
  maxGapMs = Infinity,
): T[][] {
  const steps = buckets.slice(1).map(({ startMs }, i) => startMs - (buckets[i]?.startMs ?? startMs));
  const limitMs = Math.max(
    gapMs,
    steps.length > RUN_PERIODS ? Math.min(steps.length, MAX_RUN_PERIODS) * quantile(steps, 0.4) : 0,
  );
  const runs: T[][] = [];
  let lastMs = -Infinity;
  for (const bucket of buckets) {
    if (bucket.startMs - lastMs > Math.min(limitMs, maxGapMs)) runs.push([]);
    runs.at(-1)?.push(bucket);
    lastMs = Math.max(lastMs, bucket.endMs);
  }
  return runs;
}
