import { addressesIn, isAddress } from '../../nodes/address.ts';
import { isPod } from '../../nodes/family-of.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, type Observation, observationsAbout, observationsOf } from '../case.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import { withOwners } from './with-owners.ts';

const AT_LEAST = 2;
/** One testimony is enough in the very moment in which a process ends. */
const AT_ONCE_MS = 200;
const CLOSING_MS = 1_000;
const SHARE = 0.9;
/** Of those who miss an address, so few may be its own node. */
const OWN_SHARE = 0.25;
const SLACK_MS = 2_000;

/** A time when a node's process did not run, for whatever reason. */
export interface Away {
  node: Node;
  fromMs: number;
  toMs: number | undefined;
}

/**
 * An address that no log claims, missed exactly while one speaking node without a known address was away, is that
 * node's; a pod is called at that of its service too, and may have had another before. Returns the case with that address's testimonies placed on the node.
 */
export function placeGhosts(input: Case, absences: readonly Away[]): Case {
  const places = new Map<Node, Node>();
  const byNode = groupBy(absences, ({ node }) => node);
  for (const [ghost, testimonies] of ghostsOf(input)) {
    const firstMs = testimonies[0]?.timeMs ?? 0;
    const isAtOnce = absences.some(
      ({ fromMs }) => firstMs >= fromMs - AT_ONCE_MS && firstMs <= fromMs + CLOSING_MS,
    );
    if (testimonies.length < AT_LEAST && !isAtOnce) continue;
    const away = new Set(
      [...byNode].filter(([, spans]) => coincides(spans, testimonies)).map(([each]) => each),
    );
    const [node] = away;
    if (away.size !== 1 || node === undefined || isOfOtherSoftware(input, ghost, node)) continue;
    if (node.hosts.size === 0 || mayHaveAnother(input, node, testimonies)) places.set(ghost, node);
  }
  return withOwners(input, withoutCrowds(input, places));
}

/** A container that moves has two addresses. */
const MOST_ADDRESSES = 2;

/**
 * Many addresses that are named while one node is away are those of many: the ones that were only tried instead of it are
 * not its own, and whoever misses them all has lost itself.
 */
function withoutCrowds(input: Case, places: ReadonlyMap<Node, Node>): Map<Node, Node> {
  const isMissed = (ghost: Node): boolean =>
    observationsAbout(input, ghost).some(({ signal }) => UNREACHABLE.includes(signal));
  const kept = new Map(places);
  for (const [node, own] of groupBy([...places], ([, owner]) => owner)) {
    const addresses = own.flatMap(([ghost]) => (isAddress(ghost.name) ? ghost : []));
    if (hasService(node) || addresses.length <= MOST_ADDRESSES) continue;
    const missed = addresses.filter(isMissed);
    for (const ghost of addresses)
      if (missed.length > MOST_ADDRESSES || !missed.includes(ghost)) kept.delete(ghost);
  }
  return kept;
}

function hasService({ podsBeganMs, name }: Node): boolean {
  return podsBeganMs !== undefined || isPod(name);
}

/** Whether one without a log is named as the members of another software are: their client is restarted with them, and is none. */
function isOfOtherSoftware({ nodes }: Case, ghost: Node, node: Node): boolean {
  return ghost.cluster !== node.cluster && nodes.some(({ cluster: family }) => family === ghost.cluster);
}

/** Whether the addresses that a node is known by are named only after a time: a pod comes back with another. */
function hasMoved(input: Case, node: Node, sinceMs: number): boolean {
  const first = input.observations.find(
    ({ named, text }) => named.includes(node) && addressesIn(text).some(({ host }) => node.hosts.has(host)),
  );
  return first !== undefined && first.timeMs > sinceMs;
}

/** Whether a node may be sought at another address than its own. One that misses that address itself may have died of that. */
function mayHaveAnother(input: Case, node: Node, testimonies: readonly Observation[]): boolean {
  if (testimonies.some(({ observer }) => observer === node)) return false;
  return hasService(node) || hasMoved(input, node, testimonies[0]?.timeMs ?? 0);
}

function ghostsOf(input: Case): Map<Node, Observation[]> {
  const ghosts = new Map<Node, Observation[]>();
  for (const seen of observationsOf(input, [...UNREACHABLE, 'retry'])) {
    for (const subject of seen.subjects) {
      if (subject.streams.length === 0) ghosts.set(subject, [...(ghosts.get(subject) ?? []), seen]);
    }
  }
  return ghosts;
}

/** Whether the testimonies fall into the times that a node was away, taken together. */
function coincides(spans: readonly Away[], testimonies: readonly Observation[]): boolean {
  const isIn = (seen: Observation): boolean =>
    spans.some(
      (span) =>
        seen.timeMs >= span.fromMs - SLACK_MS &&
        seen.timeMs <= (span.toMs ?? Number.POSITIVE_INFINITY) + SLACK_MS,
    );
  // As it stops or starts, a member may ask itself as it asks the others.
  const own = testimonies.filter(({ observer }) => observer === spans[0]?.node);
  if (own.length > testimonies.length * OWN_SHARE || !own.every(isIn)) return false;
  return testimonies.filter(isIn).length >= testimonies.length * SHARE;
}
