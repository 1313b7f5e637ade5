import type { Signal } from '../../catalog/patterns/names.ts';
import { sumBy } from '../../common/counting.ts';
import type { RunContext } from '../../common/run-context.ts';
import { quantile } from '../../common/statistics/quantile.ts';
import type { LogEvent } from '../../logs/event.ts';
import { isGaugeName } from '../../logs/fields/names.ts';
import { overlap, type Window } from '../../logs/indexing/read-records.ts';
import type { BuiltEvidence } from '../evidence/build-evidence.ts';
import { type ClusterEvidence, factsOf, type NodeFact } from '../evidence/evidence.ts';
import { ABSENCE_FACTS, nodeFacts } from '../evidence/node-facts.ts';
import { ObservationIndex } from '../evidence/observation.ts';
import { writerOf } from '../evidence/record-source.ts';
import type { Activity } from '../facts/activity.ts';
import type { Fact } from '../facts/fact.ts';
import { FactCollector, sharedFacts } from '../facts/fact-collector.ts';
import type { Excursion } from '../facts/fields/series.ts';
import type { Node } from '../topology/node.ts';
import type { FrozenDirectory } from '../topology/node-directory.ts';
import type { AnalyzeRequest } from '../types.ts';
import { isPastDeadline } from './scan-file.ts';
import type { Pass } from './scan-files.ts';
import { sortedByTime } from './time-filters.ts';

/** Facts that sampling makes inexact. Gaps, clock steps and sequences are exact after the scan. */
const SAMPLED_FACTS: ReadonlySet<Fact['kind']> = new Set([
  'latency-shift',
  'value-shift',
  'growth',
  'no-progress',
  'hot-key',
  'duplicate',
  'missing-answer',
  'late-transfer',
  'queue',
]);

/** A fact that starts this early in a window may have been true before it. */
const LEAD_IN_MS = 20_000;

/** A window with the facts of each node in it. */
interface RescannedWindow extends Window {
  collectors: Map<Node, FactCollector>;
  /** The nodes whose logs are reduced in it. They are not read. */
  thinned: ReadonlySet<string>;
}

/**
 * In long logs the scan samples numbers and ids, so a fault of half a minute barely shows. This reads the
 * minutes around suspicious samples again without sampling, and returns the systems with the exact facts. A system
 * is unchanged if the time budget ends.
 */
export async function rescanWindows(
  built: BuiltEvidence,
  pass: Pass,
  request: AnalyzeRequest,
  context: RunContext,
): Promise<ClusterEvidence[]> {
  const systems: ClusterEvidence[] = [];
  for (const input of built.systems) {
    const names = new Set(input.nodes.map(({ name }) => name));
    const collectors = [...built.collectors].flatMap(([{ name }, own]) => (names.has(name) ? own : []));
    const isReduced = collectors.some(({ thinned }) => thinned.length > 0);
    const chosen = isReduced ? wholeWindows(input, collectors) : chooseWindows(input, collectors);
    const windows = chosen.map(({ fromMs, toMs }) => ({
      thinned: new Set(collectors.flatMap((own) => (isWhole(own, { fromMs, toMs }) ? [] : own.stream))),
      fromMs: Math.max(fromMs, input.startMs),
      toMs: Math.min(toMs, input.endMs),
      collectors: new Map(),
    }));
    await readInto(windows, input, built.directory, pass, request, context);
    if (windows.length > 0 && isPastDeadline(context))
      context.onSkipped?.('the exact counts in suspicious windows');
    systems.push(
      windows.length === 0 || isPastDeadline(context) ? input : replaceFacts(input, windows, isReduced),
    );
  }
  return systems;
}

async function readInto(
  windows: readonly RescannedWindow[],
  { nodes }: ClusterEvidence,
  directory: FrozenDirectory,
  pass: Pass,
  { timezone }: AnalyzeRequest,
  context: RunContext,
): Promise<void> {
  const byName = new Map(nodes.map((node) => [node.name, node]));
  const templateOf = pass.scan.templateFinder();
  const shared = { ...sharedFacts(), layouts: pass.scan.layouts };
  const ensureCollector = (all: Map<Node, FactCollector>, node: Node, file: string): FactCollector => {
    const collector = all.get(node) ?? new FactCollector(node.name, file, 1, shared);
    all.set(node, collector);
    return collector;
  };
  for (const [file, span] of pass.spans) {
    if (!windows.some((window) => overlap(window, span)) || isPastDeadline(context)) continue;
    const parts = windows.map((window) => ({ window, own: new Map<Node, FactCollector>() }));
    const take = (event: LogEvent): void => {
      const { timeMs = Number.NaN } = event;
      const { own, window } =
        parts.find(({ window: { fromMs, toMs } }) => timeMs >= fromMs && timeMs <= toMs) ?? {};
      const node = own && byName.get(writerOf(directory, file, event)?.name ?? '');
      if (own && node && !window?.thinned.has(node.name))
        ensureCollector(own, node, file.name).addValues(event, templateOf(event));
    };
    const sorted = file.needsSorting ? sortedByTime(take) : undefined;
    const options = { windows, timezone, signal: context.signal, deadlineMs: context.deadlineMs };
    await pass.parsed.read(file, pass.indexes.get(file.name), sorted?.add ?? take, options);
    sorted?.end();
    for (const { window, own } of parts)
      for (const [node, collector] of own)
        ensureCollector(window.collectors, node, file.name).merge(collector);
  }
}

/** Replaces sampled facts with those from the windows. A fact that extends beyond its window is kept. */
function replaceFacts(
  input: ClusterEvidence,
  windows: readonly RescannedWindow[],
  isReduced: boolean,
): ClusterEvidence {
  let { facts } = input;
  for (const { collectors, fromMs, toMs } of windows) {
    const lasting = facts.filter(({ startMs, endMs }) => startMs < fromMs || endMs > toMs);
    const exact = nodeFacts(collectors, fromMs, toMs).filter(
      (fact) =>
        (SAMPLED_FACTS.has(fact.kind) || (isReduced && ABSENCE_FACTS.has(fact.kind))) &&
        (fact.kind === 'growth' || fact.startMs >= fromMs + LEAD_IN_MS) &&
        !lasting.some((other) => other.excerpts.length > 0 && areAlike(fact, other)),
    );
    facts = [...facts.filter((fact) => !exact.some((other) => areAlike(fact, other))), ...exact];
  }
  return { ...input, facts };
}

function areAlike(a: NodeFact, b: NodeFact): boolean {
  return (
    a.kind === b.kind &&
    a.node === b.node &&
    overlap({ fromMs: a.startMs, toMs: a.endMs }, { fromMs: b.startMs, toMs: b.endMs })
  );
}

/** Shorter logs need no second pass. */
const MIN_LOG_MS = 20 * 60_000;
/** A window includes this much normal operation to compare with. */
const BEFORE_MS = 120_000;
const AFTER_MS = 60_000;
/** An anomaly that lasts for this share of the logs is visible in the sample. */
const MAX_WINDOW_SHARE = 0.1;
const MAX_WINDOWS = 6;
/** The total number of records that may be read again. */
const MAX_RECORDS = 150_000;

/** Facts that are computed from a sample of the ids. */
const ID_FACTS: ReadonlySet<Fact['kind']> = new Set([
  'duplicate',
  'missing-answer',
  'late-transfer',
  'queue',
]);
/** Signals that end a period of memory growth. */
const EXHAUSTION_SIGNALS: readonly Signal[] = ['out-of-memory', 'oom-killed'];
/** A fact or a signal weighs as much as twelve values of four times the usual. */
const FACT_WEIGHT = 24;

/** Chooses the windows of long logs to read again. They do not overlap. */
function chooseWindows(input: ClusterEvidence, collectors: readonly FactCollector[]): Window[] {
  const spanMs = input.endMs - input.startMs;
  if (spanMs < MIN_LOG_MS) return [];
  const cues: Excursion[] = [
    ...collectors.flatMap(findExcursions),
    ...collectors.flatMap(({ activity }) => findSurges(activity)),
    ...input.facts.flatMap(({ kind, startMs, endMs }) =>
      ID_FACTS.has(kind) ? { startMs, endMs, weight: FACT_WEIGHT } : [],
    ),
    ...(collectors.some(hasSampledIds) ? findLulls(input) : []),
    ...new ObservationIndex(input.observations)
      .find(EXHAUSTION_SIGNALS)
      .slice(0, MAX_WINDOWS)
      .map(({ timeMs }) => ({ startMs: timeMs, endMs: timeMs, weight: FACT_WEIGHT })),
  ];
  const recordsIn = ({ fromMs, toMs }: Window): number =>
    sumBy(collectors, ({ activity }) => activity.countBetween(fromMs, toMs));
  let windows: Window[] = [];
  for (const { startMs, endMs } of cues.sort((a, b) => b.weight - a.weight)) {
    const lastedMs = endMs - startMs;
    if (lastedMs > spanMs * MAX_WINDOW_SHARE) continue;
    const more = mergeWindow(windows, { fromMs: startMs - BEFORE_MS - lastedMs, toMs: endMs + AFTER_MS });
    if (more.length <= MAX_WINDOWS && sumBy(more, recordsIn) <= MAX_RECORDS) windows = more;
  }
  return windows;
}

/** A shorter window has too little to compare with. */
const MIN_WHOLE_MS = 2 * LEAD_IN_MS;
/** This many of the longest windows are compared. */
const MAX_CANDIDATES = 200;

/** The windows that reduced logs have in full, those with the most records first. They do not overlap. */
function wholeWindows(input: ClusterEvidence, collectors: readonly FactCollector[]): Window[] {
  const candidates = collectors
    .flatMap(({ thinned }) => {
      const sorted = thinned.toSorted((a, b) => a.fromMs - b.fromMs);
      if (sorted.length === 0) return [];
      return [input.startMs, ...sorted.map(({ toMs }) => toMs + 1)].map((fromMs, i) => ({
        fromMs,
        toMs: (sorted[i]?.fromMs ?? input.endMs + 1) - 1,
      }));
    })
    .filter(({ fromMs, toMs }) => toMs - fromMs >= MIN_WHOLE_MS)
    .sort((a, b) => b.toMs - b.fromMs - (a.toMs - a.fromMs))
    .slice(0, MAX_CANDIDATES)
    .map((window) => {
      const whole = collectors.filter((own) => isWhole(own, window));
      const counts = whole.map(({ activity }) => activity.countBetween(window.fromMs, window.toMs));
      return { ...window, records: counts.reduce((sum, count) => sum + count, 0) };
    });
  const windows: Window[] = [];
  let left = MAX_RECORDS;
  for (const window of candidates.sort((a, b) => b.records - a.records)) {
    if (windows.length >= MAX_WINDOWS) break;
    if (window.records > left || windows.some((other) => overlap(window, other))) continue;
    windows.push(window);
    left -= window.records;
  }
  return windows;
}

/** The nodes' windows differ by the offsets between their own times and the stored ones. */
const EDGE_MS = 1_000;

function isWhole({ thinned }: FactCollector, { fromMs, toMs }: Window): boolean {
  return !thinned.some((period) => period.toMs > fromMs + EDGE_MS && period.fromMs < toMs - EDGE_MS);
}

function mergeWindow(windows: readonly Window[], added: Window): Window[] {
  const joined = [added, ...windows.filter((window) => overlap(window, added))];
  return [
    ...windows.filter((window) => !joined.includes(window)),
    {
      fromMs: Math.min(...joined.map(({ fromMs }) => fromMs)),
      toMs: Math.max(...joined.map(({ toMs }) => toMs)),
    },
  ];
}

function hasSampledIds({ templates }: FactCollector): boolean {
  return [...templates.values()].some(({ columns }) => columns?.columns.some(({ ids }) => ids?.sampled));
}

/** A lull with this many missing records may have let a queue grow. */
const MIN_MISSING_RECORDS = 200;

/** Periods in which a busy node logged nothing. Only the full set of ids shows whether a backlog grew. */
function findLulls(input: ClusterEvidence): Excursion[] {
  return factsOf(input, 'silence').flatMap(({ startMs, endMs, expected }) =>
    expected >= MIN_MISSING_RECORDS ? { startMs, endMs, weight: FACT_WEIGHT / 2 } : [],
  );
}

/** The excursions of durations and resource gauges. */
function findExcursions({ templates }: FactCollector): Excursion[] {
  return [...templates.values()]
    .flatMap((stats) => stats.columns?.columns ?? [])
    .filter(({ role, name }) => role === 'duration' || (role === 'number' && isGaugeName(name)))
    .flatMap(({ series }) => series?.excursions.all() ?? []);
}

const BUCKET_MS = 10_000;
const MAX_BUCKETS = 10_000;
const SURGE_FACTOR = 1.5;
const MIN_BUCKET_RECORDS = 10;

/** Periods in which a constantly busy node logs far more than its 95th percentile, not counting warnings and errors. */
function findSurges(activity: Activity): Excursion[] {
  const { firstMs = 0, lastMs = 0 } = activity;
  const stepMs = Math.max(BUCKET_MS, (lastMs - firstMs) / MAX_BUCKETS);
  const beginMs = firstMs + BEFORE_MS;
  const counts: number[] = [];
  for (let ms = beginMs; ms < lastMs; ms += stepMs)
    counts.push(activity.countBetween(ms, ms + stepMs) - activity.problemsBetween(ms, ms + stepMs));
  if (!(quantile(counts, 0.25) >= MIN_BUCKET_RECORDS)) return [];
  const busy = quantile(counts, 0.95);
  return counts.flatMap((count, i) => {
    const startMs = beginMs + i * stepMs;
    return count > busy * SURGE_FACTOR
      ? { startMs, endMs: startMs + stepMs, weight: Math.log2(count / busy) }
      : [];
  });
}
