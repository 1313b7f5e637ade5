import { loadCatalog } from '../../src/catalog/patterns/load-catalog.ts';
import type { Observation } from '../../src/diagnosis/evidence/observation.ts';
import { buildTimeline, type ClusterTimeline } from '../../src/diagnosis/timeline/timeline.ts';
import type { Node } from '../../src/diagnosis/topology/node.ts';
import { NodeDirectory } from '../../src/diagnosis/topology/node-directory.ts';
import { atSecond } from './write-log.ts';

/** A node with a log. Its cluster is its name without the number. */
export function nodeOf(name: string): Node {
  return new NodeDirectory().add(name, [`${name}.log`]);
}

let line = 0;

/** An observation at a second. Lines are numbered in the order of creation. */
export function observed(
  second: number,
  observer: Node,
  signal: string,
  subjects: Node[] = [],
  more: Partial<Observation> = {},
): Observation {
  line++;
  return {
    signal,
    stream: `${observer.name}.log`,
    file: `${observer.name}.log`,
    line,
    position: line,
    timeMs: atSecond(second),
    untimed: false,
    text: `${signal} ${subjects.map((node) => node.name).join(' ')}`,
    attrs: {},
    level: 'warn',
    templateId: 1,
    weight: 1,
    tone: loadCatalog().signals.get(signal)?.tone ?? 'neutral',
    match: 'phrase',
    isBaseline: false,
    observer,
    subjects,
    named: subjects,
    ...more,
  } as Observation;
}

/** The timeline of nodes that each logged one record a second for two minutes. */
export function timelineWith(
  nodes: Node[],
  observations: Observation[] = [],
  catalog = loadCatalog(),
): ClusterTimeline {
  const [firstMs, lastMs] = [atSecond(0), atSecond(120)];
  const activity = {
    firstMs,
    keptFromMs: firstMs,
    startupEndMs: atSecond(5),
    lastMs,
    count: (fromMs: number, toMs: number) =>
      Math.max(0, Math.floor((Math.min(toMs, lastMs) - Math.max(fromMs, firstMs)) / 1_000)),
    problems: () => 0,
    silentSince: (ms: number) => Math.min(ms, lastMs),
    lastBefore: (ms: number) => (ms < firstMs ? undefined : Math.min(ms, lastMs)),
    firstAfter: (ms: number) => (ms > lastMs ? undefined : Math.max(ms, firstMs)),
  };
  return buildTimeline({
    catalog,
    nodes,
    knownNodes: nodes,
    startMs: firstMs,
    endMs: lastMs,
    onlyErrors: false,
    emptyLogs: [],
    observations: observations.toSorted((a, b) => a.timeMs - b.timeMs),
    facts: [],
    serving: new Set(),
    callGraph: new Map(),
    tasks: { pools: [], mentions: new Map() },
    activity: new Map(nodes.map((node) => [node, activity])),
    wrongClocks: [],
    templateText: () => '',
  });
}
