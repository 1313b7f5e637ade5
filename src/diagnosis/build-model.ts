import type { Node } from '../nodes/node-directory.ts';
import type { Absence } from './absences/absences.ts';
import { benignAbsences, benignWithoutTimes, silentAfterGoodbye } from './absences/benign-absences.ts';
import { crashesOf } from './absences/crashes.ts';
import { pauseToEnd } from './absences/missed-to-end.ts';
import { pausesOf } from './absences/pauses.ts';
import { stoppedWhenAlone } from './absences/stopped-when-alone.ts';
import { wokeTogether } from './absences/woke-together.ts';
import { type Case, observationsOf } from './case.ts';
import { neverReached } from './forming/never-reached.ts';
import { untilLost } from './forming/until-lost.ts';
import type { ClusterModel } from './hypothesis.ts';
import { handoversOf } from './leaders/handovers.ts';
import { leadershipOf } from './leaders/leadership.ts';
import { edgesOf, outagesOf } from './links/reachability.ts';
import { withHintedReturns } from './links/with-hinted-returns.ts';
import { withoutRelays } from './links/without-relays.ts';
import { withoutStaleConnections } from './links/without-stale-connections.ts';
import { withoutStrays } from './links/without-strays.ts';
import { type Life, livesOf } from './lives/lives.ts';
import { rollingRestarts } from './lives/rolling-restart.ts';
import { withoutSaidAtEachStart } from './lives/said-at-each-start.ts';
import { withNewVersions } from './lives/with-new-versions.ts';
import { withShortLives } from './lives/with-short-lives.ts';
import { withSuccessors } from './lives/with-successors.ts';
import { withoutSettings } from './lives/without-settings.ts';
import { forgiveNewcomers } from './naming/forgive-newcomers.ts';
import { forgiveRedirects } from './naming/forgive-redirects.ts';
import { joinUnheard } from './naming/join-unheard.ts';
import { tellListedChanges } from './naming/member-lists.ts';
import { nameAttempts } from './naming/name-attempts.ts';
import { nameBehindProxy } from './naming/name-behind-proxy.ts';
import { nameByRecord } from './naming/name-by-record.ts';
import { nameCandidates } from './naming/name-candidates.ts';
import { nameCauses } from './naming/name-causes.ts';
import { nameCommonEnd } from './naming/name-common-end.ts';
import { nameInstances } from './naming/name-instances.ts';
import { nameLaggingReplica } from './naming/name-lagging-replica.ts';
import { nameLostClient } from './naming/name-lost-client.ts';
import { nameMirrored } from './naming/name-mirrored.ts';
import { nameOnlyFellow } from './naming/name-only-fellow.ts';
import { nameOpaqueIds } from './naming/name-opaque-ids.ts';
import { nameOtherEnd } from './naming/name-other-end.ts';
import { namePrimary } from './naming/name-primary.ts';
import { nameSecondAddresses } from './naming/name-second-addresses.ts';
import { nameSharedServer } from './naming/name-shared-server.ts';
import { nameSilentCallee } from './naming/name-silent-callee.ts';
import { nameSleeper } from './naming/name-sleeper.ts';
import { nameSource } from './naming/name-source.ts';
import { nameSuccessor } from './naming/name-successor.ts';
import { nameTimeouts } from './naming/name-timeouts.ts';
import { type Away, placeGhosts } from './naming/place-ghosts.ts';
import { tellLateTimeouts } from './naming/tell-late-timeouts.ts';
import { tellLostTime } from './naming/tell-lost-time.ts';
import { tellReconnects } from './naming/tell-reconnects.ts';
import { tellVanishedNames } from './naming/vanished-names.ts';
import { withBannerTimes } from './naming/with-banner-times.ts';
import { withConsoleTimes } from './naming/with-console-times.ts';
import { withKnownOwners } from './naming/with-owners.ts';
import { withTrueTimes } from './naming/with-true-times.ts';
import { withoutFailedLookups } from './naming/without-failed-lookups.ts';
import { withoutOtherServers } from './naming/without-other-servers.ts';
import { BACK } from './signal-groups.ts';
import type { Span } from './span.ts';

/** Testimonies of a dead or paused node come a little before and long after its absence. */
const BEFORE_MS = 2_000;
const AFTER_MS = 15_000;
const FORMING_MS = 12_000;

/** What a record means that names nobody, or names somebody in passing; each step builds on those before. */
const NAMING: readonly ((input: Case) => Case)[] = [
  withKnownOwners,
  withBannerTimes,
  withConsoleTimes,
  withTrueTimes,
  nameLaggingReplica,
  nameSecondAddresses,
  nameInstances,
  nameOpaqueIds,
  joinUnheard,
  nameMirrored,
  nameSleeper,
  nameOnlyFellow,
  nameByRecord,
  tellVanishedNames,
  withoutFailedLookups,
  tellListedChanges,
  tellLateTimeouts,
  tellLostTime,
  tellReconnects,
  forgiveNewcomers,
  nameAttempts,
  nameCauses,
  nameSharedServer,
  nameSilentCallee,
  nameTimeouts,
  nameLostClient,
  namePrimary,
  nameSource,
  nameOtherEnd,
  nameCommonEnd,
  nameCandidates,
  nameSuccessor,
  forgiveRedirects,
  nameBehindProxy,
  withoutOtherServers,
];

/** The cluster over time: lives, absences, leadership, and what trouble between nodes these leave unexplained. */
export function buildModel(given: Case): ClusterModel {
  const told = NAMING.reduce((input, name) => name(input), given);
  const each = new Map(told.nodes.map((node) => [node, withShortLives(told, livesOf(told, node))]));
  const lives = withSuccessors(told, withNewVersions(told, each));
  for (const life of rollingRestarts(told, lives)) life.ending = 'orderly';
  const heard = withoutSettings(withoutSaidAtEachStart(told, lives), lives);
  const input = placeGhosts(heard, [...crashesOf(heard, lives), ...stopsOf(lives)]);
  const excused = new Map<Node, Span[]>();
  for (const [node, own] of lives) {
    const known = own.length > 0 ? benignAbsences(input, own, input.endMs) : benignWithoutTimes(input, node);
    const settling = known.map((excuse) => untilLost(input, lives, node, excuse));
    excused.set(node, [...settling, ...silentAfterGoodbye(input, own[0])]);
  }
  const isExcused = (node: Node, timeMs: number): boolean =>
    (excused.get(node) ?? []).some((span) => timeMs >= span.fromMs && timeMs <= span.toMs);
  const isForming = (node: Node, timeMs: number): boolean => {
    const [first] = lives.get(node) ?? [];
    return (
      first?.startBy !== undefined &&
      timeMs <= Math.max(first.readyMs ?? first.startMs, first.startMs) + FORMING_MS
    );
  };
  const crashes = crashesOf(input, lives);
  const unreached = neverReached(input, lives);
  const living = [...lives.values()]
    .map((own) => own.at(-1))
    .filter((last) => !crashes.some(({ life }) => life === last) && last?.node !== unreached?.node);
  const stills = pausesOf(input, lives);
  const pauses = [
    ...stills,
    ...wokeTogether(input, stills),
    ...living.flatMap((life) => pauseToEnd(input, life)),
  ];
  const isAbsent = absenceTest([...crashes.filter((crash) => !stoppedWhenAlone(input, crash)), ...pauses]);
  const leadership = leadershipOf(input);
  const handovers = handoversOf(input, leadership);
  const edges = edgesOf(
    input,
    (node, timeMs) => isExcused(node, timeMs) || isAbsent(node, timeMs) || node === unreached?.node,
    (a, b, timeMs) =>
      handovers.some(
        (change) => isDuring(change, timeMs) && (change.nodes.includes(a) || change.nodes.includes(b)),
      ),
  );
  return {
    input: withHintedReturns(input, edges),
    lives,
    leadership,
    handovers,
    crashes,
    pauses,
    outages: outagesOf(
      withoutStaleConnections(withoutStrays(input, edges), lives),
      observationsOf(input, BACK),
    ).map(withoutRelays),
    unreached,
    isExcused,
    isForming,
  };
}

/** Times between an orderly end and the next start. */
function stopsOf(lives: ReadonlyMap<Node, readonly Life[]>): Away[] {
  return [...lives].flatMap(([node, own]) =>
    own.flatMap((life, i) => {
      const next = own[i + 1];
      if (life.ending !== 'orderly') return [];
      return [
        {
          node,
          fromMs: life.endBy?.timeMs ?? life.endMs,
          toMs: next ? (next.readyMs ?? next.startMs) : undefined,
        },
      ];
    }),
  );
}

function isDuring(span: Span, timeMs: number): boolean {
  return timeMs >= span.fromMs && timeMs <= span.toMs;
}

function absenceTest(absences: readonly Absence[]): (node: Node, timeMs: number) => boolean {
  return (node, timeMs) =>
    absences.some(
      (absence) =>
        absence.node === node &&
        timeMs >= absence.fromMs - BEFORE_MS &&
        timeMs <= (absence.toMs ?? Number.POSITIVE_INFINITY) + AFTER_MS,
    );
}
