import type { Signal } from '../../catalog/patterns/names.ts';
import { groupBy } from '../../common/collections.ts';
import type { Period } from '../../common/interval.ts';
import { isAddress } from '../../system/address.ts';
import { hasOwnLog, type Node } from '../../system/node.ts';
import { MIN_OUTAGE_MS, SAME_MOMENT_MS, SETTLE_MS } from '../read/time-scales.ts';
import type { NodeActivity } from '../records/nodes/evidence.ts';
import { firstFrom, isAfter, type Observation } from '../records/observations/observation.ts';
import type { Observed } from '../records/observations/observed.ts';
import { UNREACHABLE } from '../records/observations/signal-groups.ts';
import type { StreamStats } from '../records/pass/stream-stats.ts';

/** What is known about one node's process. Queries include both ends of the range and return lines in time order. */
export interface ProcessLog {
  readonly node: Node;
  readonly activity: NodeActivity;
  readonly stats: StreamStats;
  /** Its own lines that match the phrases of some signals. */
  lines(signals: readonly Signal[], fromMs?: number, toMs?: number): Observation[];
  /** The lines in which other nodes report it as unreachable. */
  reports(fromMs: number, toMs: number): Observation[];
  /** If its address is unknown, the lines in which its peers are refused at an address that no log claims. */
  refusals(fromMs: number, toMs: number): Observation[];
  /** The lines in which a supervisor that logs elsewhere says that it ends the process. */
  kills(fromMs: number, toMs: number): Observation[];
  /** The lines in which such a supervisor says that the process was killed. */
  deaths(fromMs: number, toMs: number): Observation[];
}

/** The start of a process. */
export interface Start {
  readonly timeMs: number;
  /** The first line that shows it. */
  readonly line: Observation;
  /** The time of the node's last record before it; undefined if its log begins with this start. */
  readonly previousMs: number | undefined;
  /** The process logged nothing recognizable but its exit, which is `line`. */
  readonly exitsAtOnce?: boolean;
}

/** The part of a node's log that one process wrote. */
export interface Run extends Period {
  readonly log: ProcessLog;
  readonly start: Start | undefined;
  readonly nextStart: Start | undefined;
}

/** A restart leaves at least this gap in a log. */
export const MIN_GAP_MS = 300;
/** Start or exit lines that are closer together than this are from one process. */
export const SAME_PROCESS_MS = 500;
/** The signals that a process died. */
export const FATAL_SIGNALS: readonly Signal[] = ['panic', 'oom-killed', 'process-killed', 'crash-report'];
/** The signals that a process ends, for any reason. */
export const EXIT_SIGNALS: readonly Signal[] = [...FATAL_SIGNALS, 'process-stopping', 'startup-failed'];

/** The logs of the nodes that wrote records with timestamps. */
export function processLogsOf({ nodes, activity: activities, logs, observations }: Observed): ProcessLog[] {
  const reportsAbout = groupBy(
    observations.find(UNREACHABLE).filter(({ observer, subjects }) => subjects[0] !== observer),
    ({ subjects }) => subjects[0],
  );
  const unclaimed = observations
    .find(['connection-refused'])
    .filter(({ subjects: [host] }) => host && !hasOwnLog(host) && isAddress(host.name));
  return nodes.filter(hasOwnLog).flatMap((node) => {
    const activity = activities.get(node);
    const stats = logs.get(node);
    if (activity === undefined || stats === undefined) return [];
    const about = reportsAbout.get(node) ?? [];
    const lines: ProcessLog['lines'] = (signals, fromMs, toMs) =>
      observations.find(signals, { observer: node, fromMs, toMs });
    const reports: ProcessLog['reports'] = (fromMs, toMs) =>
      about.slice(firstFrom(about, fromMs), firstFrom(about, toMs + 1));
    const kills: ProcessLog['kills'] = (fromMs, toMs) =>
      observations.find(['killed-by-probe'], { subject: node, fromMs, toMs });
    const refusals: ProcessLog['refusals'] = (fromMs, toMs) => {
      const during =
        node.hosts.size > 0
          ? []
          : unclaimed.slice(firstFrom(unclaimed, fromMs), firstFrom(unclaimed, toMs + 1));
      return during.filter(({ observer }) => observer !== node && observer.cluster === node.cluster);
    };
    const deaths: ProcessLog['deaths'] = (fromMs, toMs) =>
      observations.find(['process-killed', 'oom-killed'], { subject: node, fromMs, toMs });
    return { node, activity, stats, lines, reports, refusals, kills, deaths };
  });
}

/** For how long the node logged nothing before a start. */
export function gapBefore({ timeMs, previousMs = timeMs }: Start): number {
  return timeMs - previousMs;
}

/** Splits a node's log at its starts. */
export function runsOf(log: ProcessLog, starts: readonly Start[]): Run[] {
  const beginsWithStart = starts[0] !== undefined && starts[0].previousMs === undefined;
  return (beginsWithStart ? starts : [undefined, ...starts]).map((start, i, all) => {
    const nextStart = all[i + 1];
    const startMs = start?.timeMs ?? Math.min(log.activity.firstMs, nextStart?.previousMs ?? Infinity);
    const endMs = Math.max(startMs, nextStart?.previousMs ?? log.activity.lastMs);
    return { log, start, nextStart, startMs, endMs };
  });
}

/** The lines of a run that match some signals. */
export function linesOf(
  { log, start, nextStart, startMs }: Run,
  signals: readonly Signal[],
  fromMs = -Infinity,
): Observation[] {
  return log
    .lines(signals, Math.max(startMs - MIN_GAP_MS, fromMs), nextStart?.timeMs)
    .filter(
      (line) =>
        (start?.previousMs === undefined || !precedes(line, start)) &&
        (!nextStart || precedes(line, nextStart)),
    );
}

/**
 * Whether a line is from the process before a start. After a gap, the lines just before the start are from the new
 * process. At equal times, line order decides in the same file; in another file, only a shutdown came first.
 */
function precedes(line: Observation, { timeMs, previousMs = timeMs, line: first }: Start): boolean {
  if (timeMs - previousMs >= MIN_GAP_MS && line.signal !== 'process-stopping')
    return line.timeMs <= timeMs - MIN_GAP_MS;
  if (line.timeMs !== timeMs || timeMs !== first.timeMs) return line.timeMs < timeMs;
  return line.file === first.file ? isAfter(first, line) : line.signal === 'process-stopping';
}

/** Whether a node logged at least every `MIN_OUTAGE_MS` in the `SETTLE_MS` before a time. */
export function wasBusy({ activity }: Pick<ProcessLog, 'activity'>, timeMs: number): boolean {
  for (let toMs = timeMs - SAME_MOMENT_MS; toMs > timeMs - SETTLE_MS; toMs -= MIN_OUTAGE_MS)
    if (activity.count(toMs - MIN_OUTAGE_MS, toMs) === 0) return false;
  return true;
}
