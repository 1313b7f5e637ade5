import type { Observation } from '../evidence/observation.ts';
import { UNREACHABLE } from '../evidence/signal-groups.ts';
import { distinct, groupBy, soleItem } from '../statistics/collections.ts';
import { isAddress } from '../topology/address.ts';
import { isPod } from '../topology/family-of.ts';
import type { Node } from '../topology/node.ts';
import { type LogGaps, silentDuring } from './log-gaps.ts';
import type { Observed } from './observed.ts';

/** The share of the failures of an address that must name its owner as well. */
const MIN_NAMED_SHARE = 0.5;

/** Re-points the observations about an address that no log claims at the node that evidently owns it. */
export function resolveAliases({ observations }: Observed, gaps: LogGaps): Observation[] {
  const mentions = observations
    .find(UNREACHABLE, { keywords: true })
    .flatMap((failure) => failure.subjects.filter(isUnclaimed).map((alias) => ({ alias, failure })));
  const owners = new Map<Node, Node>();
  for (const [alias, own] of groupBy(mentions, ({ alias }) => alias)) {
    const failures = own.map(({ failure }) => failure);
    const owner = namedAlongside(failures) ?? soleItem(silentDuring(gaps, failures).filter(mayOwnAddress));
    if (owner) owners.set(alias, owner);
  }
  return observations.all.map((observation) => withOwners(observation, owners));
}

function isUnclaimed({ name, streams }: Node): boolean {
  return streams.length === 0 && isAddress(name);
}

function mayOwnAddress({ hosts, name, podsBeganMs }: Node): boolean {
  return hosts.size === 0 || isPod(name) || podsBeganMs !== undefined;
}

function namedAlongside(failures: readonly Observation[]): Node | undefined {
  const named = failures.flatMap(({ subjects }) => subjects.filter(({ streams }) => streams.length > 0));
  return named.length >= failures.length * MIN_NAMED_SHARE ? soleItem(named) : undefined;
}

function withOwners(observation: Observation, owners: ReadonlyMap<Node, Node>): Observation {
  const { observer, named, peer } = observation;
  if (!named.some((node) => owners.has(node))) return observation;
  const owned = distinct(named.map((node) => owners.get(node) ?? node));
  const subjects = owned.filter((node) => node !== observer);
  return { ...observation, named: owned, subjects, peer: peer && (owners.get(peer) ?? peer) };
}
