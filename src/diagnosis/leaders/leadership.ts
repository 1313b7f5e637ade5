import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import { withoutShards } from './without-shards.ts';

/** A node that took the lead (leader, primary, master) at a time. */
export interface Reign {
  leader: Node;
  startMs: number;
  /** It had the lead before, since nobody says when: `startMs` is when that shows, as it is replaced. */
  isIncumbent?: boolean;
  term: number | undefined;
  seen: Observation[];
}

/** Who led when, as all nodes testify. */
export interface Leadership {
  /** In order of time; the same leader elected again counts anew when others ruled or none did between. */
  reigns: readonly Reign[];
}

const SAME_ELECTION_MS = 5_000;

/** Reads the changes of leadership off what the nodes say of themselves and of each other. */
export function leadershipOf(input: Pick<Case, 'observations' | 'directory'>): Leadership {
  const reigns: Reign[] = [];
  const followers = placesOf(observationsOf(input, ['role-replica']));
  const claims = withoutShards(observationsOf(input, ['leader-elected', 'role-primary', 'leader-replaced']));
  for (const seen of claims) {
    const leader = leaderIn({ observations: claims, directory: input.directory }, seen);
    // `FOLLOWING - LEADER ELECTION TOOK`: there is a leader now, and it is another one.
    if (!leader || (leader === seen.observer && followers.has(placeOf(seen)))) continue;
    addClaim(reigns, leader, seen);
  }
  return { reigns };
}

/** Adds a record to the reign that it tells of, or begins one with it. */
function addClaim(reigns: Reign[], leader: Node, seen: Observation): void {
  const { signal, timeMs, attrs } = seen;
  const own = reigns.findLast((reign) => reign.leader === leader);
  const latest = reigns.findLast((reign) => reign.leader.cluster === leader.cluster);
  const isIncumbent = signal === 'leader-replaced';
  const reign = { leader, startMs: timeMs, isIncumbent, term: attrs.term, seen: [seen] };
  const isJustBegun = ({ startMs }: Reign): boolean => timeMs - startMs < SAME_ELECTION_MS;
  // By a watcher's clock it may be replaced a moment after its successor has taken the lead.
  if (isIncumbent && latest && latest !== own && isJustBegun(latest)) {
    if (!own) reigns.splice(reigns.indexOf(latest), 0, { ...reign, startMs: latest.startMs - 1 });
  } else if (own && (own === latest || isJustBegun(own)) && isOfItsTerm(seen, own)) {
    own.seen.push(seen);
    own.term ??= attrs.term;
  } else reigns.push(reign);
}

function isOfItsTerm({ attrs, timeMs }: Observation, { term, startMs }: Reign): boolean {
  return attrs.term === undefined || term === undefined || attrs.term === term || timeMs - startMs < 500;
}

const OWN_ROLE_MS = 2_000;

/**
 * Whom a record declares leader: the one that its wording puts in that place; the stream where it speaks of its own role,
 * then or just before or after; else the last one it names. A record that names nobody says only that an election is over.
 */
export function leaderIn(
  input: Pick<Case, 'observations' | 'directory'>,
  seen: Observation,
): Node | undefined {
  const { observer, timeMs } = seen;
  if (seen.signal === 'role-primary') return observer;
  const { peer } = seen.attrs;
  const stated = peer === undefined ? undefined : input.directory.resolve(peer, observer);
  if (stated !== undefined && seen.named.includes(stated)) return stated;
  const near = { observer, fromMs: timeMs - OWN_ROLE_MS, toMs: timeMs + OWN_ROLE_MS };
  if (observationsOf(input, ['role-primary'], near).length > 0) return observer;
  const named = seen.named.at(-1);
  // It names a leader, by a name that is nobody's here: not the one who says so.
  return named === observer && peer !== undefined && stated !== observer ? undefined : named;
}
