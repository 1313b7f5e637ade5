import type { ClusterEvidence, NodeActivity } from '../evidence/evidence.ts';
import { byTime, type Observation } from '../evidence/observation.ts';
import { SAME_MOMENT_MS } from '../evidence/time.ts';
import { FIRST_LINES_AGAIN } from '../scan/excerpts.ts';
import { groupBy } from '../statistics/collections.ts';

const START_SIGNALS = ['process-started', 'process-ready', FIRST_LINES_AGAIN];
/** A banner belongs to a timestamped start line at most this many lines further down. */
const MAX_LINES_APART = 3;

/**
 * Moves start banners without a timestamp to the start that follows them. Such a line inherits the time of the record
 * before it, which after a crash is the last record of the previous process.
 */
export function placeBanners({ observations, activity }: ClusterEvidence): Observation[] {
  const startLines = observations.filter(
    ({ signal, match }) => match === 'phrase' && START_SIGNALS.includes(signal),
  );
  const moved = new Map<Observation, Observation>();
  for (const lines of groupBy(startLines, ({ file }) => file).values()) {
    let next: Observation | undefined;
    for (const line of lines.toSorted((a, b) => b.position - a.position)) {
      if (hasOwnTimestamp(line)) next = line;
      if (next === undefined || next.timeMs <= line.timeMs) continue;
      if (isAdjacent(line, next)) moved.set(line, { ...line, timeMs: next.timeMs, previous: next.previous });
      else if (isSilentBetween(activity.get(line.observer), line.timeMs, next.timeMs))
        moved.set(line, { ...line, timeMs: next.timeMs });
    }
  }
  return observations.map((observation) => moved.get(observation) ?? observation).sort(byTime);
}

/** A line without a timestamp may have been read as a continuation of the record before it. */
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

/** Whether a log that had begun has a gap up to the first moments of a start. */
function isSilentBetween(activity: NodeActivity | undefined, bannerMs: number, startMs: number): boolean {
  const [fromMs, toMs] = [bannerMs + SAME_MOMENT_MS, startMs - 2 * SAME_MOMENT_MS];
  return (
    activity !== undefined &&
    bannerMs > activity.firstMs &&
    fromMs < toMs &&
    activity.count(fromMs, toMs) === 0
  );
}
