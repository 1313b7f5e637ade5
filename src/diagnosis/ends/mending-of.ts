import { isAfter, type Observation, observationsOf } from '../case.ts';
import type { ClusterModel, Hypothesis } from '../hypothesis.ts';
import { statedMeanwhile } from '../ranking/stated-meanwhile.ts';
import { BACK, WAITED } from '../signal-groups.ts';

/** What is said while a fault lasts, and what cannot be said until it is over. */
interface Cure {
  complaints: readonly string[];
  cures: readonly string[];
  /** It lies between two nodes: that one of them is well with a third says nothing. */
  isOfLink?: boolean;
}

/** Resets are left out: old connections break long after a link is whole again. */
const CUT: Cure = {
  complaints: [...WAITED, 'no-route', 'peer-unreachable', 'member-suspected', 'connection-refused'],
  cures: BACK,
  isOfLink: true,
};

const CURES: Readonly<Record<string, Cure>> = {
  'network-partition': CUT,
  'asymmetric-partition': CUT,
  'dns-failure': { complaints: ['dns-failure'], cures: BACK, isOfLink: true },
  // A socket opens before its login is refused.
  'tls-auth-failure': {
    complaints: ['auth-failure', 'tls-failure'],
    cures: ['peer-reachable', 'replication-resumed', 'member-joined'],
    isOfLink: true,
  },
  'disk-full': { complaints: ['no-space'], cures: ['space-relieved'] },
  'memory-exhaustion': { complaints: ['out-of-memory', 'memory-pressure'], cures: ['memory-relieved'] },
  'connection-exhaustion': {
    complaints: ['connections-exhausted', 'pool-exhausted'],
    cures: ['overload-relieved'],
  },
  'state-divergence': { complaints: ['replication-diverged'], cures: ['copy-begun', 'replication-resumed'] },
};

/** What is said in the moment of a loss is of those who are left; a try that fails does so within as long. */
const MOMENT_MS = 1_000;
/** Tries that began before a link was mended fail so long after it; only such a calm shows that they were the last. */
const STRAGGLING_MS = 3_000;
const CALM_MS = 10_000;
/** A later connection may be the return from another fault: `untilBack` decides that. */
const RECONNECTS_MS = 60_000;

/** The record which says that a fault is over: after its last complaint and before the next such fault. */
export function mendingOf(model: ClusterModel, fault: Hypothesis): Observation | undefined {
  if (fault.pattern === 'replication-lag') return lastToFollowAgain(model, fault);
  const cure = CURES[fault.pattern];
  if (cure === undefined) return undefined;
  const complaints = statedMeanwhile(model, fault, cure.complaints);
  const last = complaints.at(-1);
  if (last === undefined || last.untimed) return undefined;
  const afterwards = { ...fault, startMs: last.timeMs, endMs: undefined };
  const next = statedMeanwhile(model, afterwards, cure.complaints).find(({ timeMs }) => timeMs > last.timeMs);
  const untilMs = next?.timeMs ?? model.input.endMs;
  const cures = statedMeanwhile(model, afterwards, cure.cures).filter(
    (seen) => !seen.untimed && seen.timeMs <= untilMs,
  );
  if (!cure.isOfLink) return cures.find((seen) => isAfter(seen, last));
  const lateMs = untilMs - last.timeMs >= CALM_MS ? STRAGGLING_MS : 0;
  const sinceMs = Math.max(last.timeMs - lateMs, (complaints[0]?.timeMs ?? 0) + MOMENT_MS);
  // Where some links stay whole, those that broke with the first mend by themselves.
  const lost =
    fault.partial || fault.pattern === 'asymmetric-partition'
      ? complaints.filter(({ subjects }) => subjects.length > 0).slice(0, 1)
      : complaints;
  return cures
    .filter(
      ({ timeMs }) => timeMs > sinceMs && timeMs < Math.min(untilMs - MOMENT_MS, last.timeMs + RECONNECTS_MS),
    )
    .find((seen) => lost.some((complaint) => isSameLink(complaint, seen)));
}

function isSameLink(one: Observation, other: Observation): boolean {
  return one.observer === other.observer
    ? one.subjects.some((node) => other.subjects.includes(node))
    : one.subjects.includes(other.observer) && other.subjects.includes(one.observer);
}

/** Where each that lost its replication follows somebody again, or leads: the last of them to say so. */
function lastToFollowAgain(model: ClusterModel, fault: Hypothesis): Observation | undefined {
  const complaints = statedMeanwhile(model, fault, [
    'replication-broken',
    'replication-lag',
    'replay-stopped',
    'log-removed',
  ]);
  let latest: Observation | undefined;
  for (const [observer, last] of new Map(complaints.map((seen) => [seen.observer, seen]))) {
    const cure = observationsOf(model.input, ['replication-resumed', 'role-primary'], {
      observer,
      fromMs: last.timeMs,
    }).find((seen) => isAfter(seen, last) && !seen.untimed);
    if (cure === undefined) return undefined;
    if (latest === undefined || cure.timeMs > latest.timeMs) latest = cure;
  }
  return latest;
}
