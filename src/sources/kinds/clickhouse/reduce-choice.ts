/**
 * Chooses which log records to fetch when a time window is too large to fetch whole (see `reduce.ts`). It works on the
 * counts of one step, which is a part of that window, divided into time buckets of equal length. A node is the writer
 * of a log. A template is a message without its variable words, and a series is the records of one template on one
 * node. A gap is an interval in which a node wrote nothing, and a silence is an unusually long gap. All times are
 * offsets from the step's start.
 */

import { highestFirst, increment, sumBy } from '#common/counting';
import { median } from '#common/statistics/quantile';

/** The counts of some records, in total and by time bucket. */
export interface BucketCounts {
  records: number;
  /** The size of their text. */
  bytes: number;
  firstMs: number;
  lastMs: number;
  counts: ReadonlyMap<number, number>;
}

export interface NodeCounts extends BucketCounts {
  hash: number;
  name: string;
  /** Its longest intervals without a record, longest first. */
  gaps: readonly [number, number][];
}

/** The records of one template of a node. */
export interface TemplateCounts extends BucketCounts {
  hash: number;
  node: NodeCounts;
  isProblem: boolean;
  /** The hashes of its first and last record. */
  ends: readonly number[];
  /** The hashes of all its records if it is rare, and otherwise none. */
  all: readonly number[];
}

export interface StepHistograms {
  nodes: readonly NodeCounts[];
  series: readonly TemplateCounts[];
  bucketMs: number;
  buckets: number;
}

/** All records of some nodes in the buckets from `from` up to and including `to`. */
interface WholeWindow {
  from: number;
  to: number;
  nodes: NodeCounts[];
}

export interface RecordChoice {
  /** Fetched in full. Of the other series, the first and the last record are fetched. */
  rare: Set<TemplateCounts>;
  windows: WholeWindow[];
  /** The gaps whose ends are fetched. */
  gaps: Map<NodeCounts, NodeCounts['gaps']>;
}

export interface RowBudget {
  bytes: number;
  /** What a row takes besides its text. */
  rowOverhead: number;
}

/** The shares of the byte budget for fetching quiet nodes and rare series in full. The rest goes to the windows. */
const QUIET_NODES_SHARE = 0.2;
const RARE_SHARE = 0.25;
/** The records at the ends of gaps that are not silences may take this share in addition to the budget. */
const GAPS_SHARE = 0.5;
/** One node may take this share for a window, so that a flood leaves room for its neighbors. */
const MAX_WINDOW_SHARE = 0.3;
/** A window includes normal operation to compare with. */
const BEFORE_MS = 120_000;
const AFTER_MS = 60_000;
/** The most cues, and the most windows of all nodes together. Both limits keep the query short. */
const MAX_CUES = 32;
const MAX_NODE_WINDOWS = 3_000;
/**
 * A node with a lower score is dropped from a cue. An ordinary template that changes in more than five buckets gives
 * each less than this.
 */
const MIN_CUE_SCORE = 0.2;
/** A warning, an error or a silence counts as much as this many new templates. */
const PROBLEM_WEIGHT = 4;
/**
 * A count is unusual if it is this many times above or below the median, and `UNUSUAL_DEVIATIONS` standard deviations
 * (of a Poisson count) away from it. A silence is at least this many times the median of the node's longest gaps.
 */
const UNUSUAL_FACTOR = 3;
const UNUSUAL_DEVIATIONS = 4;
const MIN_SILENCE_MS = 2_000;

/**
 * A cue is a bucket in which something changed, and around which a window may be fetched. `nodes` has each node's
 * score.
 */
interface Cue {
  bucket: number;
  score: number;
  nodes: Map<NodeCounts, number>;
}

/** Quiet nodes and rare templates come in full, then the windows around the strongest changes. */
export function chooseRecords(counts: StepHistograms, budget: RowBudget): RecordChoice {
  const sizeOf = ({ bytes, records }: BucketCounts): number => bytes + records * budget.rowOverhead;
  const quiet = new Set(smallestWithin(counts.nodes, sizeOf, budget.bytes * QUIET_NODES_SHARE));
  const candidates = counts.series.filter(({ node, all }) => !quiet.has(node) && all.length > 0);
  const rare = new Set(smallestWithin(candidates, sizeOf, budget.bytes * RARE_SHARE));
  const spent = sumBy([...quiet, ...rare], sizeOf);
  const windows = new Windows(counts, budget.bytes - spent, sizeOf);
  const busy = counts.nodes.filter((node) => !quiet.has(node)).sort((a, b) => a.bytes - b.bytes);
  const [before, after] = [BEFORE_MS, AFTER_MS].map((ms) => Math.ceil(ms / counts.bucketMs));
  const cues = findCues(counts);
  const around = ({ bucket }: Cue): [number, number] => [bucket - (before ?? 0), bucket + (after ?? 0)];
  // The nodes that changed come first, and then their neighbors.
  for (const cue of cues) {
    for (const [node] of highestFirst(cue.nodes))
      if (!quiet.has(node) && !windows.add(node, ...around(cue))) windows.add(node, cue.bucket, cue.bucket);
  }
  for (const cue of cues) for (const node of busy) windows.add(node, ...around(cue));
  const gaps = chooseGaps(busy, sizeOf, budget.bytes * GAPS_SHARE);
  const whole = { from: 0, to: counts.buckets, nodes: [...quiet] };
  return { rare, windows: [...(quiet.size > 0 ? [whole] : []), ...windows.list()], gaps };
}

/**
 * The gaps whose first and last records are fetched: every silence, and other gaps as `bytes` allow. The analysis
 * compares a silence with the node's other gaps, so nodes with silences get theirs first.
 */
function chooseGaps(
  nodes: readonly NodeCounts[],
  sizeOf: (node: NodeCounts) => number,
  bytes: number,
): RecordChoice['gaps'] {
  const gaps = new Map(nodes.map((node): [NodeCounts, NodeCounts['gaps']] => [node, silencesOf(node)]));
  let left = bytes;
  for (const [node] of [...gaps].sort(([, a], [, b]) => b.length - a.length)) {
    // Each gap costs two records of the node's average size.
    left -= (2 * node.gaps.length * sizeOf(node)) / node.records;
    if (left >= 0) gaps.set(node, node.gaps);
  }
  return gaps;
}

/** The smallest items that together fit into `bytes`. */
function smallestWithin<T>(items: readonly T[], sizeOf: (item: T) => number, bytes: number): T[] {
  let left = bytes;
  return items
    .toSorted((a, b) => sizeOf(a) - sizeOf(b))
    .filter((item) => {
      left -= sizeOf(item);
      return left >= 0;
    });
}

/** The buckets that are fetched in full, by node. */
class Windows {
  readonly #buckets: number;
  readonly #sizeOf: (node: NodeCounts) => number;
  readonly #maxBytes: number;
  readonly #whole = new Map<NodeCounts, Set<number>>();
  #leftBytes: number;
  #leftWindows = MAX_NODE_WINDOWS;

  constructor({ buckets }: StepHistograms, bytes: number, sizeOf: (node: NodeCounts) => number) {
    this.#buckets = buckets;
    this.#sizeOf = sizeOf;
    this.#leftBytes = bytes;
    this.#maxBytes = bytes * MAX_WINDOW_SHARE;
  }

  /** Adds a range of buckets if the budget allows it. */
  add(node: NodeCounts, from: number, to: number): boolean {
    const whole = this.#whole.get(node) ?? new Set();
    const added: number[] = [];
    for (let bucket = Math.max(0, from); bucket <= Math.min(to, this.#buckets - 1); bucket++)
      if (!whole.has(bucket)) added.push(bucket);
    if (added.length === 0) return true;
    const records = sumBy(added, (bucket) => node.counts.get(bucket) ?? 0);
    const bytes = (this.#sizeOf(node) * records) / node.records;
    if (bytes > Math.min(this.#leftBytes, this.#maxBytes) || this.#leftWindows === 0) return false;
    this.#leftBytes -= bytes;
    this.#leftWindows--;
    for (const bucket of added) whole.add(bucket);
    this.#whole.set(node, whole);
    return true;
  }

  list(): WholeWindow[] {
    const windows = new Map<string, WholeWindow>();
    for (const [node, whole] of this.#whole) {
      for (const from of whole) {
        if (whole.has(from - 1)) continue;
        let to = from;
        while (whole.has(to + 1)) to++;
        const window = windows.getOrInsertComputed(`${from} ${to}`, () => ({ from, to, nodes: [] }));
        window.nodes.push(node);
      }
    }
    return [...windows.values()];
  }
}

/** The buckets with the most changes first. A template shares its weight among the buckets in which it changed. */
function findCues({ nodes, series, bucketMs, buckets }: StepHistograms): Cue[] {
  const cues = new Map<number, Cue>();
  const add = (node: NodeCounts, changed: readonly number[], weight: number): void => {
    for (const bucket of changed) {
      const cue = cues.getOrInsertComputed(bucket, () => ({
        bucket,
        score: 0,
        nodes: new Map<NodeCounts, number>(),
      }));
      increment(cue.nodes, node, weight / changed.length);
    }
  };
  for (const template of series)
    add(template.node, changedBuckets(template, bucketMs), template.isProblem ? PROBLEM_WEIGHT : 1);
  for (const node of nodes) {
    const edges = silenceEdges(node, buckets * bucketMs, bucketMs).map((ms) => Math.floor(ms / bucketMs));
    // A silence has two edges, which share the weight.
    add(node, edges, 2 * PROBLEM_WEIGHT);
  }
  for (const cue of cues.values()) {
    for (const [node, score] of cue.nodes) {
      if (score < MIN_CUE_SCORE) cue.nodes.delete(node);
      // One node with many new templates, as at its start, must not outweigh a change on several.
      else cue.score += Math.log2(1 + score);
    }
  }
  return [...cues.values()]
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score || a.bucket - b.bucket)
    .slice(0, MAX_CUES);
}

/** The buckets in which a template's count leaves its usual range, or returns to it. */
function changedBuckets({ node, counts }: TemplateCounts, bucketMs: number): number[] {
  const [first, last] = [Math.floor(node.firstMs / bucketMs), Math.floor(node.lastMs / bucketMs)];
  const all = Array.from({ length: last - first + 1 }, (_, i) => counts.get(first + i) ?? 0);
  // A template that is absent from most buckets has the median 0.
  const usual = counts.size * 2 < all.length ? 0 : median(all);
  const states = all.map((count, i) => {
    if (usual === 0) return Math.sign(count);
    const isEdge = i === 0 || i === all.length - 1;
    if (Math.abs(count - usual) < UNUSUAL_DEVIATIONS * Math.sqrt(usual)) return 0;
    if (count > usual * UNUSUAL_FACTOR) return 1;
    return count < usual / UNUSUAL_FACTOR && !isEdge ? -1 : 0;
  });
  return states.flatMap((state, i) =>
    state !== 0 && (state !== states[i - 1] || state !== (states[i + 1] ?? state)) ? first + i : [],
  );
}

/** The length from which a gap of a node is a silence. */
function minSilenceMs({ gaps }: NodeCounts): number {
  const usualMs = median(gaps.map(([fromMs, toMs]) => toMs - fromMs)) || 0;
  return Math.max(MIN_SILENCE_MS, usualMs * UNUSUAL_FACTOR);
}

function silencesOf(node: NodeCounts): [number, number][] {
  const minMs = minSilenceMs(node);
  return node.gaps.filter(([fromMs, toMs]) => toMs - fromMs >= minMs);
}

/** The times at which a node fell silent or resumed, including a late first and an early last record. */
function silenceEdges(node: NodeCounts, lengthMs: number, bucketMs: number): number[] {
  const { firstMs, lastMs } = node;
  const minMs = minSilenceMs(node);
  return [
    ...silencesOf(node).flat(),
    ...(firstMs >= minMs ? [firstMs] : []),
    ...(lengthMs - bucketMs - lastMs >= minMs ? [lastMs] : []),
  ];
}
