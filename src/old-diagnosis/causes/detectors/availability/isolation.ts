import type { Signal } from '../../../../catalog/patterns/names.ts';
import { groupBy } from '../../../../common/collections.ts';
import { contains, overlap } from '../../../../common/interval.ts';
import { arePeers, type Node } from '../../../../system/node.ts';
import { isInMaintenance } from '../../../lifecycle/maintenance.ts';
import { REACTION_MS, SETTLE_MS } from '../../../read/time-scales.ts';
import type { Observation } from '../../../records/observations/observation.ts';
import { LEADERLESS } from '../../../records/observations/signal-groups.ts';
import {
  durationOf,
  endOf,
  lastOf,
  periodOf,
  type Spell,
  spellsOf,
} from '../../../records/observations/spells.ts';
import type { ClusterTimeline } from '../../timeline/timeline.ts';
import { type Candidate, citeAll, ramp, WEIGHT } from '../detector.ts';
import { MIN_FLAPS } from './flapping.ts';
import { ISOLATED, isSymptom, type Suspect } from './suspects.ts';

/** The signals that name the network as the problem, so that one record is enough. */
const EXPLICIT: readonly Signal[] = ['link-down', 'no-route', 'partition-detected'];

/** Partitions that show only in the isolated node's own log, in records that name no other node. */
export function isolationCandidates(timeline: ClusterTimeline, suspects: readonly Suspect[]): Candidate[] {
  const byNode = groupBy(symptomsOf(timeline), ({ observer }) => observer);
  const spells = new Map([...byNode].map(([node, lines]) => [node, spellsOf(lines)]));
  const named = groupBy(
    suspects.flatMap(({ nodes, partners, interval }) =>
      [...nodes, ...partners].map((node) => ({ node, interval })),
    ),
    ({ node }) => node,
  );
  return [...spells].flatMap(([node, own]) =>
    own.flatMap((spell) => {
      const flapping = flappingLink(timeline, spell);
      if (flapping) return [flapping];
      const isNamed = named
        .get(node)
        ?.some(({ interval }) => overlap(interval, periodOf(spell), REACTION_MS));
      if (isNamed && !hasSignal(spell, ['link-down'])) return [];
      if (durationOf(spell) < REACTION_MS && !hasSignal(spell, EXPLICIT)) return [];
      return [isolated(timeline, spell, spells)];
    }),
  );
}

function symptomsOf({ observations, maintenance, incarnations }: ClusterTimeline): Observation[] {
  return (
    observations
      .find([...ISOLATED, 'connection-timeout'])
      .filter(isSymptom)
      .filter(({ observer, timeMs }) => !isInMaintenance(maintenance, observer, timeMs))
      // Interfaces go down and up while a machine boots.
      .filter(
        ({ signal, observer, timeMs }) =>
          signal !== 'link-down' || timeMs >= (incarnations.get(observer)?.[0]?.startupEndMs ?? 0),
      )
  );
}

function isolated(
  timeline: ClusterTimeline,
  spell: Spell,
  spells: ReadonlyMap<Node, readonly Spell[]>,
): Candidate {
  const { observer: node, timeMs: startMs } = spell[0];
  const middleMs = startMs + durationOf(spell) / 2;
  const peers = timeline.nodes.filter((other) => arePeers(node, other));
  const unaffected = peers.filter(
    (peer) => !spells.get(peer)?.some((other) => contains(periodOf(other), middleMs, REACTION_MS)),
  );
  return {
    pattern: 'network-partition',
    message: { id: 'alone', data: { unaffected } },
    culprits: [node],
    affected: [],
    interval: { startMs, endMs: endOf(timeline, spell) },
    evidence: [
      ...citeAll(
        spell.filter(({ signal }) => EXPLICIT.includes(signal)),
        WEIGHT.cause,
      ),
      ...citeAll(
        spell.filter(({ signal }) => !EXPLICIT.includes(signal)),
        WEIGHT.key,
      ),
    ],
    features: {
      linkDown: hasSignal(spell, ['link-down']),
      noRoute: hasSignal(spell, ['no-route']),
      reported: hasSignal(spell, ['partition-detected']),
      connectTimeouts: hasSignal(spell, ['connect-unanswered']),
      timeouts: hasSignal(spell, ['connection-timeout']),
      leaderless: hasSignal(spell, LEADERLESS) && unaffected.length > peers.length / 2,
      sustained: ramp(durationOf(spell), REACTION_MS, SETTLE_MS),
      exited: timeline.downtime.some((down) => down.kind === 'exit' && contains(down, startMs, REACTION_MS)),
    },
    caveats: { nonspecific: !hasSignal(spell, EXPLICIT) },
  };
}

/** A network interface that went down and came back several times. */
function flappingLink(timeline: ClusterTimeline, spell: Spell): Candidate | undefined {
  const { observer, timeMs: startMs } = spell[0];
  const downs = spell.filter(({ signal }) => signal === 'link-down');
  if (downs.length < MIN_FLAPS) return undefined;
  const toMs = lastOf(spell).timeMs + SETTLE_MS;
  const ups = timeline.observations.find(['link-up'], { observer, fromMs: startMs, toMs });
  const times = Math.min(downs.length, ups.length);
  if (times < MIN_FLAPS) return undefined;
  return {
    pattern: 'membership-flapping',
    message: { id: 'interface', data: { times } },
    culprits: [observer],
    affected: [],
    interval: { startMs, endMs: endOf(timeline, ups) },
    evidence: [...citeAll(spell, WEIGHT.key), ...citeAll(ups, WEIGHT.supporting)],
    features: {},
  };
}

function hasSignal(spell: Spell, signals: readonly Signal[]): boolean {
  return spell.some(({ signal }) => signals.includes(signal));
}
