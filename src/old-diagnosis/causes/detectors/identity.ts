import { distinct, maxBy } from '../../../common/collections.ts';
import type { Node } from '../../../system/node.ts';
import { CLOCK_TOLERANCE_MS, MAX_BACKOFF_MS, SLOW_START_MS, TIMEOUT_MS } from '../../read/time-scales.ts';
import type { Observation } from '../../records/observations/observation.ts';
import type { Spell } from '../../records/observations/spells.ts';
import type { ClusterTimeline } from '../timeline/timeline.ts';
import type { Candidate, Detector, Features } from './detector.ts';
import { type StatedFault, type StatedSpell, statedCandidate, statedSpells } from './stated-fault.ts';

/** A node with the identity of another cluster or of another node. */
export const identity: Detector = {
  id: 'identity',
  patterns: ['cluster-id-mismatch', 'duplicate-node-id'],
  detect: (timeline) =>
    [OTHER_CLUSTER, SAME_ID, SHARED_CLIENT_ID].flatMap((fault) => conflicts(timeline, fault)),
};

/** The settings of an identity conflict. Its lines are not split by culprit, because each end blames the other. */
const CONFLICT = { culprit: () => undefined, gapMs: MAX_BACKOFF_MS, features: featuresOf };

const OTHER_CLUSTER: StatedFault = {
  ...CONFLICT,
  pattern: 'cluster-id-mismatch',
  message: 'other-cluster',
  signals: ['cluster-mismatch'],
};

const SAME_ID: StatedFault = {
  ...CONFLICT,
  pattern: 'duplicate-node-id',
  message: 'same-id',
  signals: ['id-in-use'],
};

/** Clients with one id that keep replacing each other's session. It takes several lines, as a reconnect causes one. */
const SHARED_CLIENT_ID: StatedFault = {
  pattern: 'duplicate-node-id',
  message: 'sessions-replaced',
  signals: ['session-replaced'],
  culprit: () => undefined,
  minLines: 5,
  features: featuresOf,
};

function conflicts(timeline: ClusterTimeline, fault: StatedFault): Candidate[] {
  return statedSpells(timeline, fault).map(({ spell }) => {
    const culprit = newcomerAt(timeline, spell[0]) ?? commonParty(spell);
    const candidate = statedCandidate(timeline, fault, { spell, culprit });
    const peers = timeline.nodes.filter(({ cluster }) => cluster === culprit?.cluster);
    return { ...candidate, affected: distinct(candidate.affected, peers) };
  });
}

function featuresOf(
  { spell }: StatedSpell,
  timeline: ClusterTimeline,
  endMs: number | undefined,
): Features<'justStarted' | 'ongoing'> {
  return { justStarted: newcomerAt(timeline, spell[0]) !== undefined, ongoing: endMs === undefined };
}

/** The one member that started shortly before a conflict. The identity of those that kept running has not changed. */
function newcomerAt(
  { incarnations }: ClusterTimeline,
  { observer, subjects, timeMs }: Observation,
): Node | undefined {
  const clusters = [observer, ...subjects].map(({ cluster }) => cluster);
  const starts = [...incarnations]
    .filter(([node]) => clusters.includes(node.cluster))
    .flatMap(([, own]) => own.findLast(({ startMs }) => startMs <= timeMs + CLOCK_TOLERANCE_MS) ?? [])
    .filter(({ startLine, startMs }) => startLine !== undefined && timeMs - startMs <= SLOW_START_MS)
    .sort((a, b) => b.startMs - a.startMs);
  const [latest, before] = starts;
  return latest && latest.startMs - (before?.startMs ?? -Infinity) >= TIMEOUT_MS ? latest.node : undefined;
}

/** The node that is in conflict with the most others; of equals, the first to report it. */
function commonParty(spell: Spell): Node | undefined {
  const opponents = new Map<Node, Set<Node>>();
  const add = (node: Node, others: readonly Node[]): void => {
    opponents.set(node, new Set([...(opponents.get(node) ?? []), ...others]));
  };
  for (const { observer, subjects } of spell) {
    add(observer, subjects.slice(0, 1));
    if (subjects[0]) add(subjects[0], [observer]);
  }
  return maxBy(opponents, ([, others]) => others.size)?.[0];
}
