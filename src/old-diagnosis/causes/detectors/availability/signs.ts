import type { Signal } from '../../../../catalog/patterns/names.ts';
import { distinct } from '../../../../common/collections.ts';
import { arePeers, hasOwnLog, type Node } from '../../../../system/node.ts';
import { type Downtime, LOST_TIME } from '../../../lifecycle/downtime.ts';
import {
  CLOCK_TOLERANCE_MS,
  MIN_OUTAGE_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
  SUSTAINED_MS,
  TIMEOUT_MS,
} from '../../../read/time-scales.ts';
import type { Observation } from '../../../records/observations/observation.ts';
import { LEADERLESS, PEER_SUSPECTED } from '../../../records/observations/signal-groups.ts';
import { lineCount } from '../../../records/observations/spells.ts';
import type { ContactLoss, LossKind } from '../../timeline/reachability.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { ramp } from '../detector.ts';
import { MIN_FLAPS, rejoinsOf } from './flapping.ts';
import type { Suspect } from './suspects.ts';

/** The observations that tell the explanations of a suspect apart. Each explanation uses some of them as features. */
export type Signs = ReturnType<typeof signsOf>;

/** Who lost whom, and who did not. */
export interface Contacts {
  /** The nodes that lost the suspect. */
  readonly witnesses: readonly Node[];
  /** The nodes that the suspect lost while it was unavailable. What it finds broken on its return does not count. */
  readonly lost: readonly Node[];
  /** The other end, if only one link failed. Among cluster members, their clients do not count. */
  readonly onlyPartner: Node | undefined;
  /** The peers of either end of that link that lost nobody and that nobody lost. */
  readonly unaffected: readonly Node[];
  /** Records which show that the suspect's messages still arrived. */
  readonly heard: readonly Observation[];
}

/** The signals that show that a node received a message from their subject. */
const RECEIVED: readonly Signal[] = ['vote-refused', 'vote-granted', 'accusation-heard', 'higher-term-seen'];
/** Faults that break connections without the network being at fault. */
const OTHER_FAULTS: readonly Signal[] = [
  'no-space',
  'disk-error',
  'out-of-memory',
  'overload',
  'connections-exhausted',
  'descriptors-exhausted',
  'auth-failure',
  'tls-failure',
  'certificate-rejected',
  'certificate-expired',
];
/** The share of the losses' time for which the fault surely lasted. Losses are still logged after it has ended. */
const CORE_SHARE = 0.7;
/** A node works normally if it logs this share of its usual records, given at least so many. */
const WORKING = { share: 0.5, minRecords: 5 };

/** Reads the directions and links from a suspect's losses. */
export function contactsOf(timeline: ClusterTimeline, suspect: Suspect): Contacts {
  const { nodes, partners, losses, firstMs } = suspect;
  const side = new Set(nodes);
  const untilMs = Math.max(firstMs + REACTION_MS, backMs(suspect) - CLOCK_TOLERANCE_MS);

  const amongPeers = losses.filter(({ observer, subject }) => arePeers(observer, subject));
  const ends = distinct(
    (amongPeers.length > 0 ? amongPeers : losses).map(({ observer, subject }) =>
      side.has(subject) ? observer : subject,
    ),
  );
  const onlyPartner = ends.length === 1 ? ends[0] : undefined;
  const involved = new Set([...nodes, ...partners]);
  const isUnaffected = (node: Node): boolean =>
    onlyPartner !== undefined &&
    !involved.has(node) &&
    (arePeers(node, nodes[0]) || arePeers(node, onlyPartner));
  return {
    witnesses: distinct(losses.filter(({ subject }) => side.has(subject)).map(({ observer }) => observer)),
    lost: distinct(
      losses
        .filter(({ observer, timeMs }) => side.has(observer) && timeMs <= untilMs)
        .map(({ subject }) => subject),
    ),
    onlyPartner,
    unaffected: timeline.nodes.filter(isUnaffected),
    heard: timeline.observations
      .find(RECEIVED, { fromMs: firstMs - SAME_MOMENT_MS, toMs: coreEndMs(suspect) })
      .filter(({ observer, subjects: [sender] }) => sender === nodes[0] && !side.has(observer)),
  };
}

/** Measures everything that speaks for or against the explanations of a suspect. */
export function signsOf(timeline: ClusterTimeline, suspect: Suspect, contacts: Contacts) {
  return {
    ...errorSigns(timeline, suspect),
    ...linkSigns(suspect, contacts),
    ...activitySigns(timeline, suspect, contacts),
    ...courseSigns(suspect),
  };
}

/** What kind of errors were logged. */
function errorSigns({ observations }: ClusterTimeline, suspect: Suspect) {
  const { losses, symptoms, interval, firstMs } = suspect;
  const shareOf = (kind: LossKind): number => share(losses, (loss) => loss.kind === kind);
  const span = { fromMs: firstMs - MIN_OUTAGE_MS, toMs: backMs(suspect) + REACTION_MS };
  const first = losses.find(({ timeMs }) => timeMs >= firstMs);
  return {
    noRoute: observations.has(['no-route'], span) || symptoms.some(({ signal }) => signal === 'link-down'),
    connectTimeouts: shareOf('connect-timeout') > 0,
    timedOut: shareOf('connect-timeout') + shareOf('read-timeout') + shareOf('timeout') > 0,
    readTimeouts: shareOf('read-timeout'),
    /** Every loss is a timeout on an open connection, which a slow server causes as well. */
    onlyReadTimeouts: shareOf('read-timeout') === 1 && symptoms.length === 0,
    refused: Math.min(1, 2 * shareOf('refused')),
    closed: shareOf('closed'),
    closedFirst: first?.kind === 'closed' || first?.kind === 'refused',
    /** A failure detector gave up on the node. */
    suspected: losses.some(({ line }) => PEER_SUSPECTED.includes(line.signal)),
    /** The system itself calls it a partition. */
    reported: observations.has(['partition-detected'], { ...span, toMs: span.toMs + SETTLE_MS }),
    /** Another fault was logged. Failed lookups count only if they came first, since isolation causes them too. */
    otherFaults:
      observations.has(OTHER_FAULTS, { ...span, fromMs: interval.startMs - TIMEOUT_MS }) ||
      observations.has(['dns-failure'], { fromMs: interval.startMs - TIMEOUT_MS, toMs: interval.startMs }),
  };
}

/** Which links failed, and in which direction. */
function linkSigns({ nodes: [node], symptoms, firstMs, share: outageShare }: Suspect, contacts: Contacts) {
  const { witnesses, lost, onlyPartner, unaffected, heard } = contacts;
  const isMutual = onlyPartner !== undefined && witnesses.includes(onlyPartner) && lost.includes(onlyPartner);
  const caller = onlyPartner && (lost.includes(onlyPartner) ? node : onlyPartner);
  // A member that could reach a third one would learn of a leader, or at least be heard asking for votes.
  const staysAlone =
    heard.length === 0 &&
    symptoms.some(
      ({ signal, timeMs }) => signal === 'election-started' && Math.abs(timeMs - firstMs) <= TIMEOUT_MS,
    );
  return {
    witnesses: ramp(witnesses.length, 1, 3),
    reportsLoss: lost.length > 0,
    lostSeveral: lost.length > 1,
    bothDirections: witnesses.length > 0 && lost.length > 0,
    /** Two nodes lost each other, and their peers lost neither. */
    pairOnly: isMutual && unaffected.length > 0 && !staysAlone,
    /** One caller lost a node, and the other instances of that caller did not. */
    oneCaller: caller !== undefined && !isMutual && unaffected.some((other) => arePeers(other, caller)),
    stillHeard: heard.length > 0,
    /** Most losses of the outage belong to another suspect. */
    minor: 1 - outageShare,
  };
}

/** What the suspect did meanwhile, by its own log. */
function activitySigns(timeline: ClusterTimeline, suspect: Suspect, { lost, onlyPartner }: Contacts) {
  const { nodes, losses, symptoms, firstMs } = suspect;
  const [node] = nodes;
  const side = new Set(nodes);
  const shareDuring = (kind: Downtime['kind']): number =>
    share(losses, ({ during }) => during?.kind === kind && side.has(during.node));
  const toMs = Math.max(coreEndMs(suspect), firstMs + SAME_MOMENT_MS);
  const fromMs = Math.min(firstMs + SAME_MOMENT_MS, toMs - REACTION_MS);
  const records = timeline.activity.get(node)?.count(fromMs, toMs) ?? 0;
  const works = (one: Node): boolean => worksNormally(timeline, one, suspect.interval.startMs, fromMs, toMs);
  return {
    exited: shareDuring('exit'),
    silent: shareDuring('silence'),
    noLog: !hasOwnLog(node),
    logging: ramp(records + 1, 1, 4),
    bothWorking: onlyPartner !== undefined && works(node) && works(onlyPartner),
    leaderless: symptoms.some(({ signal, timeMs }) => LEADERLESS.includes(signal) && timeMs <= toMs),
    /** It noticed that time had passed without it. */
    lostTime: timeline.observations.has([...LOST_TIME, 'cpu-starvation'], {
      observer: node,
      fromMs: firstMs - REACTION_MS,
      toMs: backMs(suspect) + REACTION_MS,
    }),
    /** It found its connections broken only on its return. */
    wokeUp: lost.length === 0 && losses.some(({ observer }) => side.has(observer)),
    /** It refused connections for long while it ran, as with a wrong listen address or a firewall. */
    refusedWhileRunning:
      records > 1 &&
      toMs - fromMs >= SUSTAINED_MS &&
      shareDuring('exit') === 0 &&
      shareDuring('silence') < 0.5 &&
      share(losses, ({ kind, subject }) => kind === 'refused' && subject === node) > 0.5,
  };
}

/** How the losses developed over time. */
function courseSigns(suspect: Suspect) {
  const { losses, firstMs, recovery } = suspect;
  return {
    repeated: ramp(lineCount(losses.map(({ line }) => line)), 1, 10),
    sustained: ramp(backMs(suspect) - firstMs, REACTION_MS, SETTLE_MS),
    recovered: recovery !== undefined,
    rejoins: rejoinsOf(suspect) >= MIN_FLAPS,
  };
}

/** Whether a node logged about as many records other than errors in a period as before the fault. */
function worksNormally(
  { activity, observations }: ClusterTimeline,
  observer: Node,
  faultMs: number,
  fromMs: number,
  toMs: number,
): boolean {
  const count = (startMs: number): number =>
    activity.get(observer)?.count(startMs, startMs + toMs - fromMs) ?? 0;
  const usual = count(faultMs - REACTION_MS - (toMs - fromMs));
  const errors = observations.find('any', { observer, fromMs, toMs }).filter(({ tone }) => tone === 'bad');
  return usual >= WORKING.minRecords && count(fromMs) - lineCount(errors) >= usual * WORKING.share;
}

/** The time of the recovery or, if none is logged, of the last loss. */
function backMs({ recovery, lastMs }: Suspect): number {
  return recovery?.timeMs ?? lastMs;
}

function coreEndMs(suspect: Suspect): number {
  return suspect.firstMs + (backMs(suspect) - suspect.firstMs) * CORE_SHARE;
}

function share(losses: readonly ContactLoss[], test: (loss: ContactLoss) => boolean): number {
  return losses.filter(test).length / losses.length;
}
