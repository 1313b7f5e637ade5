import type { Signal } from '../../catalog/patterns/names.ts';
import { groupBy } from '../../common/collections.ts';
import type { NodeActivity } from '../evidence/evidence.ts';
import { firstFrom, isAfter, isStatusReport, type Observation } from '../evidence/observation.ts';
import { UNREACHABLE } from '../evidence/signal-groups.ts';
import { hasOwnLog, type Node } from '../topology/node.ts';
import type { Observed } from './observed.ts';

/** What is known about one node's process. All queries include both ends of the range and return lines in time order. */
export interface NodeLog {
  readonly node: Node;
  readonly activity: NodeActivity;
  /** Its own lines that match the phrases of some signals. */
  lines(signals: readonly Signal[], fromMs?: number, toMs?: number): Observation[];
  /** The same, with keyword matches. */
  linesWithKeywords(signals: readonly Signal[], fromMs?: number, toMs?: number): Observation[];
  /** The lines in which other nodes report it as unreachable. */
  reports(fromMs: number, toMs: number): Observation[];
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
export interface Run {
  readonly log: NodeLog;
  readonly start: Start | undefined;
  readonly nextStart: Start | undefined;
  readonly startMs: number;
  readonly endMs: number;
}

/** A restart leaves at least this gap in a log. */
export const MIN_GAP_MS = 300;
/** Start or exit lines that are closer together than this are from one process. */
export const SAME_PROCESS_MS = 500;
/** A process died. */
export const FATAL_SIGNALS: readonly Signal[] = ['panic', 'oom-killed', 'process-killed', 'crash-report'];
/** A process ends, for any reason. */
export const EXIT_SIGNALS: readonly Signal[] = [...FATAL_SIGNALS, 'process-stopping', 'startup-failed'];

/** The logs of the nodes that wrote records with timestamps. */
export function nodeLogsOf({ nodes, activity: activities, observations }: Observed): NodeLog[] {
  const reportsAbout = groupBy(
    observations
      .find(UNREACHABLE, { keywords: true })
      .filter(({ observer, subjects }) => subjects[0] !== observer),
    ({ subjects }) => subjects[0],
  );
  return nodes.filter(hasOwnLog).flatMap((node) => {
    const activity = activities.get(node);
    if (activity === undefined) return [];
    const about = reportsAbout.get(node) ?? [];
    const find =
      (keywords: boolean): NodeLog['lines'] =>
      (signals, fromMs, toMs) =>
        observations
          .find(signals, { observer: node, fromMs, toMs, keywords, baseline: true })
          .filter((line) => !isStatusReport(line));
    const reports: NodeLog['reports'] = (fromMs, toMs) =>
      about.slice(firstFrom(about, fromMs), firstFrom(about, toMs + 1));
    return { node, activity, lines: find(false), linesWithKeywords: find(true), reports };
  });
}

/** For how long the node logged nothing before a start. */
export function gapBefore({ timeMs, previousMs = timeMs }: Start): number {
  return timeMs - previousMs;
}

/** Splits a node's log at its starts. */
export function runsOf(log: NodeLog, starts: readonly Start[]): Run[] {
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
 * After a gap, the lines just before the first known one are from the new process too. Without a gap, line order decides
 * in the same file; in another file, only a shutdown came first.
 */
function precedes(line: Observation, { timeMs, previousMs = timeMs, line: first }: Start): boolean {
  if (timeMs - previousMs >= MIN_GAP_MS && line.signal !== 'process-stopping')
    return line.timeMs <= timeMs - MIN_GAP_MS;
  if (line.timeMs !== timeMs || timeMs !== first.timeMs) return line.timeMs < timeMs;
  return line.file === first.file ? isAfter(first, line) : line.signal === 'process-stopping';
}
