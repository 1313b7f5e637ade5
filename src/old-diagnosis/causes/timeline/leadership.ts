import type { Signal } from '../../../catalog/patterns/names.ts';
import { groupBy } from '../../../common/collections.ts';
import { arePeers, type Node } from '../../../system/node.ts';
import { capturedIn } from '../../../system/products.ts';
import {
  CLOCK_TOLERANCE_MS,
  MIN_OUTAGE_MS,
  QUIET_GAP_MS,
  REACTION_MS,
  SAME_MOMENT_MS,
  SETTLE_MS,
} from '../../read/time-scales.ts';
import { placeOf, placesOf } from '../../records/nodes/evidence.ts';
import { type Observation, ObservationIndex } from '../../records/observations/observation.ts';
import type { Observed } from '../../records/observations/observed.ts';
import { UNREACHABLE } from '../../records/observations/signal-groups.ts';

/** A node's time as leader, primary or master. */
export interface LeaderTerm {
  readonly leader: Node;
  readonly startMs: number;
  /** It already led when the logs began; `startMs` is when that first shows. */
  readonly isIncumbent: boolean;
  /** The term or epoch number, if one is logged. */
  readonly term: number | undefined;
  readonly lines: readonly Observation[];
}

/** A leader change that was requested, or that no failure preceded. */
export interface Handover {
  readonly from: Node;
  readonly to: Node;
  readonly timeMs: number;
}

/** Who led when. */
export interface Leadership {
  /** In time order, of all clusters. */
  readonly terms: readonly LeaderTerm[];
  readonly handovers: readonly Handover[];
}

/** A term while its lines are being collected. */
type OpenTerm = Omit<LeaderTerm, 'term' | 'lines'> & { term: number | undefined; lines: Observation[] };

const CLAIMS: readonly Signal[] = ['leader-elected', 'role-primary', 'leader-replaced'];
/** The signals with which a leader gives up its role. */
export const STEPPED_DOWN: readonly Signal[] = [
  'role-replica',
  'leader-stepped-down',
  'leadership-transferred',
];

/** Reads the leader changes from what the nodes log about themselves and each other. */
export function leadershipOf(observed: Observed): Leadership {
  const claims = new ObservationIndex(withoutShards(observed.observations.find(CLAIMS, { steady: true })));
  // `following, leader election took 200 ms` matches both signals, and its writer is not the leader.
  const following = placesOf(observed.observations.find(['role-replica'], { steady: true }));
  const named = claims.all.flatMap((line) => {
    const leader = leaderIn(line, claims);
    return !leader || (leader === line.observer && following.has(placeOf(line))) ? [] : [{ leader, line }];
  });
  const byCluster = [...groupBy(named, ({ leader }) => leader.cluster).values()].map(termsOf);
  return {
    terms: byCluster.flat().sort((a, b) => a.startMs - b.startMs),
    handovers: byCluster.flatMap((terms) => handoversOf(observed, terms)).sort((a, b) => a.timeMs - b.timeMs),
  };
}

/** The term of a cluster that is current at a time. */
export function termAt({ terms }: Leadership, cluster: string, timeMs: number): LeaderTerm | undefined {
  return terms.findLast(({ leader, startMs }) => leader.cluster === cluster && startMs <= timeMs);
}

/** The terms of each cluster, in time order. */
export function termsByCluster({ terms }: Leadership): LeaderTerm[][] {
  return [...groupBy(terms, ({ leader }) => leader.cluster).values()];
}

/** The node that a record declares leader; undefined if it only says that an election is over. */
function leaderIn(line: Observation, claims: ObservationIndex): Node | undefined {
  const { observer, signal, timeMs, peer, named, attrs } = line;
  if (signal === 'role-primary') return observer;
  if (peer !== undefined && named.includes(peer)) return peer;
  const near = { fromMs: timeMs - CLOCK_TOLERANCE_MS, toMs: timeMs + CLOCK_TOLERANCE_MS };
  if (claims.has(['role-primary'], { ...near, observer, steady: true })) return observer;
  const last = named.at(-1);
  const namesUnknownLeader = attrs.peer !== undefined && peer !== observer;
  return last === observer && namesUnknownLeader ? undefined : last;
}

/** Groups the claims of one cluster into terms. A reelection with a new term number starts a new term. */
function termsOf(claims: readonly { leader: Node; line: Observation }[]): LeaderTerm[] {
  const terms: OpenTerm[] = [];
  const lastTermOf = new Map<Node, OpenTerm>();
  for (const { leader, line } of claims) {
    const [own, latest] = [lastTermOf.get(leader), terms.at(-1)];
    const isRecent = ({ startMs }: LeaderTerm): boolean => line.timeMs - startMs < MIN_OUTAGE_MS;
    if (own && (own === latest || isRecent(own)) && isSameTerm(line, own)) {
      own.lines.push(line);
      own.term ??= line.attrs.term;
      continue;
    }
    const isIncumbent = line.signal === 'leader-replaced';
    const term = { leader, startMs: line.timeMs, isIncumbent, term: line.attrs.term, lines: [line] };
    if (isIncumbent && latest && isRecent(latest)) {
      // A monitor may log the replaced leader a moment after its successor took over.
      if (own === undefined) terms.splice(-1, 0, { ...term, startMs: latest.startMs - 1 });
    } else terms.push(term);
    lastTermOf.set(leader, own && terms.at(-1) !== term ? own : term);
  }
  return terms;
}

function isSameTerm({ attrs, timeMs }: Observation, { term, startMs }: LeaderTerm): boolean {
  if (attrs.term === undefined || term === undefined) return true;
  return attrs.term === term || timeMs - startMs < SAME_MOMENT_MS / 2;
}

/** The leader changes of one cluster that were requested, or whose previous leader was running and reachable. */
function handoversOf(observed: Observed, terms: readonly LeaderTerm[]): Handover[] {
  const handovers: Handover[] = [];
  for (const [i, term] of terms.entries()) {
    const from = terms[i - 1]?.leader ?? firstToStepDown(observed, term);
    if (from === undefined || from === term.leader || term.isIncumbent) continue;
    // The connections that the previous handover closed are no sign of a failure.
    const fromMs = Math.max(term.startMs - QUIET_GAP_MS, (handovers.at(-1)?.timeMs ?? -Infinity) + SETTLE_MS);
    const isPlanned =
      wasRequested(observed, term) ||
      (tookPart(observed, from, term) && !followsFailure(observed, from, term, fromMs));
    if (isPlanned) handovers.push({ from, to: term.leader, timeMs: term.startMs });
  }
  return handovers;
}

/** Whether a term began right after a node logged a deliberate transfer of the role. */
export function wasRequested(
  { observations }: Pick<Observed, 'observations'>,
  { startMs }: LeaderTerm,
): boolean {
  return observations.has(['leadership-transferred'], { fromMs: startMs - REACTION_MS, toMs: startMs });
}

/** The likely leader before the first logged term: the first peer that becomes a follower. */
function firstToStepDown({ observations }: Observed, { leader, startMs }: LeaderTerm): Node | undefined {
  return observations
    .find(STEPPED_DOWN, { fromMs: startMs - SAME_MOMENT_MS, toMs: startMs + SETTLE_MS })
    .find(({ observer }) => arePeers(observer, leader))?.observer;
}

/** Whether the previous leader logged anything around the change. One that crashed or hung did not. */
function tookPart({ activity }: Observed, previous: Node, { startMs }: LeaderTerm): boolean {
  return (activity.get(previous)?.count(startMs - MIN_OUTAGE_MS, startMs + REACTION_MS) ?? 1) > 0;
}

/** Errors this close before a new term are ignored, because the change itself causes them. */
const HANDOVER_MS = 50;

function followsFailure(
  { observations }: Observed,
  previous: Node,
  { leader, startMs }: LeaderTerm,
  fromMs: number,
): boolean {
  const before = { fromMs, toMs: startMs - HANDOVER_MS };
  return (
    observations.has(UNREACHABLE, { ...before, subject: previous }) ||
    observations.has(['quorum-lost'], { fromMs, toMs: startMs + REACTION_MS, observer: previous }) ||
    observations
      .find(['connection-timeout'], { ...before, observer: leader })
      .some(({ subjects }) => subjects.length === 0)
  );
}

/** This many claims by one node in one moment are taken to be for different shards. */
const SIMULTANEOUS_CLAIMS = 4;

/** The shard, partition or replication group that a record is about, if it names one. */
export function shardOf({ attrs, text }: Observation): string | undefined {
  return attrs.word ?? capturedIn(text, 'shard')[0];
}

/** Drops the records about the leaders of shards, since every member leads some shards at all times. */
function withoutShards(lines: readonly Observation[]): Observation[] {
  const shards = new Map(lines.map((line) => [placeOf(line), shardOf(line)]));
  const labeled = lines.filter((line) => shards.get(placeOf(line)) !== undefined);
  const ofSeveralShards = [...groupBy(labeled, ({ observer }) => observer.cluster).values()].filter(
    (group) => new Set(group.map((line) => shards.get(placeOf(line)))).size > 1,
  );
  const bySignal = groupBy(lines, ({ observer, signal }) => `${observer.cluster} ${signal}`);
  const inBursts = [...bySignal.values()].filter((group) =>
    [...groupBy(group, ({ observer }) => observer).values()].some(hasBurst),
  );
  const sharded = new Set([...ofSeveralShards, ...inBursts].flat());
  return lines.filter((line) => !sharded.has(line));
}

/** Whether one node logs several different claims of the same form in the same moment. */
function hasBurst(lines: readonly Observation[]): boolean {
  return [...groupBy(lines, ({ templateId }) => templateId).values()].some((same) =>
    same.some((first, i) => {
      const burst = same
        .slice(i, i + SIMULTANEOUS_CLAIMS)
        .filter(({ timeMs, untimed }) => !untimed && timeMs - first.timeMs < SAME_MOMENT_MS);
      return new Set(burst.map(({ text }) => text)).size === SIMULTANEOUS_CLAIMS;
    }),
  );
}
