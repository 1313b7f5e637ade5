import { groupBy, memoize } from '../../common/collections.ts';
import type { Period } from '../../common/interval.ts';
import { isPod, replicaSetOf, workloadOf } from '../../system/names.ts';
import type { Node } from '../../system/node.ts';
import type { Excerpt } from '../read/excerpt.ts';
import {
  AFTERMATH_MS,
  CLOCK_TOLERANCE_MS,
  LONG_TIMEOUT_MS,
  MAX_BACKOFF_MS,
  REACTION_MS,
  SETTLE_MS,
  TIMEOUT_MS,
} from '../read/time-scales.ts';
import type { Observation } from '../records/observations/observation.ts';
import type { Observed } from '../records/observations/observed.ts';
import type { StreamStats } from '../records/pass/stream-stats.ts';
import { type Ending, endingOf } from './endings.ts';
import { failedStartsIn } from './failed-starts.ts';
import { linesOf, type ProcessLog, processLogsOf, type Run, runsOf } from './node-log.ts';
import { type EndedRun, rollingRestarts } from './planned-restarts.ts';
import { findSilences, type Silence } from './silence.ts';
import { startsOf } from './starts.ts';
import { openingOf, startupEndMs } from './startup.ts';

/** One run of a node's process. */
export interface Incarnation extends Ending {
  readonly node: Node;
  readonly startMs: number;
  /** The line that shows the start; undefined if the process was running when its log began. */
  readonly startLine: Observation | undefined;
  /** When it reported being ready to serve. */
  readonly readyMs: number | undefined;
  readonly startupEndMs: number;
  /** The time of its last record. */
  readonly endMs: number;
  /** Its last line, if another incarnation follows. */
  readonly lastLine: Excerpt | undefined;
  /** The lines in which it reports reloading its configuration. */
  readonly reloads: readonly Observation[];
  /** A supervisor's line which says that it ended the process, as for a failed liveness probe. */
  readonly killedBy: Observation | undefined;
  /** The next incarnation: of this node, or of a pod that replaced it. */
  readonly next: Incarnation | undefined;
  /** Set if it runs another version than the incarnation before it. */
  readonly newVersion?: { readonly from: string; readonly to: string } | undefined;
}

/** The incarnations of each node that has a log, in time order. */
export type Incarnations = ReadonlyMap<Node, readonly Incarnation[]>;

/** The silences in the log of each node, including those between its incarnations. */
export type Silences = ReadonlyMap<Node, readonly Silence[]>;

/** Matches a version: after `v` or `version`, as three bare numbers (unlike a date or an address), or as a commit. */
const VERSION =
  /(?:\bv|version\W{1,3})(\d{1,4}(?:\.\d{1,4}){1,3}(?:-[a-z\d]{1,12})?)(?![\w:])|[ /(]((?:0|[1-9]\d{0,2})(?:\.(?:0|[1-9]\d{0,2})){2}(?:-[a-z\d]{1,12})?)(?![\w:]|\.\d)|(?:commit|revision|sha)\W{1,3}([\da-f]{7,12})/gi;
/** A silent pod counts as gone once this many of its expected records are missing. */
const MIN_MISSING_RECORDS = 10;

/** Finds when each process started, how it ended, and when it was silent. */
export function incarnationsOf(observed: Observed): { incarnations: Incarnations; silences: Silences } {
  const runsOfNode = new Map(processLogsOf(observed).map((log) => [log.node, endedRuns(log)]));
  const openingOfLog = memoize((stats: StreamStats) => openingOf(stats, observed));
  const described = memoize((run: EndedRun) => describe(run, openingOfLog(run.log.stats)));
  const silences: Silences = new Map(
    [...observed.logs].map(([node, stats]) => {
      const [first] = runsOfNode.get(node) ?? [];
      const startMs = first ? described(first).startupEndMs : openingOfLog(stats).endMs;
      return [node, findSilences(stats, { startMs, endMs: observed.endMs })];
    }),
  );
  const planned = rollingRestarts([...runsOfNode.values()].flat());
  const replacements = podReplacements(runsOfNode, silences);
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
      ...described(run),
      newVersion: versionChange(before ?? predecessors.get(run), run),
      ...replacement?.change,
      ...((planned.has(run) || isUpgrade) && { ending: 'graceful' }),
      next,
    });
  }
  const incarnations = new Map(
    observed.nodes.map((node) => [node, (runsOfNode.get(node) ?? []).flatMap((run) => built.get(run) ?? [])]),
  );
  return { incarnations, silences };
}

function endedRuns(log: ProcessLog): EndedRun[] {
  const starts = runsOf(log, startsOf(log)).flatMap((run) => [
    ...(run.start ? [run.start] : []),
    ...failedStartsIn(run),
  ]);
  return runsOf(log, starts).map((run) => ({ ...run, ...endingOf(run) }));
}

function describe(run: EndedRun, opening: Period): Omit<Incarnation, 'next'> {
  const { log, start, nextStart, startMs, endMs, ending, endLine } = run;
  const [ready] = start ? linesOf(run, ['process-ready']) : [];
  const last = nextStart?.line.previous;
  const process = {
    node: log.node,
    startMs,
    startLine: start?.line,
    readyMs: ready && ready.timeMs - startMs < MAX_BACKOFF_MS ? readyMsOf(run, ready) : undefined,
    endMs,
    ending,
    endLine,
    reloads: linesOf(run, ['config-reloaded']),
    killedBy:
      ending === 'running'
        ? undefined
        : log.kills((endLine?.timeMs ?? endMs) - LONG_TIMEOUT_MS, endMs + CLOCK_TOLERANCE_MS).at(-1),
    lastLine: last && Math.abs((last.timeMs ?? endMs) - endMs) <= REACTION_MS ? last : undefined,
  };
  return { ...process, startupEndMs: startupEndMs(process, opening) };
}

/**
 * When a process became ready. A ready line without a timestamp inherits the time of the record before it; if peers
 * still failed to reach the node after that, the time of the next record is used.
 */
function readyMsOf({ log, endMs }: Run, ready: Observation): number {
  const isTimed = !ready.untimed && ready.head === undefined;
  const nextMs = isTimed ? undefined : log.activity.firstAfter(ready.timeMs + 1);
  return nextMs !== undefined && nextMs <= endMs && log.reports(ready.timeMs, nextMs).length > 0
    ? nextMs
    : ready.timeMs;
}

/** The old and the new version, if the same startup line has different version numbers in two runs. */
function versionChange(before: Run | undefined, run: Run): Incarnation['newVersion'] {
  if (before === undefined) return undefined;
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
 * Pairs each pod that ended with a pod of its workload that began at about that time. A pod that fell silent was lost
 * if its replacement has the same template and came afterwards. In a release or a planned move, one of the two differs.
 */
function podReplacements(
  runsOfNode: ReadonlyMap<Node, readonly EndedRun[]>,
  silences: Silences,
): Map<EndedRun, Replacement> {
  const replacements = new Map<EndedRun, Replacement>();
  const pods = [...runsOfNode].filter(([{ name }]) => isPod(name));
  for (const workload of groupBy(pods, ([{ name }]) => workloadOf(name)).values()) {
    const firsts = workload
      .flatMap(([, own]) => own[0] ?? [])
      .filter(({ log }) => log.activity.tailedFromMs === undefined);
    const free = new Set(firsts.sort((a, b) => a.startMs - b.startMs));
    for (const run of workload.flatMap(([, own]) => own.at(-1) ?? []).sort((a, b) => a.endMs - b.endMs)) {
      const silence = silences
        .get(run.log.node)
        ?.find(({ endMs, expected }) => endMs === undefined && expected >= MIN_MISSING_RECORDS);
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
