import type { Observation } from '../../evidence/observation.ts';
import { LEADERLESS } from '../../evidence/signal-groups.ts';
import { contains, overlap, REACTION_MS, SETTLE_MS, TIMEOUT_MS } from '../../evidence/time.ts';
import { distinct, groupBy } from '../../statistics/collections.ts';
import { durationOf, type Episode, endOf, episodesOf, lastOf, lineCount } from '../../timeline/episodes.ts';
import { isInMaintenance } from '../../timeline/maintenance.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { arePeers } from '../../topology/node.ts';
import { type Candidate, citeAll, ramp, WEIGHT } from '../detector.ts';
import { MIN_FLAPS } from './flapping.ts';
import { ISOLATED, type Suspect } from './suspects.ts';

/** Partitions that show only in the isolated node's own log, in records that name no other node. */
export function isolationCandidates(timeline: ClusterTimeline, suspects: readonly Suspect[]): Candidate[] {
  const { observations, maintenance, startMs } = timeline;
  const lines = observations
    .find([...ISOLATED, 'connection-timeout'], { keywords: true })
    .filter(
      ({ signal, subjects }) =>
        subjects.length === 0 || LEADERLESS.includes(signal) || signal === 'link-down',
    )
    .filter(({ signal, match }) => match === 'phrase' || signal === 'connection-timeout')
    // Interfaces go down and up while a machine boots.
    .filter(({ signal, timeMs }) => signal !== 'link-down' || timeMs - startMs >= TIMEOUT_MS)
    .filter(({ observer, timeMs }) => !isInMaintenance(maintenance, observer, timeMs));
  const episodes = [...groupBy(lines, ({ observer }) => observer).values()].flatMap((own) => episodesOf(own));
  const named = groupBy(
    suspects.flatMap((suspect) => suspect.nodes.map((node) => ({ node, suspect }))),
    ({ node }) => node,
  );
  return episodes.flatMap((episode) => {
    const flapping = flappingLink(timeline, episode);
    if (flapping) return [flapping];
    const span = { startMs: episode[0].timeMs, endMs: lastOf(episode).timeMs };
    const isNamed = named
      .get(episode[0].observer)
      ?.some(({ suspect }) => suspect.isCertain && overlap(suspect.interval, span));
    return isNamed ? [] : isolated(timeline, episode, episodes, suspects);
  });
}

function isolated(
  timeline: ClusterTimeline,
  episode: Episode,
  all: readonly Episode[],
  suspects: readonly Suspect[],
): Candidate[] {
  const { observer: node, timeMs: startMs } = episode[0];
  const has = (signals: readonly string[]): boolean => episode.some(({ signal }) => signals.includes(signal));
  const lastMs = lastOf(episode).timeMs;
  if (durationOf(episode) < REACTION_MS && !has(['link-down', 'no-route', 'partition-detected'])) return [];
  const span = { startMs, endMs: lastMs };
  const middleMs = (startMs + lastMs) / 2;
  const alike = distinct(
    all
      .filter((other) =>
        contains({ startMs: other[0].timeMs, endMs: lastOf(other).timeMs }, middleMs, REACTION_MS),
      )
      .map(([{ observer }]) => observer),
  ).filter((other) => other !== node);
  const peers = timeline.nodes.filter((other) => arePeers(node, other));
  const unaffected = peers.filter((peer) => !alike.includes(peer));
  const othersFine = unaffected.length > 0 && unaffected.length >= peers.length / 2 + 0.5;
  return [
    {
      pattern: 'network-partition',
      message: { id: 'alone', data: { unaffected } },
      culprits: [node],
      affected: [],
      interval: { startMs, endMs: endOf(timeline, episode) },
      evidence: citeAll(episode, WEIGHT.key),
      features: {
        linkDown: has(['link-down']),
        noRoute: has(['no-route']),
        reported: has(['partition-detected']),
        connectTimeouts: has(['connect-unanswered']),
        timeouts: has(['connection-timeout']),
        leaderlessAlone: has(LEADERLESS) && othersFine && durationOf(episode) > TIMEOUT_MS / 2,
        peersUnaffected: othersFine,
        widespread: ramp(alike.length + 1, 1, 3),
        sustained: ramp(durationOf(episode), REACTION_MS, SETTLE_MS),
        repeated: ramp(lineCount(episode), 1, 10),
        otherSuspect: suspects.some((s) => s.isCertain && overlap(s.interval, span)),
        downtime: timeline.downtime.some((d) => d.kind === 'exit' && overlap(d, span, REACTION_MS)),
        silence: timeline.downtime.some((d) => d.kind === 'silence' && overlap(d, span, REACTION_MS)),
      },
    },
  ];
}

/** A network interface that went down and came back several times. */
function flappingLink(timeline: ClusterTimeline, episode: Episode): Candidate | undefined {
  const { observer, timeMs: startMs } = episode[0];
  const downs = episode.filter(({ signal }) => signal === 'link-down');
  if (downs.length < MIN_FLAPS) return undefined;
  const toMs = lastOf(episode).timeMs + SETTLE_MS;
  const ups = timeline.observations.find(['link-up'], { observer, fromMs: startMs, toMs });
  const times = Math.min(downs.length, ups.length);
  if (times < MIN_FLAPS) return undefined;
  return {
    pattern: 'membership-flapping',
    message: { id: 'interface', data: { times } },
    culprits: [observer],
    affected: [],
    interval: { startMs, endMs: endOf(timeline, ups) },
    evidence: [...citeAll(episode, WEIGHT.key), ...citeAll(ups, WEIGHT.supporting)],
    features: {},
  };
}
