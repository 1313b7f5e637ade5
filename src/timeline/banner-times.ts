import { byTime, type Observation } from '../evidence/observation.ts';
import { SAME_MOMENT_MS } from '../evidence/time.ts';
import { groupBy } from '../statistics/collections.ts';
import { START_SIGNALS } from './log-gaps.ts';
import type { Observed } from './observed.ts';

const BANNERS = [...START_SIGNALS, 'process-ready'];
/** A banner belongs to a timestamped start line at most this many lines further down. */
const MAX_LINES_APART = 3;

/**
 * Moves start banners without a timestamp to the start that follows them. Such a line inherits the time of the record
 * before it, which after a crash is the last record of the previous process.
 */
export function placeBanners({ observations, activity }: Observed): Observation[] {
  const moved = new Map<Observation, Observation>();
  for (const lines of groupBy(observations.find(BANNERS), ({ file }) => file).values()) {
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
  return observations.all.map((observation) => moved.get(observation) ?? observation).sort(byTime);
}

/** Whether no record with a timestamp stands between a banner and a start line. */
function isAdjacent(banner: Observation, { position, line, previous }: Observation): boolean {
  const linesApart = position - banner.position;
  return (
    linesApart <= MAX_LINES_APART || (previous !== undefined && Math.abs(line - previous.line) >= linesApart)
  );
}
