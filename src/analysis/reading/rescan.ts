import type { BuiltEvidence } from '../../evidence/build-evidence.ts';
import { type ClusterEvidence, factsOf, type NodeFact } from '../../evidence/evidence.ts';
import { nodeFacts } from '../../evidence/node-facts.ts';
import { ObservationIndex } from '../../evidence/observation.ts';
import { writerOf } from '../../evidence/record-source.ts';
import type { Activity } from '../../facts/activity.ts';
import type { Fact } from '../../facts/fact.ts';
import { FactCollector } from '../../facts/fact-collector.ts';
import { isGaugeName } from '../../facts/fields/names.ts';
import type { Excursion } from '../../facts/fields/series.ts';
import type { LogEvent } from '../../logs/event.ts';
import { readEvents } from '../../logs/read-events.ts';
import { templateInput } from '../../scan/record-template.ts';
import { quantile } from '../../statistics/quantile.ts';
import { shapeOf } from '../../templates/shape.ts';
import type { TemplateMiner } from '../../templates/template-miner.ts';
import type { Node } from '../../topology/node.ts';
import type { FrozenDirectory } from '../../topology/node-directory.ts';
import type { AnalyzeRequest, RunContext } from '../types.ts';
import { isLate } from './scan-file.ts';
import type { Pass } from './scan-files.ts';
import { sortedByTime } from './time-filters.ts';
import { overlap, type Window } from './time-index.ts';

/** Facts that a sample blurs; gaps, clocks and sequences are exact after the first pass. */
const BLURRED: ReadonlySet<Fact['kind']> = new Set([
  'latency-shift',
  'value-shift',
  'growth',
  'no-progress',
  'hot-key',
  'duplicate',
  'missing-answer',
  'late-transfer',
  'queue',
  'shared-id',
  'clock-offset',
]);

/** What a close-up shows from its beginning on may always be there. */
const CALM_MS = 20_000;

/** What each node wrote in a window. */
interface CloseUp extends Window {
  collectors: Map<Node, FactCollector>;
}

/**
 * Of hours of logs the first pass keeps a sample of the numbers and ids, in which half a minute of trouble is a hint at
 * best. Reads the minutes around such hints again, as if they were a short log, and gives the systems with what that shows.
 * Where the time budget ends meanwhile they stay as they are.
 */
export async function lookCloser(
  built: BuiltEvidence,
  pass: Pass,
  request: AnalyzeRequest,
  context: RunContext,
): Promise<ClusterEvidence[]> {
  const systems: ClusterEvidence[] = [];
  for (const input of built.systems) {
    const names = new Set(input.nodes.map(({ name }) => name));
    const collectors = [...built.collectors].flatMap(([{ name }, own]) => (names.has(name) ? own : []));
    const closeUps = chooseWindows(input, collectors).map(({ fromMs, toMs }) => ({
      fromMs: Math.max(fromMs, input.startMs),
      toMs: Math.min(toMs, input.endMs),
      collectors: new Map(),
    }));
    await readInto(closeUps, input, built.directory, pass, request, context);
    systems.push(closeUps.length === 0 || isLate(context) ? input : sharpened(input, closeUps));
  }
  return systems;
}

async function readInto(
  closeUps: readonly CloseUp[],
  { nodes }: ClusterEvidence,
  directory: FrozenDirectory,
  pass: Pass,
  { timezone }: AnalyzeRequest,
  context: RunContext,
): Promise<void> {
  const byName = new Map(nodes.map((node) => [node.name, node]));
  const templateOf = templateFinder(pass.scan.miner);
  for (const [file, index] of pass.indexes) {
    const isWanted = index.linesOf(closeUps);
    if (isWanted === undefined || isLate(context)) continue;
    const parts = closeUps.map((whole) => ({ whole, own: new Map<Node, FactCollector>() }));
    const take = (event: LogEvent): void => {
      const { timeMs = Number.NaN } = event;
      const own = parts.find(({ whole }) => timeMs >= whole.fromMs && timeMs <= whole.toMs)?.own;
      const node = own && byName.get(writerOf(directory, file, event)?.name ?? '');
      const template = node && templateOf(templateInput(event));
      if (own && node && template !== undefined) collectorOf(own, node, file.name).add(event, template);
    };
    const sorted = file.needsSorting ? sortedByTime(take) : undefined;
    await readEvents(file, sorted?.see ?? take, {
      isWanted,
      ...(timezone !== undefined && { timezone }),
      ...(context.signal && { signal: context.signal }),
    });
    sorted?.end();
    for (const { whole, own } of parts)
      for (const [node, collector] of own) collectorOf(whole.collectors, node, file.name).merge(collector);
  }
}

function collectorOf(collectors: Map<Node, FactCollector>, node: Node, file: string): FactCollector {
  const collector = collectors.get(node) ?? new FactCollector(node.name, file);
  collectors.set(node, collector);
  return collector;
}

/** The id that the first pass gave the template of a message. */
function templateFinder(miner: TemplateMiner): (message: string) => number | undefined {
  const byShape = new Map<number, number | undefined>();
  return (message) => {
    const shape = shapeOf(message);
    const id = byShape.get(shape) ?? miner.idOf(message);
    byShape.set(shape, id);
    return id;
  };
}

/** A case with the facts of its close-ups in place of their blurred likes; what outlasts a close-up stays as the whole log tells it. */
function sharpened(input: ClusterEvidence, closeUps: readonly CloseUp[]): ClusterEvidence {
  let { facts } = input;
  for (const { collectors, fromMs, toMs } of closeUps) {
    const lasting = facts.filter(({ startMs, endMs }) => startMs < fromMs || endMs > toMs);
    const sharp = nodeFacts(collectors, fromMs, toMs).filter(
      (fact) =>
        BLURRED.has(fact.kind) &&
        (fact.kind === 'growth' || fact.startMs >= fromMs + CALM_MS) &&
        !lasting.some((other) => other.excerpts.length > 0 && areAlike(fact, other)),
    );
    facts = [...facts.filter((fact) => !sharp.some((other) => areAlike(fact, other))), ...sharp];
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

/** Of a shorter log the first pass has kept enough. */
const LONG_MS = 20 * 60_000;
/** Calm to compare with. */
const BEFORE_MS = 120_000;
const AFTER_MS = 60_000;
/** What lasts for such a part of the logs shows in a sample. */
const LASTING = 0.1;
const MAX_WINDOWS = 6;
/** Records that are read again, in all. */
const MAX_RECORDS = 150_000;

/** Facts that rest on a sample of the ids: a few of them stand for many. */
const OF_IDS: ReadonlySet<Fact['kind']> = new Set([
  'duplicate',
  'missing-answer',
  'late-transfer',
  'queue',
  'shared-id',
]);
/** What ends a growth. */
const USED_UP = ['out-of-memory', 'oom-killed'];
/** A fact or a word weighs as a dozen values of four times the usual. */
const TOLD = 24;

/** The minutes of long logs that are worth reading again; they do not overlap. */
export function chooseWindows(input: ClusterEvidence, collectors: readonly FactCollector[]): Window[] {
  const spanMs = input.endMs - input.startMs;
  if (spanMs < LONG_MS) return [];
  const cues: Excursion[] = [
    ...collectors.flatMap(excursionsOf),
    ...collectors.flatMap(({ activity }) => surgesOf(activity)),
    ...input.facts.flatMap(({ kind, startMs, endMs }) =>
      OF_IDS.has(kind) ? { startMs, endMs, weight: TOLD } : [],
    ),
    ...(collectors.some(hasGapsInIds) ? lullsOf(input) : []),
    ...new ObservationIndex(input.observations)
      .find(USED_UP)
      .slice(0, MAX_WINDOWS)
      .map(({ timeMs }) => ({ startMs: timeMs, endMs: timeMs, weight: TOLD })),
  ];
  const recordsIn = ({ fromMs, toMs }: Window): number =>
    collectors.reduce((sum, { activity }) => sum + activity.countBetween(fromMs, toMs), 0);
  let windows: Window[] = [];
  for (const { startMs, endMs } of cues.sort((a, b) => b.weight - a.weight)) {
    const lastedMs = endMs - startMs;
    if (lastedMs > spanMs * LASTING) continue;
    const more = withWindow(windows, { fromMs: startMs - BEFORE_MS - lastedMs, toMs: endMs + AFTER_MS });
    if (more.length <= MAX_WINDOWS && more.reduce((sum, each) => sum + recordsIn(each), 0) <= MAX_RECORDS)
      windows = more;
  }
  return windows;
}

function withWindow(windows: readonly Window[], added: Window): Window[] {
  const joined = [added, ...windows.filter((window) => overlap(window, added))];
  return [
    ...windows.filter((window) => !joined.includes(window)),
    {
      fromMs: Math.min(...joined.map(({ fromMs }) => fromMs)),
      toMs: Math.max(...joined.map(({ toMs }) => toMs)),
    },
  ];
}

function hasGapsInIds({ templates }: FactCollector): boolean {
  return [...templates.values()].some(({ columns }) => columns?.columns.some(({ ids }) => ids?.sampled));
}

/** So many records are lacking in a lull in which a queue may have grown. */
const LACKING = 200;

/** Times in which a busy node did nothing or little: only all ids tell whether its work piled up. */
function lullsOf(input: ClusterEvidence): Excursion[] {
  return [...factsOf(input, 'silence'), ...factsOf(input, 'rate-drop')].flatMap(
    ({ startMs, endMs, expected }) => (expected >= LACKING ? { startMs, endMs, weight: TOLD / 2 } : []),
  );
}

/** Of durations, and of what can be used up. */
function excursionsOf({ templates }: FactCollector): Excursion[] {
  return [...templates.values()]
    .flatMap((kind) => kind.columns?.columns ?? [])
    .filter(({ role, name }) => role === 'duration' || (role === 'number' && isGaugeName(name)))
    .flatMap(({ series }) => series?.excursions.all() ?? []);
}

const STRETCH_MS = 10_000;
const MAX_STRETCHES = 10_000;
const TIMES_BUSIEST = 1.5;
const LEAST_RECORDS = 10;

/** Stretches in which a node that is always at work does far more of it than in its busy ones; complaints are no work. */
function surgesOf(activity: Activity): Excursion[] {
  const { firstMs = 0, lastMs = 0 } = activity;
  const stepMs = Math.max(STRETCH_MS, (lastMs - firstMs) / MAX_STRETCHES);
  const beginMs = firstMs + BEFORE_MS;
  const counts: number[] = [];
  for (let ms = beginMs; ms < lastMs; ms += stepMs)
    counts.push(activity.countBetween(ms, ms + stepMs) - activity.problemsBetween(ms, ms + stepMs));
  if (!(quantile(counts, 0.25) >= LEAST_RECORDS)) return [];
  const busy = quantile(counts, 0.95);
  return counts.flatMap((count, i) => {
    const startMs = beginMs + i * stepMs;
    return count > busy * TIMES_BUSIEST
      ? { startMs, endMs: startMs + stepMs, weight: Math.log2(count / busy) }
      : [];
  });
}
