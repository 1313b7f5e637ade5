import type { Observation } from '../evidence/observation.ts';
import { contains, type Interval } from '../evidence/time.ts';
import { groupBy } from '../statistics/collections.ts';
import type { Incarnation } from '../timeline/incarnations.ts';
import { isInMaintenance } from '../timeline/maintenance.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { Node } from '../topology/node.ts';
import { iso } from './iso.ts';
import type { Finding, TimelineEntry } from './types.ts';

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

/** A change in what a node is or does, with the line that tells of it. */
export interface Turn {
  timeMs: number;
  node: string;
  event: string;
  file: string;
  line: number;
}

/** The event of a stop that was asked for. */
export const ORDERLY_STOP = 'shuts down gracefully';
/** How the event of a new leader begins. */
export const TAKES_LEAD = 'becomes leader';

/** What signals mean. Source and replica tell of replication in like words: those that both say leave open which it is. */
const EVENTS: Readonly<Record<string, string>> = {
  'leader-stepped-down': 'steps down',
  'leadership-transferred': 'reports a leadership transfer',
  'quorum-lost': 'has no quorum',
  'quorum-regained': 'regains quorum',
  'partition-detected': 'reports a network partition',
  'failover-started': 'starts a failover',
  'read-only-rejected': 'write rejected as read-only',
  'copy-begun': 'full resync starts',
  'replication-broken': 'replication stops',
  'replication-resumed': 'replication resumes',
};

/** What a cluster that forms goes through by itself. */
const OF_FORMING = new Set([
  'partition-detected',
  'quorum-lost',
  'quorum-regained',
  'copy-begun',
  'replication-broken',
  'replication-resumed',
]);
/** Good news is a turn after trouble only: much software repeats it all day. */
const RETURNS = new Set(['quorum-regained', 'replication-resumed']);
const TROUBLES = ['quorum-lost', 'leader-lost', 'replication-broken', 'replication-lag'];

/** Starts, ends, leaders, and losses and returns of quorum and replication; in no order. */
export function turnsOf(timeline: ClusterTimeline): Turn[] {
  const lives = [...timeline.incarnations.values()].flatMap((own) =>
    own.flatMap((life, i) => [
      ...turnAt(
        life.startLine,
        life.node,
        `${i === 0 ? 'starts' : 'restarts'}${life.newVersion ? ` with version ${life.newVersion.to} (was ${life.newVersion.from})` : ''}`,
        life.startMs,
      ),
      ...endOf(timeline, life),
    ]),
  );
  const leaders = timeline.leadership.terms
    .filter(({ isIncumbent }) => !isIncumbent)
    .flatMap(({ leader, term, lines }) =>
      turnAt(lines[0], leader, term === undefined ? TAKES_LEAD : `${TAKES_LEAD}, term ${term}`),
    );
  return [...leaders, ...lives, ...timeline.nodes.flatMap((node) => statedBy(timeline, node))];
}

function turnAt(seen: Observation | undefined, { name }: Node, event: string, timeMs?: number): Turn[] {
  if (seen === undefined || seen.untimed) return [];
  const { file } = seen;
  const { line } = seen.quoted ?? seen;
  return [{ timeMs: timeMs ?? seen.timeMs, node: name, event, file, line }];
}

function endOf({ activity }: ClusterTimeline, life: Incarnation): Turn[] {
  const { node, ending, endLine, endMs, lastLine } = life;
  if (ending === 'running' || endMs < (activity.get(node)?.firstMs ?? 0)) return [];
  if (ending !== 'abrupt' && endLine)
    return turnAt(endLine, node, ending === 'graceful' ? ORDERLY_STOP : 'crashes');
  if (lastLine === undefined) return [];
  const next = life.next && life.next.node !== node ? 'it is replaced' : 'it restarts';
  const event =
    ending === 'graceful' ? `${ORDERLY_STOP} (inferred; its last record)` : `last record before ${next}`;
  return [{ timeMs: endMs, node: node.name, event, file: lastLine.file, line: lastLine.line }];
}

function statedBy({ observations, incarnations, maintenance }: ClusterTimeline, observer: Node): Turn[] {
  const isForming = (timeMs: number): boolean => isInMaintenance(maintenance, observer, timeMs, ['startup']);
  const troubleTimes = [
    ...observations.find(TROUBLES, { observer }).map(({ timeMs }) => timeMs),
    ...(incarnations.get(observer) ?? []).slice(1).map(({ startMs }) => startMs),
  ];
  const returnedMs = new Map<string, number>();
  return observations.find(Object.keys(EVENTS), { observer }).flatMap((seen) => {
    const { signal, timeMs } = seen;
    if (RETURNS.has(signal)) {
      const sinceMs = returnedMs.get(signal) ?? Number.NEGATIVE_INFINITY;
      returnedMs.set(signal, timeMs);
      if (!troubleTimes.some((ms) => ms > sinceMs && ms <= timeMs && !isForming(ms))) return [];
    }
    if (OF_FORMING.has(signal) && isForming(timeMs)) return [];
    return turnAt(seen, observer, EVENTS[signal] ?? signal);
  });
}

const SAME_MS = 2_000;
/** What several nodes do within so long is told as one turn. */
const TOGETHER_MS = 5_000;
/** What one node does more often than this is told once, unless so long a calm parts the times: a back-off is shorter. */
const OFTEN = 3;
const CALM_MS = 360_000;
const MOST_NAMES = 4;

/** Tells once what a node says again and again, and what several go through together. Each new leader stays a turn. */
export function foldTurns(turns: readonly Turn[]): Turn[] {
  const single = runsOf(turns, ofNode, within(SAME_MS)).map(([first]) => first);
  const leads = ({ event }: Turn): boolean => event.startsWith(TAKES_LEAD);
  const others = single.filter((turn) => !leads(turn));
  const once = runsOf(others, ofNode, within(CALM_MS)).flatMap(withCount);
  return [...single.filter(leads), ...runsOf(once, ({ event }) => event, isBeside).map(withOthers)];
}

type Run = [Turn, ...Turn[]];
type GoesOn = (run: Run, turn: Turn) => boolean;

/** Turns of one key, in order of time, parted where one does not go on with those before. */
function runsOf(turns: readonly Turn[], keyOf: (turn: Turn) => string, goesOn: GoesOn): Run[] {
  const inOrder = turns.toSorted((a, b) => a.timeMs - b.timeMs);
  return [...groupBy(inOrder, keyOf).values()].flatMap((group) => {
    const runs: Run[] = [];
    for (const turn of group) {
      const run = runs.at(-1);
      if (run && goesOn(run, turn)) run.push(turn);
      else runs.push([turn]);
    }
    return runs;
  });
}

function ofNode({ node, event }: Turn): string {
  return `${node} ${event}`;
}

function within(gapMs: number): GoesOn {
  return (run, turn) => turn.timeMs - (run.at(-1) ?? turn).timeMs < gapMs;
}

function isBeside([first]: Run, turn: Turn): boolean {
  return turn.node !== first.node && turn.timeMs - first.timeMs <= TOGETHER_MS;
}

function withCount(run: Run): Turn[] {
  if (run.length <= OFTEN) return run;
  const [first] = run;
  const until = iso((run.at(-1) ?? first).timeMs);
  return [{ ...first, event: `${first.event} (${run.length} times until ${until})` }];
}

function withOthers([first, ...others]: Run): Turn {
  const names = [...new Set(others.map(({ node }) => node))];
  if (names.length === 0) return first;
  const more = names.length > MOST_NAMES ? ` and ${names.length - MOST_NAMES} more` : '';
  return { ...first, event: `${first.event}; also ${names.slice(0, MOST_NAMES).join(', ')}${more}` };
}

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
