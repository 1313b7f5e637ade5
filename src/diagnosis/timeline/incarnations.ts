import { groupBy } from '../../common/collections.ts';
import { factsOf } from '../evidence/evidence.ts';
import type { Observation } from '../evidence/observation.ts';
import { AFTERMATH_MS, MAX_BACKOFF_MS, REACTION_MS, SETTLE_MS, TIMEOUT_MS } from '../evidence/time.ts';
import type { Excerpt } from '../facts/excerpt.ts';
import { isPod, replicaSetOf, workloadOf } from '../topology/names.ts';
import type { Node } from '../topology/node.ts';
import { type Ending, endingOf } from './endings.ts';
import { failedStartsIn } from './failed-starts.ts';
import { linesOf, type NodeLog, nodeLogsOf, type Run, runsOf } from './node-log.ts';
import type { Observed } from './observed.ts';
import { type EndedRun, rollingRestarts } from './planned-restarts.ts';
import { startsOf } from './starts.ts';

/** One run of a node's process. */
export interface Incarnation extends Ending {
  readonly node: Node;
  readonly startMs: number;
  /** The line that shows the start; undefined if the process was running when its log began. */
  readonly startLine: Observation | undefined;
  /** When it reported being ready to serve. */
  readonly readyMs: number | undefined;
  /** The time of its last record. */
  readonly endMs: number;
  /** Its last line, if another incarnation follows. */
  readonly lastLine: Excerpt | undefined;
  /** The next incarnation: of this node, or of a pod that replaced it. */
  readonly next: Incarnation | undefined;
  /** Set if it runs another version than the incarnation before it. */
  readonly newVersion?: { readonly from: string; readonly to: string } | undefined;
}

/** The incarnations of each node that has a log, in time order. */
export type Incarnations = ReadonlyMap<Node, readonly Incarnation[]>;

/** A version after a word that says so, three numbers alone (no date, address or duration has them), or a commit. */
const VERSION =
  /(?:\bv|version\W{1,3})(\d{1,4}(?:\.\d{1,4}){1,3}(?:-[a-z\d]{1,12})?)(?![\w:])|[ /(]((?:0|[1-9]\d{0,2})(?:\.(?:0|[1-9]\d{0,2})){2}(?:-[a-z\d]{1,12})?)(?![\w:]|\.\d)|(?:commit|revision|sha)\W{1,3}([\da-f]{7,12})/gi;
/** A pod is gone once it would have written this many more records. */
const MIN_MISSING_RECORDS = 10;

/** Finds when each process started and how it ended. */
export function incarnationsOf(observed: Observed): Incarnations {
  const runsOfNode = new Map(nodeLogsOf(observed).map((log) => [log.node, endedRuns(log)]));
  const planned = rollingRestarts([...runsOfNode.values()].flat());
  const replacements = podReplacements(observed, runsOfNode);
  const predecessors = new Map([...replacements].map(([run, { by }]) => [by, run]));
  const built = new Map<EndedRun, Incarnation>();
  // An incarnation refers to the next one, so the latest are built first.
  const places = [...runsOfNode.values()].flatMap((own) =>
    own.map((run, i) => ({ run, before: own[i - 1], after: own[i + 1] })),
  );
  for (const { run, before, after } of places.sort((a, b) => a.run.startMs - b.run.startMs).reverse()) {
    const replacement = replacements.get(run);
    const following = after ?? replacement?.by;
    const next = following && built.get(following);
    // Nobody notices a crash and deploys another version within seconds.
    const isUpgrade =
      run.ending === 'abrupt' && next?.newVersion !== undefined && next.startMs - run.endMs <= SETTLE_MS;
    built.set(run, {
      ...describe(run, before ?? predecessors.get(run)),
      ...replacement?.change,
      ...((planned.has(run) || isUpgrade) && { ending: 'graceful' }),
      next,
    });
  }
  return new Map(
    observed.nodes.map((node) => [node, (runsOfNode.get(node) ?? []).flatMap((run) => built.get(run) ?? [])]),
  );
}

function endedRuns(log: NodeLog): EndedRun[] {
  const starts = runsOf(log, startsOf(log)).flatMap((run) => [
    ...(run.start ? [run.start] : []),
    ...failedStartsIn(run),
  ]);
  return runsOf(log, starts).map((run) => ({ ...run, ...endingOf(run) }));
}

function describe(run: EndedRun, before: Run | undefined): Omit<Incarnation, 'next'> {
  const { log, start, nextStart, startMs, endMs, ending, endLine } = run;
  const [ready] = start ? linesOf(run, ['process-ready']) : [];
  const last = nextStart?.line.previous;
  return {
    node: log.node,
    startMs,
    startLine: start?.line,
    readyMs: ready && ready.timeMs - startMs < MAX_BACKOFF_MS ? ready.timeMs : undefined,
    endMs,
    ending,
    endLine,
    lastLine: last && Math.abs((last.timeMs ?? endMs) - endMs) <= REACTION_MS ? last : undefined,
    newVersion: before && versionChange(before, run),
  };
}

/** Compares the version numbers in the same startup line of two runs. */
function versionChange(before: Run, run: Run): Incarnation['newVersion'] {
  const earlier = groupBy(bannersOf(before), ({ templateId }) => templateId);
  for (const line of bannersOf(run)) {
    const known = (earlier.get(line.templateId) ?? []).map(versionsIn);
    const versions = versionsIn(line);
    const at = versions.findIndex((version) => !known.flat().includes(version));
    const [from, to] = [known[0]?.[at], versions[at]];
    if (from && to) return { from, to };
  }
  return undefined;
}

function bannersOf({ log, start, startMs, endMs }: Run): Observation[] {
  if (start === undefined) return [];
  return [
    start.line,
    ...log.lines(['process-started', 'process-ready'], startMs, Math.min(endMs, startMs + SETTLE_MS)),
  ];
}

function versionsIn({ text }: Observation): string[] {
  return [...text.matchAll(VERSION)].flatMap(([, named, bare, commit]) => named ?? bare ?? commit ?? []);
}

interface Replacement {
  /** The first run of the pod that took its place. */
  readonly by: EndedRun;
  readonly change: Partial<Pick<Incarnation, 'ending' | 'lastLine'>>;
}

/**
 * Pairs each pod that ended with a pod of its workload that began at about that time. A pod that fell silent was lost if
 * its replacement has the same template and came afterwards. In a release or a planned move, one of the two differs.
 */
function podReplacements(
  observed: Observed,
  runsOfNode: ReadonlyMap<Node, readonly EndedRun[]>,
): Map<EndedRun, Replacement> {
  const silences = new Map(
    factsOf(observed, 'silence')
      .filter(({ after, expected }) => after === undefined && expected >= MIN_MISSING_RECORDS)
      .map((silence) => [silence.node, silence]),
  );
  const replacements = new Map<EndedRun, Replacement>();
  const pods = [...runsOfNode].filter(([{ name }]) => isPod(name));
  for (const workload of groupBy(pods, ([{ name }]) => workloadOf(name)).values()) {
    const firsts = workload.flatMap(([, own]) => own[0] ?? []).filter(({ log }) => !log.activity.isTailed);
    const free = new Set(firsts.sort((a, b) => a.startMs - b.startMs));
    for (const run of workload.flatMap(([, own]) => own.at(-1) ?? []).sort((a, b) => a.endMs - b.endMs)) {
      const silence = silences.get(run.log.node);
      if (run.ending === 'running' && silence === undefined) continue;
      const by = [...free].find((other) => mayReplace(other, run));
      if (by === undefined) continue;
      free.delete(by);
      const wasLost =
        by.startMs > run.endMs && replicaSetOf(by.log.node.name) === replicaSetOf(run.log.node.name);
      const change = { ending: wasLost ? 'abrupt' : 'graceful', lastLine: silence?.before } as const;
      replacements.set(run, { by, change: run.ending === 'running' ? change : {} });
    }
  }
  return replacements;
}

function mayReplace(other: Run, { startMs, endMs }: Run): boolean {
  return (
    other.startMs > Math.max(Math.min(endMs, startMs + TIMEOUT_MS), endMs - AFTERMATH_MS) &&
    other.startMs - endMs <= MAX_BACKOFF_MS
  );
}
