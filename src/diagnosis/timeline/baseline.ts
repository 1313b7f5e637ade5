import type { Signal } from '../../catalog/patterns/names.ts';
import { distinct, groupBy } from '../../common/collections.ts';
import { placeOf, placesOf } from '../evidence/evidence.ts';
import { byTime, type Observation } from '../evidence/observation.ts';
import { GENERIC_FAILURE, UNREACHABLE } from '../evidence/signal-groups.ts';
import { MIN_OUTAGE_MS, QUIET_GAP_MS, SAME_MOMENT_MS, STARTUP_MS } from '../evidence/time.ts';
import { addressesIn } from '../topology/address.ts';
import type { Node } from '../topology/node.ts';
import { lineCount } from './episodes.ts';
import type { Incarnations } from './incarnations.ts';
import type { Observed } from './observed.ts';

const REJECTED: readonly Signal[] = [
  'auth-failure',
  'certificate-rejected',
  'tls-failure',
  'permission-denied',
];
/** Errors that a healthy system logs all day about scanners, probes, forgotten jobs and optional services. */
const ROUTINE_ERRORS: readonly Signal[] = [
  ...UNREACHABLE,
  ...GENERIC_FAILURE,
  ...REJECTED,
  'dns-failure',
  'connect-unanswered',
  'upstream-failed',
  'unreadable-data',
];
/** A node that these name is a member of the cluster, even if its log is missing. */
const MEMBERSHIP: readonly Signal[] = [
  'members-listed',
  'member-suspected',
  'member-removed',
  'leader-elected',
  'leader-seen',
  'leader-lost',
  'follower-seen',
  'vote-granted',
  'replication-broken',
];

/** The observations, with `isBaseline` set on the errors that are part of the system's normal. */
export function markBaseline(observed: Observed, incarnations: Incarnations): Observation[] {
  const noise = new Set([
    ...chronicErrors(observed),
    ...probeDisconnects(observed),
    ...startupNotices(observed, incarnations),
  ]);
  return observed.observations.all.map((one) => (noise.has(one) ? { ...one, isBaseline: true } : one));
}

/** Errors about outsiders or about no node that continue at an even rate from the start of the logs to their end. */
function chronicErrors(observed: Observed): Observation[] {
  const { observations, nodes, activity, endMs } = observed;
  const membership = observations.find(MEMBERSHIP);
  const members = new Set(membership.flatMap(({ subjects }) => subjects));
  const aboutMembers = placesOf(membership);
  const clusters = new Set(nodes.map(({ cluster }) => cluster));
  const isOutsider = (node: Node): boolean =>
    node.kind === 'nameserver' || (!members.has(node) && !clusters.has(node.cluster));
  const errors = observations
    .find(ROUTINE_ERRORS, { keywords: true })
    .filter(
      (error) => !error.untimed && error.subjects.every(isOutsider) && !aboutMembers.has(placeOf(error)),
    );
  const inUseMs = inUseFrom(observed);
  const isSteady = (own: readonly Observation[]): boolean => {
    if (own.length < MIN_OCCURRENCES) return false;
    const keptFromMs = own.reduce(
      (first, { observer }) => Math.min(first, activity.get(observer)?.keptFromMs ?? inUseMs),
      Infinity,
    );
    return hasSteadyRate(own, Math.max(inUseMs, keptFromMs), endMs);
  };
  const byTemplate = ({ signal, templateId, observer }: Observation): string =>
    `${signal} ${templateId} ${observer.cluster}`;
  const series = [
    ...groupBy(errors, (error) =>
      error.subjects[0] ? `${error.signal} ${error.subjects[0].name}` : byTemplate(error),
    ).values(),
  ];
  // Scanners come and go, so each is rejected too rarely to have a rate of its own.
  const aboutPassersBy = series
    .filter(
      (own) =>
        own.length < MIN_OCCURRENCES &&
        own.some(({ subjects, signal }) => subjects.length > 0 && REJECTED.includes(signal)),
    )
    .flat()
    .sort(byTime);
  return [...series, ...groupBy(aboutPassersBy, byTemplate).values()].filter(isSteady).flat();
}

/** When the system is in use: at the start of the logs, or shortly after the process starts that they begin with. */
function inUseFrom({ observations, startMs }: Observed): number {
  const starts = observations.find(['process-started', 'process-ready'], { toMs: startMs + STARTUP_MS });
  const firsts = groupBy(starts, ({ observer, signal }) => `${signal} ${observer.name}`).values();
  return Math.max(startMs, ...[...firsts].map(([first]) => (first?.timeMs ?? 0) + MIN_OUTAGE_MS));
}

/** This many distinct seconds with an error show a rate. */
const MIN_OCCURRENCES = 6;
/** The wait before the first and after the last error is at most this many usual gaps, and this share of the period. */
const MAX_EDGE = { gaps: 3, share: 0.25 };
/** If the period is split into this many equal parts, none has more than this share of the errors. */
const SURGE = { parts: 6, share: 0.45 };

function hasSteadyRate(errors: readonly Observation[], fromMs: number, toMs: number): boolean {
  const occurrences = new Set(errors.map(({ timeMs }) => Math.round(timeMs / SAME_MOMENT_MS))).size;
  const periodMs = toMs - fromMs;
  if (occurrences < MIN_OCCURRENCES || periodMs < QUIET_GAP_MS) return false;
  const edgeMs = periodMs * Math.min(MAX_EDGE.gaps / occurrences, MAX_EDGE.share);
  const [firstMs = toMs, lastMs = fromMs] = [errors[0]?.timeMs, errors.at(-1)?.timeMs];
  if (firstMs > fromMs + edgeMs || lastMs < toMs - edgeMs) return false;
  const inPeriod = errors.filter(({ timeMs }) => timeMs >= fromMs);
  const parts = groupBy(inPeriod, ({ timeMs }) =>
    Math.floor((SURGE.parts * (timeMs - fromMs)) / (periodMs + 1)),
  );
  const limit = lineCount(inPeriod) * SURGE.share;
  return [...parts.values()].every((part) => lineCount(part) <= limit);
}

const DISCONNECTED: readonly Signal[] = [
  'peer-unreachable',
  'connection-reset',
  'connection-timeout',
  'unreadable-data',
];
/** These show that the observer opened the connection. */
const OUTBOUND: readonly Signal[] = ['connect-unanswered', 'connection-refused', 'upstream-failed'];
const MIN_CONNECTIONS = 3;
/** The share of a client's ports that may be reused by chance. */
const REUSED_PORT_SHARE = 0.1;

/** The broken connections of health checks and scanners: addresses without a log that connect from a new port each time. */
function probeDisconnects({ observations }: Observed): Observation[] {
  const aboutAddresses = observations
    .find('any', { keywords: true })
    .filter(({ subjects }) => subjects.length === 1 && subjects[0]?.streams.length === 0);
  return [...groupBy(aboutAddresses, ({ subjects }) => subjects[0]).values()]
    .filter(areShortInboundConnections)
    .flatMap((lines) => lines.filter(({ signal }) => DISCONNECTED.includes(signal)));
}

function areShortInboundConnections(lines: readonly Observation[]): boolean {
  if (lines.length < MIN_CONNECTIONS || lines.some(({ signal }) => OUTBOUND.includes(signal))) return false;
  const byPort = groupBy(lines, portOfSubject);
  byPort.delete(undefined);
  const lasting = [...byPort.values()].filter(
    (own) => (own.at(-1)?.timeMs ?? 0) - (own[0]?.timeMs ?? 0) > MIN_OUTAGE_MS,
  );
  return byPort.size >= MIN_CONNECTIONS && lasting.length <= byPort.size * REUSED_PORT_SHARE;
}

function portOfSubject({ text, head = '', subjects }: Observation): number | undefined {
  return addressesIn(`${head} ${text}`).find(({ host }) => host === subjects[0]?.name)?.port;
}

/** Settings and tuning advice that a process prints at its start contain the keywords of these. */
const SHORTAGES: readonly Signal[] = [
  'out-of-memory',
  'oom-killed',
  'memory-pressure',
  'connections-exhausted',
  'pool-exhausted',
  'limit-reached',
  'deadlock',
];

/**
 * Lines that belong to a normal start: limits and tuning advice that read like a shortage, and one failed attempt to reach
 * an optional service. Their template appears once in a start and at no other time, and the process keeps running.
 */
function startupNotices({ observations }: Observed, incarnations: Incarnations): Observation[] {
  const aboutOutsiders = observations
    .find([...UNREACHABLE, 'dns-failure'], { keywords: true })
    .filter(
      ({ subjects, signal }) =>
        (subjects.length > 0 || signal === 'dns-failure') &&
        subjects.every(({ streams }) => streams.length === 0),
    );
  const lines = [...observations.find(SHORTAGES, { keywords: true }), ...aboutOutsiders];
  const templates = groupBy(lines, ({ signal, templateId }) => `${signal} ${templateId}`);
  return [...templates.values()].filter((own) => isStartupNotice(own, incarnations)).flat();
}

function isStartupNotice(lines: readonly Observation[], incarnations: Incarnations): boolean {
  const starts = distinct(
    lines.flatMap(({ observer, timeMs }) => {
      const run = incarnations.get(observer)?.findLast(({ startMs }) => startMs <= timeMs);
      return run?.startLine && timeMs <= Math.max(run.readyMs ?? 0, run.startMs + STARTUP_MS) ? run : [];
    }),
  );
  if (starts.length < lines.length) return false;
  const survived = starts.filter(({ ending }) => ending !== 'fatal' && ending !== 'failed-start');
  if (lines.every(({ level }) => level === 'info' || level === 'debug')) return survived.length > 0;
  // An error that appears only after a restart may be why the node restarted.
  return survived.length > 1 && survived.some((run) => run === incarnations.get(run.node)?.[0]);
}
