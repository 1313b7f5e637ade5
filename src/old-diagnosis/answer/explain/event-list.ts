import type { Signal } from '../../../catalog/patterns/names.ts';
import { groupBy } from '../../../common/collections.ts';
import { contains, type Interval } from '../../../common/interval.ts';
import { iso } from '../../../common/iso.ts';
import { listAndCount } from '../../../common/shorten.ts';
import type { Node } from '../../../system/node.ts';
import type { ClusterTimeline } from '../../causes/timeline/timeline.ts';
import type { Incarnation } from '../../lifecycle/incarnations.ts';
import { isInMaintenance } from '../../lifecycle/maintenance.ts';
import type { Observation } from '../../records/observations/observation.ts';
import type { TimelineEntry } from '../answer-schema.ts';
import type { Finding } from '../types.ts';

/** The answer's `timeline`: the starts and ends of findings and the state transitions of all nodes, in time order. */
export function listEvents(
  timelines: readonly ClusterTimeline[],
  requested: Interval,
  findings: readonly Finding[],
): TimelineEntry[] {
  const transitions = timelines.flatMap(listTransitions).filter(({ timeMs }) => contains(requested, timeMs));
  return [
    ...findings.flatMap((finding) => findingEvents(finding, findings)),
    ...foldTransitions(transitions).map(({ timeMs, ...transition }) => ({
      time: iso(timeMs),
      ...transition,
    })),
  ].sort((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0));
}

function findingEvents(finding: Finding, all: readonly Finding[]): TimelineEntry[] {
  const { id, role, start, end, title } = finding;
  if (role === 'background' || !start) return [];
  // Skip a minor consequence that starts before its cause, as a wait does before its timeout is logged.
  const isMinor = role === 'consequence' && finding.severity === 'low';
  const cause = all.find((other) => finding.caused_by?.includes(other.id));
  if (isMinor && start < (cause?.start ?? '')) return [];
  const node = finding.culprits[0] ?? finding.nodes[0] ?? '';
  const begun = { time: start, node, event: title, finding: id };
  if (isMinor || !end || end === start || finding.end_unconfirmed) return [begun];
  return [begun, { ...begun, time: end, event: `ended: ${title}` }];
}

/** A change in a node's state or role, with the line that reports it. */
interface Transition {
  timeMs: number;
  node: string;
  event: string;
  file: string;
  line: number;
}

/** The event text of a graceful shutdown. */
const GRACEFUL_SHUTDOWN = 'shuts down gracefully';
/** The start of the event text for a new leader. */
const BECOMES_LEADER = 'becomes leader';

/**
 * The event text for each signal. Primary and replica log replication in similar words, so those texts name no
 * role.
 */
const EVENTS: ReadonlyMap<Signal, string> = new Map([
  ['leader-stepped-down', 'steps down'],
  ['leadership-transferred', 'reports a leadership transfer'],
  ['quorum-lost', 'has no quorum'],
  ['quorum-regained', 'regains quorum'],
  ['partition-detected', 'reports a network partition'],
  ['failover-started', 'starts a failover'],
  ['read-only-rejected', 'write rejected as read-only'],
  ['copy-begun', 'full resync starts'],
  ['replication-broken', 'replication stops'],
  ['replication-resumed', 'replication resumes'],
]);

/** Signals that are expected while a cluster forms. */
const NORMAL_AT_STARTUP: ReadonlySet<Signal> = new Set([
  'partition-detected',
  'quorum-lost',
  'quorum-regained',
  'copy-begun',
  'replication-broken',
  'replication-resumed',
]);
/** Recovery signals. They are listed only after a failure, because much software logs them all the time. */
const RECOVERIES: ReadonlySet<Signal> = new Set(['quorum-regained', 'replication-resumed']);
const FAILURES: readonly Signal[] = ['quorum-lost', 'leader-lost', 'replication-broken', 'replication-lag'];

/** Process starts and exits, new leaders, and losses and recoveries of quorum and replication. Unordered. */
function listTransitions(timeline: ClusterTimeline): Transition[] {
  const lifecycle = [...timeline.incarnations.values()].flatMap((own) =>
    own.flatMap((incarnation, i) => [
      ...transitionAt(
        incarnation.startLine,
        incarnation.node,
        `${i === 0 ? 'starts' : 'restarts'}${incarnation.newVersion ? ` with version ${incarnation.newVersion.to} (was ${incarnation.newVersion.from})` : ''}`,
        incarnation.startMs,
      ),
      ...incarnation.reloads.flatMap((line) =>
        transitionAt(line, incarnation.node, 'reloads its configuration'),
      ),
      ...exitTransitions(timeline, incarnation),
    ]),
  );
  const leaders = timeline.leadership.terms
    .filter(({ isIncumbent }) => !isIncumbent)
    .flatMap(({ leader, term, lines }) =>
      transitionAt(lines[0], leader, term === undefined ? BECOMES_LEADER : `${BECOMES_LEADER}, term ${term}`),
    );
  return [...leaders, ...lifecycle, ...timeline.nodes.flatMap((node) => loggedTransitions(timeline, node))];
}

function transitionAt(
  observation: Observation | undefined,
  { name }: Node,
  event: string,
  timeMs?: number,
): Transition[] {
  if (observation === undefined || observation.untimed) return [];
  const { file } = observation;
  const { line } = observation.quoted ?? observation;
  return [{ timeMs: timeMs ?? observation.timeMs, node: name, event, file, line }];
}

function exitTransitions({ activity }: ClusterTimeline, incarnation: Incarnation): Transition[] {
  const { node, ending, endLine, endMs, lastLine } = incarnation;
  if (ending === 'running' || endMs < (activity.get(node)?.firstMs ?? 0)) return [];
  if (ending !== 'abrupt' && endLine)
    return transitionAt(endLine, node, ending === 'graceful' ? GRACEFUL_SHUTDOWN : 'crashes');
  if (lastLine === undefined) return [];
  const next = incarnation.next && incarnation.next.node !== node ? 'it is replaced' : 'it restarts';
  const event =
    ending === 'graceful' ? `${GRACEFUL_SHUTDOWN} (inferred; its last record)` : `last record before ${next}`;
  return [{ timeMs: endMs, node: node.name, event, file: lastLine.file, line: lastLine.line }];
}

function loggedTransitions(
  { observations, incarnations, maintenance }: ClusterTimeline,
  observer: Node,
): Transition[] {
  const isForming = (timeMs: number): boolean => isInMaintenance(maintenance, observer, timeMs, ['startup']);
  const failureTimes = [
    ...observations.find(FAILURES, { observer }).map(({ timeMs }) => timeMs),
    ...(incarnations.get(observer) ?? []).slice(1).map(({ startMs }) => startMs),
  ];
  const recoveredMs = new Map<Signal, number>();
  return observations.find([...EVENTS.keys()], { observer }).flatMap((observation) => {
    const { signal, timeMs } = observation;
    if (RECOVERIES.has(signal)) {
      const sinceMs = recoveredMs.get(signal) ?? Number.NEGATIVE_INFINITY;
      recoveredMs.set(signal, timeMs);
      if (!failureTimes.some((ms) => ms > sinceMs && ms <= timeMs && !isForming(ms))) return [];
    }
    if (NORMAL_AT_STARTUP.has(signal) && isForming(timeMs)) return [];
    return transitionAt(observation, observer, EVENTS.get(signal) ?? signal);
  });
}

const DUPLICATE_MS = 2_000;
/** The same transition on several nodes within this time is listed once. */
const CONCURRENT_MS = 5_000;
/** More repeats than this on one node are listed once, unless a gap longer than any backoff separates them. */
const MAX_REPEATS = 3;
const REPEAT_GAP_MS = 360_000;
const MAX_NAMES = 4;

/** Folds the repeats of a node, and the same transition on several nodes. Leader changes stay separate. */
function foldTransitions(transitions: readonly Transition[]): Transition[] {
  const single = splitRuns(transitions, nodeAndEvent, within(DUPLICATE_MS)).map(([first]) => first);
  const leads = ({ event }: Transition): boolean => event.startsWith(BECOMES_LEADER);
  const others = single.filter((transition) => !leads(transition));
  const once = splitRuns(others, nodeAndEvent, within(REPEAT_GAP_MS)).flatMap(foldRepeats);
  return [...single.filter(leads), ...splitRuns(once, ({ event }) => event, isConcurrent).map(foldNodes)];
}

type Run = [Transition, ...Transition[]];
type ContinuesRun = (run: Run, transition: Transition) => boolean;

/** Groups transitions by key and splits each group, in time order, where `continues` fails. */
function splitRuns(
  transitions: readonly Transition[],
  keyOf: (transition: Transition) => string,
  continues: ContinuesRun,
): Run[] {
  const inOrder = transitions.toSorted((a, b) => a.timeMs - b.timeMs);
  return [...groupBy(inOrder, keyOf).values()].flatMap((group) => {
    const runs: Run[] = [];
    for (const transition of group) {
      const run = runs.at(-1);
      if (run && continues(run, transition)) run.push(transition);
      else runs.push([transition]);
    }
    return runs;
  });
}

function nodeAndEvent({ node, event }: Transition): string {
  return `${node} ${event}`;
}

function within(gapMs: number): ContinuesRun {
  return (run, transition) => transition.timeMs - (run.at(-1) ?? transition).timeMs < gapMs;
}

function isConcurrent([first]: Run, transition: Transition): boolean {
  return transition.node !== first.node && transition.timeMs - first.timeMs <= CONCURRENT_MS;
}

function foldRepeats(run: Run): Transition[] {
  if (run.length <= MAX_REPEATS) return run;
  const [first] = run;
  const until = iso((run.at(-1) ?? first).timeMs);
  return [{ ...first, event: `${first.event} (${run.length} times until ${until})` }];
}

function foldNodes([first, ...others]: Run): Transition {
  const names = [...new Set(others.map(({ node }) => node))];
  if (names.length === 0) return first;
  return { ...first, event: `${first.event}; also ${listAndCount(names, MAX_NAMES)}` };
}

/**
 * Keeps at most `limit` entries in their order: starts of findings, then their ends, then the transitions nearest
 * to either. Without findings, keeps the first entries.
 */
export function limitEvents(entries: readonly TimelineEntry[], limit: number): TimelineEntry[] {
  if (entries.length <= limit) return [...entries];
  const ofFindings = entries.filter(({ finding }) => finding !== undefined);
  const beginnings = ofFindings.filter(
    (mark) => ofFindings.find(({ finding }) => finding === mark.finding) === mark,
  );
  const findingTimes = ofFindings.map(({ time }) => Date.parse(time));
  const nearest = entries
    .map((entry) => {
      const timeMs = Date.parse(entry.time);
      return {
        entry,
        distanceMs: Math.min(Number.MAX_VALUE, ...findingTimes.map((ms) => Math.abs(ms - timeMs))),
      };
    })
    .sort((a, b) => a.distanceMs - b.distanceMs)
    .map(({ entry }) => entry);

  const chosen = new Set([...new Set([...beginnings, ...ofFindings, ...nearest])].slice(0, limit));
  return entries.filter((entry) => chosen.has(entry));
}
