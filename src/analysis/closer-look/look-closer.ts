import type { BuiltEvidence } from '../../evidence/build-evidence.ts';
import type { ClusterEvidence, NodeFact } from '../../evidence/evidence.ts';
import { nodeFacts } from '../../evidence/node-facts.ts';
import { writerOf } from '../../evidence/record-source.ts';
import type { Fact } from '../../facts/fact.ts';
import { FactCollector } from '../../facts/fact-collector.ts';
import type { LogEvent } from '../../logs/event.ts';
import { readEvents } from '../../logs/read-events.ts';
import { templateInput } from '../../scan/record-template.ts';
import { shapeOf } from '../../templates/shape.ts';
import type { TemplateMiner } from '../../templates/template-miner.ts';
import type { Node } from '../../topology/node.ts';
import type { FrozenDirectory } from '../../topology/node-directory.ts';
import type { AnalyzeRequest, RunContext } from '../finding.ts';
import { isLate } from '../reading/scan-file.ts';
import type { Pass } from '../reading/scan-files.ts';
import { sortedByTime } from '../reading/sort-records.ts';
import { chooseWindows } from './choose-windows.ts';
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
