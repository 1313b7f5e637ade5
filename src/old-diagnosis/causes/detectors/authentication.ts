import type { Signal } from '../../../catalog/patterns/names.ts';
import { distinct, groupBy, maxBy, soleItem } from '../../../common/collections.ts';
import { contains } from '../../../common/interval.ts';
import { isProblem } from '../../../logs/event.ts';
import { isPublicAddress } from '../../../system/address.ts';
import { arePeers, hasOwnLog, type Node } from '../../../system/node.ts';
import { isInMaintenance } from '../../lifecycle/maintenance.ts';
import { AFTERMATH_MS, REACTION_MS, TIMEOUT_MS } from '../../read/time-scales.ts';
import { placeOf, placesOf } from '../../records/nodes/evidence.ts';
import type { Observation } from '../../records/observations/observation.ts';
import { endsOf, isError } from '../../records/observations/observed.ts';
import { durationOf, lineCount, rangeOf, type Spell, spellsOf } from '../../records/observations/spells.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import { type Candidate, type Detector, ramp, term } from './detector.ts';
import {
  isExcerpt,
  type StatedFault,
  statedCandidate,
  statedFaults,
  statedSpells,
  transientInMaintenance,
} from './stated-fault.ts';

/** Rejected logins and handshakes. Both ends log them, so all nodes share one spell; `endAtFault` picks the culprit. */
const REJECTED: StatedFault = {
  pattern: 'tls-auth-failure',
  message: 'rejected',
  signals: ['tls-failure', 'auth-failure'],
  recovery: ['peer-reachable', 'replication-resumed', 'member-joined'],
  culprit: () => undefined,
  gapMs: AFTERMATH_MS,
  accepts: (line, { maintenance }) => !isInMaintenance(maintenance, line.observer, line.timeMs, ['shutdown']),
  features: ({ spell }, timeline) => ({
    duringMaintenance: transientInMaintenance(spell, timeline),
    attempts: isExcerpt(timeline) ? 1 : ramp(attemptsIn(spell), 1, MANY_ATTEMPTS),
    betweenNodes: spell.some(({ subjects }) => subjects.some(hasOwnLog)),
    badCertificate: timeline.observations.has(CERTIFICATE_FAULTS, { ...rangeOf(spell), steady: true }),
    fromOutside: isFromOutside(spell),
    afterOutage: endsOutage(spell, timeline),
  }),
  data: ({ spell, culprit }) => ({
    what: term(spell.every(({ signal }) => signal === 'tls-failure') ? 'tls-handshakes' : 'logins'),
    others: distinct(
      spell.map(endsOf).flatMap((ends) => (culprit && ends.includes(culprit) ? ends : [])),
    ).filter((node) => node !== culprit && hasOwnLog(node)),
  }),
};

/** Logged-in clients that lack a permission. It takes several lines, because users cause a few all the time. */
const FORBIDDEN: StatedFault = {
  pattern: 'tls-auth-failure',
  message: 'forbidden',
  signals: ['right-lacking', 'permission-denied'],
  culprit: 'observer',
  minLines: 8,
  accepts: ({ signal, subjects }) => signal === 'right-lacking' || subjects.some(hasOwnLog),
};

const EXPIRING: StatedFault = {
  pattern: 'tls-auth-failure',
  message: 'expiring',
  signals: ['certificate-expiring'],
  culprit: 'observer',
  accepts: ({ level }) => isProblem(level),
};

const CERTIFICATE_FAULTS: readonly Signal[] = [
  'certificate-rejected',
  'own-certificate-refused',
  'certificate-expired',
];
/** The number of failed attempts that scores in full, being too many for a mistyped password. */
const MANY_ATTEMPTS = 6;
/** Failed logins from this many unknown addresses are password guessing. */
const MANY_UNKNOWN_ADDRESSES = 5;

/** Points that make a node the end at fault, in addition to one for each node that it fails with. */
const BLAME = {
  /** It was restarted or reloaded just before, which is when credentials are read. */
  changed: 0.6,
  /** Its own login or certificate is rejected. */
  refused: 0.6,
  /** It rejects the certificate of the other end. */
  refuses: -0.6,
  /** Its peers have no such errors, so the other end accepts their credentials. */
  peersAccepted: 0.4,
  /** It cannot replicate, so it is the end that logs in. */
  replica: 0.4,
  /** It logs them as errors; a server logs a rejection at a lower level than its client does. */
  logsErrors: 0.1,
  /** Times the share of lines that name it. */
  named: 0.3,
};

/** Logins and TLS handshakes that are rejected, and missing permissions. */
export const authentication: Detector = {
  id: 'authentication',
  patterns: ['tls-auth-failure'],
  detect: (timeline) => [
    ...statedSpells(timeline, REJECTED).map(({ spell }) => rejectionOf(spell, timeline)),
    ...statedFaults(timeline, FORBIDDEN),
    ...statedFaults(timeline, EXPIRING),
  ],
};

function rejectionOf(whole: Spell, timeline: ClusterTimeline): Candidate {
  const spell = withoutStartup(whole, timeline);
  return statedCandidate(timeline, REJECTED, { spell, culprit: endAtFault(spell, timeline) });
}

/** Drops rejections that stopped while the cluster formed: users and certificates are often created after the start. */
function withoutStartup(spell: Spell, { maintenance }: ClusterTimeline): Spell {
  const isStarting = (line: Observation): boolean =>
    endsOf(line).some((node) => isInMaintenance(maintenance, node, line.timeMs, ['startup']));
  const bursts = spellsOf(spell, TIMEOUT_MS);
  const firstLater = bursts.findIndex((burst) => !burst.every(isStarting));
  const [first, ...rest] = bursts.slice(Math.max(0, firstLater)).flat();
  return first ? [first, ...rest] : spell;
}

/** The node at fault: the only one that was just changed, or else the one with the most partners and `BLAME` points. */
function endAtFault(spell: Spell, timeline: ClusterTimeline): Node | undefined {
  const { observations, nodes } = timeline;
  const span = { ...rangeOf(spell), steady: true };
  const partners = partnersOf(spell);
  const linesBy = groupBy(spell, ({ observer }) => observer);
  const linesAbout = groupBy(spell, ({ subjects }) => subjects[0]);
  const brokenReplication = placesOf(observations.find(['replication-broken'], span));
  const changed = nodes.filter((node) => wasChanged(node, span.fromMs, timeline));
  const onlyChanged = soleItem(changed);
  if (onlyChanged && mayBeEnd(onlyChanged, spell)) return onlyChanged;

  const accepted = new Set(nodes.filter((node) => !partners.has(node)).map(({ cluster }) => cluster));
  return maxBy(partners.keys(), (node) => {
    const own = linesBy.get(node) ?? [];
    const logs = (signal: Signal): boolean => observations.has([signal], { ...span, observer: node });
    const points: Record<keyof typeof BLAME, number | boolean> = {
      changed: changed.includes(node),
      refused: logs('own-certificate-refused') || own.some(isOwnLogin),
      refuses: logs('certificate-rejected'),
      peersAccepted: accepted.has(node.cluster),
      replica: own.some((line) => line.signal === 'auth-failure' && brokenReplication.has(placeOf(line))),
      logsErrors: own.some(isError),
      named: (linesAbout.get(node)?.length ?? 0) / spell.length,
    };
    const names = Object.keys(BLAME) as (keyof typeof BLAME)[];
    return names.reduce(
      (sum, name) => sum + BLAME[name] * Number(points[name]),
      partners.get(node)?.size ?? 0,
    );
  });
}

/** Whether a node takes part in the rejections, or may be a client that the server does not identify. */
function mayBeEnd(node: Node, spell: Spell): boolean {
  return (
    spell.some((line) => endsOf(line).includes(node)) ||
    !spell.some(
      ({ observer, subjects }) => subjects.some(hasOwnLog) || (arePeers(observer, node) && !observer.kind),
    )
  );
}

/** For each node, the nodes with which it fails to authenticate. */
function partnersOf(spell: Spell): Map<Node, Set<Node>> {
  const partners = new Map(spell.flatMap(endsOf).map((node) => [node, new Set<Node>()]));
  const clientsOf = groupBy(spell, ({ subjects }) => subjects[0]);
  for (const { observer, subjects } of spell) {
    // An unknown address may be that of any node, such as a client that reports the same rejection by name.
    const subject =
      subjects.slice(0, 2).find(hasOwnLog) ?? (clientsOf.has(observer) ? undefined : subjects[0]);
    if (subject === undefined) continue;
    if (!partners.has(subject)) partners.set(subject, new Set());
    partners.get(observer)?.add(subject);
    partners.get(subject)?.add(observer);
  }
  return partners;
}

/** Whether a node reports that it could not log in at another. A database does not log in at an application. */
function isOwnLogin({ signal, observer, subjects: [subject] }: Observation): boolean {
  if (signal !== 'auth-failure' || subject === undefined) return false;
  return !(observer.kind === 'database' && subject.kind === undefined && hasOwnLog(subject));
}

/** Whether a node was restarted or reloaded shortly before a time. Its start line may follow the first rejection. */
function wasChanged(node: Node, timeMs: number, { incarnations, observations }: ClusterTimeline): boolean {
  const recent = { startMs: timeMs - AFTERMATH_MS, endMs: timeMs + REACTION_MS };
  return (
    (incarnations.get(node) ?? []).slice(1).some(({ startMs }) => contains(recent, startMs)) ||
    observations.has(['config-reloaded'], { observer: node, fromMs: timeMs - TIMEOUT_MS, toMs: timeMs })
  );
}

/** The number of failed attempts. A server may write several kinds of line for each. */
function attemptsIn(spell: Spell): number {
  const attemptsOf = (own: readonly Observation[]): number =>
    Math.max(...[...groupBy(own, ({ templateId }) => templateId).values()].map(lineCount));
  return [...groupBy(spell, ({ observer }) => observer).values()].reduce(
    (sum, own) => sum + attemptsOf(own),
    0,
  );
}

/** Whether a spell comes from scanners or password guessing: the other ends have no log, and are many or public. */
function isFromOutside(spell: Spell): boolean {
  const others = distinct(spell.flatMap(({ caller, subjects }) => caller ?? subjects));
  if (others.length === 0 || others.some(hasOwnLog)) return false;
  const areLogins = spell.every(({ signal }) => signal === 'auth-failure');
  return (
    (areLogins && others.length >= MANY_UNKNOWN_ADDRESSES) ||
    others.every(({ name }) => isPublicAddress(name))
  );
}

/** Whether a spell is a short burst late in an outage, when tokens have expired and callers abandon handshakes. */
function endsOutage(spell: Spell, { outages, downtime }: ClusterTimeline): boolean {
  const [{ timeMs, observer }] = spell;
  const periods = [
    ...outages,
    ...downtime.filter(({ kind, node }) => kind === 'silence' || node !== observer),
  ];
  return (
    durationOf(spell) <= REACTION_MS &&
    periods.some((period) => period.startMs <= timeMs - TIMEOUT_MS && contains(period, timeMs, REACTION_MS))
  );
}
