import type { ClusterEvidence } from '../evidence/evidence.ts';
import { byTime, type Observation } from '../evidence/observation.ts';
import { SAME_MOMENT_MS } from '../evidence/time.ts';
import { FIRST_LINES_AGAIN } from '../scan/unworded-excerpt.ts';
import { groupBy } from '../statistics/collections.ts';

const BANNERS = ['process-started', 'process-ready', FIRST_LINES_AGAIN];
/** A banner belongs to a timestamped start line at most this many lines further down. */
const MAX_LINES_APART = 3;

/**
 * Moves start banners without a timestamp to the start that follows them. Such a line inherits the time of the record
 * before it, which after a crash is the last record of the previous process.
 */
export function placeBanners({ observations, activity }: ClusterEvidence): Observation[] {
  const startLines = observations.filter(
    ({ signal, match }) => match === 'phrase' && BANNERS.includes(signal),
  );
  const moved = new Map<Observation, Observation>();
  for (const lines of groupBy(startLines, ({ file }) => file).values()) {
    let next: Observation | undefined;
    for (const line of lines.toSorted((a, b) => b.position - a.position)) {
      if (!line.untimed) next = line;
      else if (next && next.timeMs > line.timeMs) {
        const between = [line.timeMs + SAME_MOMENT_MS, next.timeMs - 2 * SAME_MOMENT_MS] as const;
        const own = activity.get(line.observer);
        const isSilent =
          own && line.timeMs > own.firstMs && between[0] < between[1] && own.count(...between) === 0;
        if (isAdjacent(line, next))
          moved.set(line, { ...line, timeMs: next.timeMs, previous: next.previous });
        else if (isSilent) moved.set(line, { ...line, timeMs: next.timeMs });
      }
    }
  }
  return observations.map((observation) => moved.get(observation) ?? observation).sort(byTime);
}

/** Whether no record with a timestamp stands between a banner and a start line. */
function isAdjacent(banner: Observation, { position, line, previous }: Observation): boolean {
  const linesApart = position - banner.position;
  return (
    linesApart <= MAX_LINES_APART || (previous !== undefined && Math.abs(line - previous.line) >= linesApart)
  );
}
