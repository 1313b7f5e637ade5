import type { TimelineEntry } from '../finding.ts';

/**
 * At most so many entries, in the order given: the beginning of each finding, then their ends, then the turns that are
 * nearest to any of these. Without a finding, the first ones.
 */
export function keepTimeline(entries: readonly TimelineEntry[], most: number): TimelineEntry[] {
  if (entries.length <= most) return [...entries];
  const marks = entries.filter(({ finding }) => finding !== undefined);
  const beginnings = marks.filter((mark) => marks.find(({ finding }) => finding === mark.finding) === mark);
  const marksMs = marks.map(({ time }) => Date.parse(time));
  const nearest = entries
    .map((entry) => {
      const timeMs = Date.parse(entry.time);
      return { entry, awayMs: Math.min(Number.MAX_VALUE, ...marksMs.map((ms) => Math.abs(ms - timeMs))) };
    })
    .sort((a, b) => a.awayMs - b.awayMs)
    .map(({ entry }) => entry);
  const chosen = new Set([...new Set([...beginnings, ...marks, ...nearest])].slice(0, most));
  return entries.filter((entry) => chosen.has(entry));
}
