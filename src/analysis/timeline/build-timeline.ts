import { contains, type Interval } from '../../evidence/time.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import type { Finding, TimelineEntry } from '../finding.ts';
import { iso } from '../iso.ts';
import { foldTurns } from './fold-turns.ts';
import { turnsOf } from './turns-of.ts';

/** The whole story across nodes, in order of time: beginnings and ends of findings and the turns between them. */
export function listEvents(
  timelines: readonly ClusterTimeline[],
  requested: Interval,
  findings: readonly Finding[],
): TimelineEntry[] {
  const turns = timelines.flatMap(turnsOf).filter(({ timeMs }) => contains(requested, timeMs));
  return [
    ...findings.flatMap((finding) => marksOf(finding, findings)),
    ...foldTurns(turns).map(({ timeMs, ...turn }) => ({ time: iso(timeMs), ...turn })),
  ].sort((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0));
}

function marksOf(finding: Finding, all: readonly Finding[]): TimelineEntry[] {
  const { id, role, start, end, title } = finding;
  if (role === 'background' || !start) return [];
  // A wait begins before the timeout that tells of its cause; in the story it would pass for what broke first.
  const isMinor = role === 'consequence' && finding.severity === 'low';
  const cause = all.find((other) => finding.caused_by?.includes(other.id));
  if (isMinor && start < (cause?.start ?? '')) return [];
  const node = finding.culprits[0] ?? finding.nodes[0] ?? '';
  const begun = { time: start, node, event: title, finding: id };
  if (isMinor || !end || end === start || finding.end_unconfirmed) return [begun];
  return [begun, { ...begun, time: end, event: `ended: ${title}` }];
}
