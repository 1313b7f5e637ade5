import type { Excerpt } from '../../facts/excerpt.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { NEW_PROCESS } from '../../scan/unworded-excerpt.ts';
import {
  type Case,
  isAfter,
  type NodeActivity,
  type Observation,
  observationsAbout,
  observationsBy,
  observationsOf,
} from '../case.ts';
import type { Span } from '../span.ts';
import { endToldAfter } from './end-told-after.ts';
import { endingOf, STOP_BEFORE_END_MS } from './ending-of.ts';
import { withFailedStarts } from './failed-starts.ts';
import { goneBeforeItsLog } from './gone-before-its-log.ts';
import { goodbyeBeforeSilence } from './goodbye-before-silence.ts';
import { lastRecordBefore, OVERTAKEN_MS } from './last-record-before.ts';
import { lifeEndedBefore } from './life-ended-before.ts';
import { missedByRunning } from './missed-by-running.ts';
import { beginsLikeFellows, openingStart } from './opening-start.ts';
import { opensLate } from './openings.ts';
import { outlivedByOthers } from './outlived-by-others.ts';
import { quietBefore } from './quiet-before.ts';
import { withoutSecondProcesses } from './second-processes.ts';
import { isPreamble, ranBefore, withoutSettingUp } from './setting-up.ts';
import { startsOf } from './starts.ts';
import { isAfterLoss, lostBeforeStart, unseenLife, wasResetBefore } from './unseen-life.ts';
import { windsDownIn, withHintedGoodbye } from './with-hinted-goodbye.ts';
import { withHintedStarts } from './with-hinted-starts.ts';
import { withNewPods } from './with-new-pods.ts';
import { withRemoval } from './with-removal.ts';
import { withStartAfterGoodbye } from './with-start-after-goodbye.ts';
import { sinceUnitStarts, withUnitStarts } from './with-unit-starts.ts';
import { withoutJobLogs } from './without-job-logs.ts';
import { withoutMereReturns } from './without-mere-returns.ts';
import { withoutReportedStarts } from './without-reported-starts.ts';
import { withoutStopsOfDead } from './without-stops-of-dead.ts';

/** One run of a process, from its start banner to its end. */
export interface Life {
  node: Node;
  startMs: number;
  /** The start banner; undefined where the log begins in the middle of a life. */
  startBy: Observation | undefined;
  /** When it was ready to serve, where it says so. */
  readyMs: number | undefined;
  /** Time of its last record. */
  endMs: number;
  ending: 'running' | 'orderly' | 'panic' | 'failed-start' | 'unclean';
  /** The line that says why it ends. */
  endBy: Observation | undefined;
  /** The last line before the next start. */
  lastLine: Excerpt | undefined;
  /** What its banner names in place of the version of the life, or of the pods, before it. */
  newVersion?: { from: string; to: string } | undefined;
  /** The first life of another node that took its place. */
  successor?: Life;
}

/** What is ready later than this is a part of a process that has long been serving. */
const LONGEST_START_MS = 600_000;

/**
 * The lives of a node's process, in order. A start banner counts as a restart when the log also begins with such a
 * line, or when a stop, a panic or a pause in the log comes before it.
 */
export function livesOf(input: Case, node: Node): Life[] {
  const activity = input.activity.get(node);
  if (!activity) return [];
  const complaints = observationsAbout(input, node).filter(
    ({ observer, tone }) => observer !== node && tone === 'bad',
  );
  const stated = withoutSecondProcesses(withoutReportedStarts(withoutMereReturns(input, node)));
  const own = withoutJobLogs(
    withoutStopsOfDead(stated, activity, complaints),
    activity.lastMs - activity.firstMs,
    complaints,
  );
  const wasAway = (cluster: readonly Observation[]): boolean =>
    isAfterLoss(input, node, activity, cluster) || isAfterGoodbye(own, activity, cluster);
  const worded = startsOf(own, activity.firstMs, complaints, wasAway, beginsLikeFellows(input, node));
  const hinted = withHintedStarts(input, node, withNewPods(node, own, worded));
  const starts = withUnitStarts(own, activity.firstMs, sinceUnitStarts(own, hinted));
  const [first] = starts;
  const lostMs = first && lostBeforeStart(input, node, first.timeMs);
  const wasSeen =
    (lostMs !== undefined && lostMs > activity.firstMs) ||
    (first !== undefined && wasResetBefore(input, activity, first));
  const ended = lifeEndedBefore(input, own, activity.firstMs);
  const begins =
    first !== undefined &&
    (ended !== undefined || (!wasSeen && isPreamble(observationsBy(input, node), activity, first)));
  const known = withoutSettingUp(own, activity, starts, begins);
  const bounds = begins ? known : [undefined, ...known];
  const quietBy = (start: Observation): Span | undefined => {
    const quiet = isRefusedBefore(start, complaints) ? undefined : quietBefore(activity, start);
    if (quiet === undefined) return undefined;
    // What cries or says goodbye after a silence was still running.
    const since = { fromMs: quiet.toMs, toMs: start.timeMs };
    const ends = observationsOf(
      { observations: own },
      ['panic', 'process-killed', 'process-stopping'],
      since,
    );
    return ends.length > 0 || windsDownIn(input, node, since) ? undefined : quiet;
  };
  const seen = bounds.map((start, i): Life => {
    const next = bounds[i + 1];
    const startMs = (start && (quietBy(start)?.toMs ?? start.timeMs)) ?? activity.firstMs;
    const opening = start
      ? undefined
      : (readyAtOnce(own, startMs, opensLate(input, node), next) ?? openingStart(input, node, starts));
    const quiet = next && quietBy(next);
    const lastMs = next ? (quiet?.fromMs ?? lastRecordBefore(activity, next, startMs)) : activity.lastMs;
    const endMs = endToldAfter(own, lastMs, next);
    const ready = observationsOf({ observations: own }, ['process-ready'], {
      fromMs: startMs,
      toMs: Math.min(endMs, startMs + LONGEST_START_MS),
    })[0];
    // The next start is of a process that had ended before this one began: nothing died between, its node is not whole yet.
    const isPart =
      next !== undefined &&
      (next.file !== start?.file || next.timeMs - startMs < OVERTAKEN_MS) &&
      endMs < startMs;
    const goodbye = next && goodbyeBeforeSilence(own, activity, startMs, next);
    const told =
      isPart || isOfGoodbye(own, start, endMs)
        ? ({ ending: 'orderly', endBy: undefined } as const)
        : endingOf(own, startMs, next ? endMs : Math.max(endMs, activity.lastMs), next, complaints);
    const isUntold = told.endBy === undefined && goodbye !== undefined;
    const end = isUntold ? ({ ending: 'orderly', endBy: goodbye } as const) : told;
    // Between a death cry and the word that it is ready again, a log tells of the recovery.
    const isRecovery = end.ending === 'panic' && next?.signal === 'process-ready';
    const isLast = !quiet && !isRecovery && endMs <= (next?.previous?.timeMs ?? endMs) + OVERTAKEN_MS;
    return {
      node,
      startMs,
      startBy: start ?? opening,
      readyMs: ready?.timeMs,
      endMs: isPart ? startMs : endMs,
      ...end,
      lastLine: isLast ? next?.previous : undefined,
    };
  });
  const all = withFailedStarts(own, activity, seen)
    .flatMap((life, i, lives) => withStartAfterGoodbye(input, life, lives.slice(i + 1)))
    .map((life, i, lives) => withHintedGoodbye(input, withRemoval(input, life), lives[i + 1]))
    .map((life, i, lives) => outlivedByOthers(input, life, lives[i + 1]));
  if (ended !== undefined) return [ended, ...all];
  const [oldest] = all;
  const opensWithStart = begins || (oldest?.startBy !== undefined && !wasSeen);
  const goneMs =
    (oldest && missedByRunning(input, oldest, activity.firstMs)) ??
    (opensWithStart ? lostBeforeStart(input, node, oldest?.startMs ?? 0) : undefined) ??
    (oldest && begins ? goneBeforeItsLog(input, oldest, activity.firstMs) : undefined);
  return goneMs === undefined ? all : [unseenLife(input, node, goneMs), ...all];
}

/**
 * Whether a banner follows a goodbye, and a silence comes before it or the word that it is ready after it. Else the two are of
 * parts of one process.
 */
function isAfterGoodbye(
  own: readonly Observation[],
  activity: NodeActivity,
  cluster: readonly Observation[],
): boolean {
  const banner = cluster.find(({ signal }) => signal === 'process-started');
  if (banner === undefined) return false;
  const quiet = quietBefore(activity, banner);
  const isReady = cluster.some((seen) => seen.signal === 'process-ready' && isAfter(seen, banner));
  if (quiet === undefined && !isReady) return false;
  const last = { fromMs: (quiet?.fromMs ?? banner.timeMs) - STOP_BEFORE_END_MS, toMs: banner.timeMs };
  return observationsOf({ observations: own }, ['process-stopping', 'panic'], last).some(
    ({ file }) => file === banner.file,
  );
}

/** Whether another process wrote only in the moment of a goodbye: it is a child of the one that stops, and stops with it. */
function isOfGoodbye(own: readonly Observation[], start: Observation | undefined, endMs: number): boolean {
  if (start?.signal !== NEW_PROCESS) return false;
  const moment = { fromMs: endMs - OVERTAKEN_MS, toMs: start.timeMs };
  return observationsOf({ observations: own }, ['process-stopping'], moment).some(
    (goodbye) => !isAfter(goodbye, start),
  );
}

/** Whether others were refused between a start and the record before it: then nobody served, and there the new life begins. */
function isRefusedBefore({ timeMs, previous }: Observation, complaints: readonly Observation[]): boolean {
  const fromMs = previous?.timeMs ?? timeMs;
  return complaints.some(
    (seen) => seen.signal === 'connection-refused' && seen.timeMs >= fromMs && seen.timeMs <= timeMs,
  );
}

const READY_SOON_MS = 30_000;
/** A quiet member of a running system also says so when it has caught up with the others. */
const READY_AT_ONCE_MS = 3_000;

/** A log that says early on that its process is ready begins with a start, whatever words it has for it. */
function readyAtOnce(
  own: readonly Observation[],
  firstMs: number,
  isLate: boolean,
  next: Observation | undefined,
): Observation | undefined {
  const [ready] = observationsOf({ observations: own }, ['process-ready'], {
    fromMs: firstMs,
    toMs: firstMs + (isLate ? READY_AT_ONCE_MS : READY_SOON_MS),
  });
  const isOfNext = ready && next && ready.timeMs >= next.timeMs;
  return ready && !isOfNext && !ranBefore(own, ready) ? ready : undefined;
}
