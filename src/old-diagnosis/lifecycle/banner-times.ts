import type { Signal } from '../../catalog/patterns/names.ts';
import { groupBy } from '../../common/collections.ts';
import { MIN_OUTAGE_MS, SAME_MOMENT_MS } from '../read/time-scales.ts';
import type { ClusterEvidence, NodeActivity } from '../records/nodes/evidence.ts';
import { byTime, type Observation } from '../records/observations/observation.ts';
import { SAME_PROCESS_MS } from './node-log.ts';

const START_SIGNALS: readonly Signal[] = ['process-started', 'process-ready', 'first-lines-again'];
/** A banner belongs to a timestamped start line at most this many lines further down. */
const MAX_LINES_APART = 3;

/**
 * Moves start and shutdown banners without a timestamp to the records that follow them. Such a line inherits the time
 * of the record before it, which can be long ago: after a crash it is the last record of the previous process.
 */
export function placeBanners({ observations, activity }: ClusterEvidence): Observation[] {
  const lifecycle = observations.filter(
    ({ signal }) => signal === 'process-stopping' || START_SIGNALS.includes(signal),
  );
  const moved = new Map<Observation, Observation | undefined>();
  for (const lines of groupBy(lifecycle, ({ file }) => file).values()) {
    let nextStart: Observation | undefined;
    for (const line of lines.toSorted((a, b) => b.position - a.position)) {
      const isStop = line.signal === 'process-stopping';
      if (hasOwnTimestamp(line)) nextStart = isStop ? nextStart : line;
      else if (nextStart && nextStart.timeMs > line.timeMs)
        moved.set(line, (isStop ? atShutdown : atStart)(line, nextStart, activity.get(line.observer)));
    }
  }
  return observations.map((observation) => moved.get(observation) ?? observation).sort(byTime);
}

function atStart(
  banner: Observation,
  start: Observation,
  activity: NodeActivity | undefined,
): Observation | undefined {
  const { timeMs, previous } = start;
  if (isAdjacent(banner, start)) return { ...banner, timeMs, previous };
  return isSilentBetween(activity, banner.timeMs, timeMs) ? { ...banner, timeMs } : undefined;
}

/** Moves a shutdown banner to the end of the long gap after it. Undefined without one, or if the next start ends it. */
function atShutdown(
  banner: Observation,
  start: Observation,
  activity: NodeActivity | undefined,
): Observation | undefined {
  const timeMs = activity?.firstAfter(banner.timeMs + SAME_MOMENT_MS) ?? banner.timeMs;
  const isTeardown = timeMs - banner.timeMs >= MIN_OUTAGE_MS && start.timeMs - timeMs >= SAME_PROCESS_MS;
  return isTeardown ? { ...banner, timeMs } : undefined;
}

/** Whether a line has a timestamp of its own, and is not a continuation of the record before it. */
function hasOwnTimestamp({ untimed, head }: Observation): boolean {
  return !untimed && head === undefined;
}

/** Whether no record with a timestamp stands between a banner and a start line. */
function isAdjacent(banner: Observation, { position, line, previous }: Observation): boolean {
  const linesApart = position - banner.position;
  return (
    linesApart <= MAX_LINES_APART || (previous !== undefined && Math.abs(line - previous.line) >= linesApart)
  );
}

/** Whether a log has records before a banner, but none from then until shortly before a start. */
function isSilentBetween(activity: NodeActivity | undefined, bannerMs: number, startMs: number): boolean {
  const [fromMs, toMs] = [bannerMs + SAME_MOMENT_MS, startMs - 2 * SAME_MOMENT_MS];
  return (
    activity !== undefined &&
    bannerMs > activity.firstMs &&
    fromMs < toMs &&
    activity.count(fromMs, toMs) === 0
  );
}
