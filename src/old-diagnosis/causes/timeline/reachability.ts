import type { Signal } from '../../../catalog/patterns/names.ts';
import { groupBy } from '../../../common/collections.ts';
import { contains, type Period } from '../../../common/interval.ts';
import type { Node } from '../../../system/node.ts';
import type { Downtime } from '../../lifecycle/downtime.ts';
import { isInMaintenance, type Maintenance } from '../../lifecycle/maintenance.ts';
import {
  AFTERMATH_MS,
  CLOCK_TOLERANCE_MS,
  MIN_OUTAGE_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  TIMEOUT_MS,
} from '../../read/time-scales.ts';
import { placeOf } from '../../records/nodes/evidence.ts';
import { byTime, firstFrom, type Observation, recordOf } from '../../records/observations/observation.ts';
import type { Observed } from '../../records/observations/observed.ts';
import { RECONNECTED } from '../../records/observations/signal-groups.ts';
import { spellsOf } from '../../records/observations/spells.ts';

/**
 * How contact failed. `read-timeout`: a request on an open connection got no answer. `timeout`: the record does not say
 * whether a connection was open. `suspected`: a failure detector gave up, or the record gives no reason.
 */
export type LossKind =
  | 'no-route'
  | 'refused'
  | 'connect-timeout'
  | 'read-timeout'
  | 'timeout'
  | 'closed'
  | 'suspected';

/** One record in which a node reports that it cannot reach another. */
export interface ContactLoss {
  readonly observer: Node;
  readonly subject: Node;
  readonly timeMs: number;
  readonly line: Observation;
  readonly kind: LossKind;
  /** The downtime of either node that coincides with it, if any. */
  readonly during: Downtime | undefined;
}

/** Contact losses that are close in time and that planned work does not explain. */
export interface Outage extends Period {
  /** In time order. */
  readonly losses: readonly ContactLoss[];
  /** Records in which its nodes report being connected again, from its start until shortly after its end. */
  readonly recoveries: readonly Observation[];
}

/** The signals of lost contact, most specific first. A record that matches several counts as the first of them. */
const LOSS_SIGNALS: readonly Signal[] = [
  'no-route',
  'connection-refused',
  'connection-timeout',
  'partition-detected',
  'member-removed',
  'member-suspected',
  'connection-reset',
  'peer-unreachable',
  'request-timeout',
  'connect-unanswered',
  'read-unanswered',
];
/** The kind of a record is that of the first of these signals that it matches. */
const KINDS: readonly (readonly [Signal, LossKind])[] = [
  ['no-route', 'no-route'],
  ['connection-refused', 'refused'],
  ['connect-unanswered', 'connect-timeout'],
  ['read-unanswered', 'read-timeout'],
  ['member-removed', 'suspected'],
  ['member-suspected', 'suspected'],
  ['request-timeout', 'read-timeout'],
  ['connection-timeout', 'timeout'],
  ['connection-reset', 'closed'],
];
/** The most subjects taken from one record, because a record that names more is a list of members. */
const MAX_SUBJECTS = 3;
/** What a node logs when a connection was closed on purpose. */
const CLOSED: readonly Signal[] = ['connection-reset', 'peer-unreachable'];
/**
 * The losses that are dropped if contact follows at once: a new leader needs a moment to listen, and a member refutes a
 * false report that it failed.
 */
const RETRACTABLE: readonly Signal[] = ['connection-refused', 'peer-unreachable', 'member-removed'];
/** An HTTP 5xx status, but not the digits of `10:00:05,503`, `sshd[503]`, `main.go:503` or `503 ms`. */
const SERVER_ERROR = /(?<![\w.*#]|\d,|\w[-[]|\.[a-z]{1,4}:)5\d\d(?![\w.#]| ms\b)/;

/** The outages in time order: spells of contact losses, without those that are planned or on a link that works. */
export function outagesOf(
  observed: Observed,
  maintenance: Maintenance,
  downtime: readonly Downtime[],
): Outage[] {
  const downtimeOfNode = groupBy(downtime, ({ node }) => node);
  const hasAnswered = answersIn(observed);
  const losses = reportedLosses(observed)
    .filter((loss) => !isPlanned(maintenance, loss) && !hasAnswered(loss))
    .map((loss) => ({ ...loss, during: coincidingDowntime(downtimeOfNode, loss) }));
  const lossesOfLine = groupBy(losses, ({ line }) => line);
  return spellsOf([...lossesOfLine.keys()]).map((spell) => {
    const own = spell.flatMap((line) => lossesOfLine.get(line) ?? []);
    const [startMs, endMs] = [spell[0].timeMs, own.at(-1)?.timeMs ?? 0];
    return { startMs, endMs, losses: own, recoveries: recoveriesOf(observed, own, startMs, endMs) };
  });
}

/** One loss for each record and each node that it is about, however many signals and stack trace lines repeat it. */
function reportedLosses({ observations, activity }: Observed): ContactLoss[] {
  const lines = observations
    .find(LOSS_SIGNALS)
    .filter(({ untimed, observer }) => !untimed || activity.size === 0 || activity.has(observer));
  const traces = new Set(lines.filter(({ head }) => head !== undefined).map(recordOf));
  const rankOf = ({ signal }: Observation): number => LOSS_SIGNALS.indexOf(signal);
  const records = groupBy(lines, (line) =>
    traces.size > 0 && traces.has(recordOf(line)) ? recordOf(line) : placeOf(line),
  );
  return [...records.values()]
    .flatMap((matches) => {
      const kind = KINDS.find(([id]) => matches.some(({ signal }) => signal === id))?.[1] ?? 'suspected';
      const losses = new Map<Node, ContactLoss>();
      for (const line of matches.sort((a, b) => rankOf(a) - rankOf(b))) {
        const { observer, timeMs } = line;
        for (const subject of line.subjects.slice(0, MAX_SUBJECTS))
          if (!losses.has(subject) && !subject.colocated?.servers.includes(observer))
            losses.set(subject, { observer, subject, timeMs, line, kind, during: undefined });
      }
      return [...losses.values()];
    })
    .sort((a, b) => byTime(a.line, b.line));
}

/** Whether either node was starting or stopped on purpose, or a leader handover closed their connection. */
function isPlanned(maintenance: Maintenance, { observer, subject, timeMs, line }: ContactLoss): boolean {
  return [observer, subject].some(
    (node) =>
      isInMaintenance(maintenance, node, timeMs) ||
      (CLOSED.includes(line.signal) && isInMaintenance(maintenance, node, timeMs, ['handover'])),
  );
}

/** Returns a test for whether a loss is no link failure: its nodes exchanged an answer, or one closed it on purpose. */
function answersIn({ observations }: Observed): (loss: ContactLoss) => boolean {
  const errors = observations
    .find(['upstream-failed', 'overload'])
    .filter(({ text }) => SERVER_ERROR.test(text));
  const rejections = pairIndex([...errors, ...observations.find(['tls-failure', 'auth-failure'])]);
  const reconnects = pairIndex(observations.find(['connection-established', 'member-joined']));
  // A peer that announces its shutdown, or drops a replica or a client that it cannot serve, closes the connection on purpose.
  const stops = pairIndex(observations.find(['process-stopping', 'member-left']));
  const drops = pairIndex(observations.find(['replication-lag', 'backlog-dropped', 'too-large']));
  const cuts = pairIndex(observations.find(['backlog-dropped']));
  return (loss) =>
    cuts(loss, 0, 0) ||
    rejections(loss, -TIMEOUT_MS, TIMEOUT_MS) ||
    stops(loss, -SAME_MOMENT_MS, SAME_MOMENT_MS) ||
    (CLOSED.includes(loss.line.signal) && drops(loss, -CLOCK_TOLERANCE_MS, CLOCK_TOLERANCE_MS)) ||
    (RETRACTABLE.includes(loss.line.signal) && reconnects(loss, 0, SAME_MOMENT_MS));
}

/** A key for two nodes that is the same in either order. */
export function linkOf(a: Node, b: Node): string {
  return a.name < b.name ? `${a.name}\0${b.name}` : `${b.name}\0${a.name}`;
}

/** Returns a test for whether one of some lines is between the two nodes of a loss, at a time relative to it. */
function pairIndex(
  lines: readonly Observation[],
): (loss: ContactLoss, fromMs: number, toMs: number) => boolean {
  const pairs = lines.flatMap(({ observer, subjects, timeMs }) =>
    subjects.slice(0, MAX_SUBJECTS).map((subject) => ({ link: linkOf(observer, subject), timeMs })),
  );
  const byLink = groupBy(
    pairs.sort((a, b) => a.timeMs - b.timeMs),
    ({ link }) => link,
  );
  return ({ observer, subject, timeMs }, fromMs, toMs) => {
    if (byLink.size === 0) return false;
    const list = byLink.get(linkOf(observer, subject)) ?? [];
    return (list[firstFrom(list, timeMs + fromMs)]?.timeMs ?? Infinity) <= timeMs + toMs;
  };
}

/** The downtime of the subject, or else the observer, at or just before a loss. Reports go on until they reconnect. */
function coincidingDowntime(
  downtime: ReadonlyMap<Node, readonly Downtime[]>,
  { observer, subject, timeMs }: ContactLoss,
): Downtime | undefined {
  const at = (node: Node, afterMs: number): Downtime | undefined =>
    downtime
      .get(node)
      ?.findLast(({ startMs, endMs }) =>
        contains({ startMs: startMs - CLOCK_TOLERANCE_MS, endMs: endMs && endMs + afterMs }, timeMs),
      );
  return at(subject, 0) ?? at(subject, SETTLE_MS) ?? at(observer, MIN_OUTAGE_MS);
}

function recoveriesOf(
  { observations }: Observed,
  losses: readonly ContactLoss[],
  startMs: number,
  endMs: number,
): Observation[] {
  const nodes = new Set(losses.flatMap(({ observer, subject }) => [observer, subject]));
  return observations
    .find(RECONNECTED, { fromMs: startMs, toMs: endMs + AFTERMATH_MS })
    .filter(({ observer, subjects, signal }) =>
      subjects.length === 0
        ? nodes.has(observer) && signal !== 'connection-established'
        : nodes.has(observer) && subjects.some((subject) => nodes.has(subject)),
    );
}
