import { loadCatalog } from '../../src/catalog/patterns/load-catalog.ts';
import { buildTimeline, type ClusterTimeline } from '../../src/old-diagnosis/causes/timeline/timeline.ts';
import { lifecycleOf } from '../../src/old-diagnosis/lifecycle/lifecycle.ts';
import type { Observation } from '../../src/old-diagnosis/records/observations/observation.ts';
import { StreamStats } from '../../src/old-diagnosis/records/pass/stream-stats.ts';
import { workOf } from '../../src/old-diagnosis/work/work.ts';
import { SystemMap } from '../../src/system/map.ts';
import type { Node } from '../../src/system/node.ts';
import { NodeDirectory } from '../../src/system/node-directory.ts';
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

    isSteady: false,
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
    lastMs,
    count: (fromMs: number, toMs: number) =>
      Math.max(0, Math.floor((Math.min(toMs, lastMs) - Math.max(fromMs, firstMs)) / 1_000)),
    problems: () => 0,
    lastBefore: (ms: number) => (ms < firstMs ? undefined : Math.min(ms, lastMs)),
    firstAfter: (ms: number) => (ms > lastMs ? undefined : Math.max(ms, firstMs)),
  };
  const stats = new StreamStats('all', 'all.log');
  for (let timeMs = firstMs; timeMs <= lastMs; timeMs += 1_000)
    stats.add({ line: 1, timeMs, raw: 'ok', message: 'ok', format: 'text' }, 0);
  const evidence = {
    catalog,
    nodes,
    knownNodes: nodes,
    startMs: firstMs,
    endMs: lastMs,
    onlyErrors: false,
    emptyLogs: [],
    observations: observations.toSorted((a, b) => a.timeMs - b.timeMs),
    facts: [],
    requestFaults: [],
    serving: new Map(),
    callGraph: new Map(),
    logs: new Map(nodes.map((node) => [node, stats])),
    activity: new Map(nodes.map((node) => [node, activity])),
    wrongClocks: [],
    templateText: () => '',
  };
  const unchanged = {
    changes: [],
    steady: [],
    values: [],
    inEpisodes: [],
    span: evidence,
    map: new SystemMap(),
  };
  return buildTimeline(lifecycleOf(evidence), workOf(evidence), unchanged);
}
