import type { Signal } from '../../../catalog/patterns/names.ts';
import { distinct, groupBy, soleItem } from '../../../common/collections.ts';
import { isAddress } from '../../../system/address.ts';
import { isOpaqueId, isPod, workloadOf } from '../../../system/names.ts';
import type { Node } from '../../../system/node.ts';
import { MIN_OUTAGE_MS, TIMEOUT_MS } from '../../read/time-scales.ts';
import type { Observation } from '../../records/observations/observation.ts';
import type { Observed } from '../../records/observations/observed.ts';
import { RECONNECTED, TIMED_OUT, UNREACHABLE } from '../../records/observations/signal-groups.ts';
import { spellsOf } from '../../records/observations/spells.ts';
import { type LogGaps, unavailableDuring } from './log-gaps.ts';

/** The failures that name each node without a log. */
type FailuresByAlias = ReadonlyMap<Node, readonly Observation[]>;

/** The signals of rejected logins and handshakes. They rule out owners of an address: a down node attempts none. */
const REJECTED: readonly Signal[] = ['auth-failure', 'tls-failure'];
const NO_ANSWER: readonly Signal[] = [...TIMED_OUT, 'no-route'];
/** The share of the failures of an address that must name its owner as well. */
const MIN_NAMED_SHARE = 0.5;

/**
 * Re-points the observations that name a node by an alias: an address or a member id that no log claims, or the name of
 * the service in front of a pod. Most programs log their own address and id only at their start, if at all.
 */
export function resolveAliases(observed: Observed, gaps: LogGaps): Observation[] {
  const failures = observed.observations.find([...UNREACHABLE, ...REJECTED]);
  const byAlias = failuresByAlias(failures);
  const addresses = ownersOfAddresses(observed, gaps, byAlias);
  const pods = podsBehindServices(observed, gaps, byAlias);
  const ids = ownersOfIds(observed, failures);
  return observed.observations.all.map((observation) => {
    const { signal, subjects, attrs, observer } = observation;
    const isAboutLink = UNREACHABLE.includes(signal) || RECONNECTED.includes(signal);
    const member = isAboutLink && subjects.length === 0 ? ids.get(attrs.peer) : undefined;
    const subject = pods.get(observation) ?? member;
    if (subject === undefined || subject === observer) return withOwners(observation, addresses);
    return { ...observation, subjects: [subject], named: [subject], inferredSubject: subject };
  });
}

function failuresByAlias(failures: readonly Observation[]): FailuresByAlias {
  const byAlias = new Map<Node, Observation[]>();
  for (const failure of failures)
    for (const alias of failure.subjects.filter((node) => !hasLog(node))) {
      const own = byAlias.get(alias);
      if (own) own.push(failure);
      else byAlias.set(alias, [failure]);
    }
  return byAlias;
}

function hasLog({ streams }: Node): boolean {
  return streams.length > 0;
}

function ownersOfAddresses(observed: Observed, gaps: LogGaps, byAlias: FailuresByAlias): Map<Node, Node> {
  const owners = new Map<Node, Node>();
  for (const [alias, failures] of byAlias) {
    if (!isAddress(alias.name)) continue;
    const owner =
      namedAlongside(failures) ??
      unavailableDuring(gaps, failures, mayOwnAddress) ??
      isolatedDuring(observed, failures, mayOwnAddress);
    if (owner) owners.set(alias, owner);
  }
  return owners;
}

/** The pod that each failure of a service is about. It can be another one in each spell. */
function podsBehindServices(
  observed: Observed,
  gaps: LogGaps,
  byAlias: FailuresByAlias,
): Map<Observation, Node> {
  const workloads = new Set(
    observed.nodes.filter(({ name }) => isPod(name)).map(({ name }) => workloadOf(name)),
  );
  const pods = new Map<Observation, Node>();
  for (const [service, failures] of byAlias) {
    if (!workloads.has(service.name)) continue;
    const isReplica = ({ name }: Node): boolean => workloadOf(name) === service.name;
    for (const spell of spellsOf(failures)) {
      const pod = unavailableDuring(gaps, spell, isReplica) ?? isolatedDuring(observed, spell, isReplica);
      if (pod) for (const failure of spell) pods.set(failure, pod);
    }
  }
  return pods;
}

/** Whether a node may own an unknown address: it has no known one, or is a pod, since pods move and use services. */
function mayOwnAddress({ hosts, name, podsBeganMs }: Node): boolean {
  return hosts.size === 0 || isPod(name) || podsBeganMs !== undefined;
}

/** The one node with a log that enough of the failures of an address also name. */
function namedAlongside(failures: readonly Observation[]): Node | undefined {
  const named = failures.flatMap(({ subjects }) => subjects.filter(hasLog));
  return named.length >= failures.length * MIN_NAMED_SHARE ? soleItem(named) : undefined;
}

/** The only candidate whose own connections time out while those to an alias do: a partition cuts both ways. */
function isolatedDuring(
  { observations, nodes }: Observed,
  failures: readonly Observation[],
  isCandidate: (node: Node) => boolean,
): Node | undefined {
  const [fromMs = 0, toMs = 0] = [failures[0]?.timeMs, failures.at(-1)?.timeMs];
  if (toMs - fromMs < MIN_OUTAGE_MS || !failures.some(({ signal }) => NO_ANSWER.includes(signal)))
    return undefined;
  const observers = new Set(failures.map(({ observer }) => observer));
  const others = nodes.filter(
    (observer) =>
      !observers.has(observer) &&
      isCandidate(observer) &&
      observations.has(NO_ANSWER, { observer, fromMs, toMs: toMs + TIMEOUT_MS }),
  );
  return soleItem(others);
}

/** Maps each member id to the only member of the cluster that does not report it lost, since none reports itself. */
function ownersOfIds({ nodes }: Observed, failures: readonly Observation[]): Map<string | undefined, Node> {
  const clusters = groupBy(nodes, ({ cluster }) => cluster);
  const unresolved = failures.filter(
    ({ subjects, attrs }) => subjects.length === 0 && isOpaqueId(attrs.peer ?? ''),
  );
  const owners = new Map<string | undefined, Node>();
  for (const [id, own] of groupBy(unresolved, ({ attrs }) => attrs.peer)) {
    const observers = new Set(own.map(({ observer }) => observer));
    const members = clusters.get(own[0]?.observer.cluster ?? '') ?? [];
    if (observers.size < Math.max(2, members.length - 1)) continue;
    const owner = soleItem(members.filter((member) => !observers.has(member)));
    if (owner) owners.set(id, owner);
  }
  return owners;
}

function withOwners(observation: Observation, owners: ReadonlyMap<Node, Node>): Observation {
  const { observer, named, peer, inferredSubject } = observation;
  const ownerOf = (node: Node | undefined): Node | undefined => node && (owners.get(node) ?? node);
  if (!named.some((node) => owners.has(node))) return observation;
  const owned = distinct(named.map((node) => owners.get(node) ?? node));
  const subjects = owned.filter((node) => node !== observer);
  return {
    ...observation,
    named: owned,
    subjects,
    peer: ownerOf(peer),
    inferredSubject: ownerOf(inferredSubject),
  };
}
