import type { Signal } from '../../catalog/patterns/names.ts';
import { distinct, groupBy } from '../../common/collections.ts';
import { surgesOfNoise } from '../evidence/baseline-noise.ts';
import { placeOf, placesOf } from '../evidence/evidence.ts';
import { watchedFromMs } from '../evidence/log-coverage.ts';
import { byTime, type Observation } from '../evidence/observation.ts';
import { GENERIC_FAILURE, UNREACHABLE } from '../evidence/signal-groups.ts';
import { MIN_OUTAGE_MS, QUIET_GAP_MS } from '../evidence/time.ts';
import { addressesIn } from '../topology/address.ts';
import type { Node } from '../topology/node.ts';
import type { Incarnations } from './incarnations.ts';
import { settledMs } from './maintenance.ts';
import type { Observed } from './observed.ts';
import { lineCount } from './spells.ts';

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
  const isSteady = (own: readonly Observation[]): boolean => {
    if (own.length < MIN_OCCURRENCES) return false;
    const logs = distinct(own.flatMap(({ observer }) => activity.get(observer) ?? []));
    const startMs = Math.min(...logs.map(watchedFromMs));
    const buckets = own.map((error) => ({
      startMs: error.timeMs,
      endMs: error.timeMs,
      count: lineCount([error]),
    }));
    return (
      endMs - startMs >= QUIET_GAP_MS &&
      surgesOfNoise(buckets, { startMs, endMs }, MIN_OCCURRENCES)?.length === 0
    );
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

/** This many errors show a rate. */
const MIN_OCCURRENCES = 6;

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
function startupNotices(observed: Observed, incarnations: Incarnations): Observation[] {
  const { observations } = observed;
  const aboutOutsiders = observations
    .find([...UNREACHABLE, 'dns-failure'], { keywords: true })
    .filter(
      ({ subjects, signal }) =>
        (subjects.length > 0 || signal === 'dns-failure') &&
        subjects.every(({ streams }) => streams.length === 0),
    );
  const lines = [...observations.find(SHORTAGES, { keywords: true }), ...aboutOutsiders];
  const templates = groupBy(lines, ({ signal, templateId }) => `${signal} ${templateId}`);
  return [...templates.values()].filter((own) => isStartupNotice(observed, own, incarnations)).flat();
}

function isStartupNotice(
  observed: Observed,
  lines: readonly Observation[],
  incarnations: Incarnations,
): boolean {
  const starts = distinct(
    lines.flatMap(({ observer, timeMs }) => {
      const run = incarnations.get(observer)?.findLast(({ startMs }) => startMs <= timeMs);
      return run?.startLine && timeMs <= settledMs(observed, run) ? run : [];
    }),
  );
  if (starts.length < lines.length) return false;
  const survived = starts.filter(({ ending }) => ending !== 'fatal' && ending !== 'failed-start');
  if (lines.every(({ level }) => level === 'info' || level === 'debug')) return survived.length > 0;
  // An error that appears only after a restart may be why the node restarted.
  return survived.length > 1 && survived.some((run) => run === incarnations.get(run.node)?.[0]);
}
