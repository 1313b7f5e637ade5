import type { Node } from '../../nodes/node-directory.ts';
import { OPAQUE_IDS } from '../../nodes/opaque-ids.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { LINKED, UNREACHABLE } from '../signal-groups.ts';

/** The id of a request is told of by several too, but not for so long. */
const OUTLASTS_REQUEST_MS = 15_000;

/**
 * Members that call each other by ids which no line puts beside a name, as where the logs lack their start: an id that all
 * members but one miss is that one's, since nobody misses itself. The only id that all of them miss is of a member
 * without a log.
 */
export function nameOpaqueIds(input: Case): Case {
  const told = observationsOf(input, [...UNREACHABLE, ...LINKED]);
  if (!told.some((seen) => seen.subjects.length === 0 && idIn(seen))) return input;
  const ofPeers = withoutOwnIds(told);
  const unnamed = ofPeers.filter(({ subjects }) => subjects.length === 0);
  const owners = ownersOf(
    input,
    ofPeers.filter(({ signal }) => UNREACHABLE.includes(signal)),
  );
  for (const [id = '', owner] of owners) owner.ids = (owner.ids ?? new Set<string>()).add(id);
  const named = new Map<Observation, Observation>();
  for (const seen of unnamed) {
    const owner = owners.get(idIn(seen));
    if (owner !== undefined && owner !== seen.observer)
      named.set(seen, { ...seen, subjects: [owner], named: [...seen.named, owner] });
  }
  return named.size === 0
    ? input
    : { ...input, observations: input.observations.map((seen) => named.get(seen) ?? seen) };
}

/** Without records whose only id is one that their stream writes beside that of a peer too: its own, or that of its view. */
function withoutOwnIds(told: readonly Observation[]): Observation[] {
  const own = new Set(
    told.flatMap(({ attrs: { peer }, text, stream }) =>
      (peer?.match(OPAQUE_IDS) ? (text.match(OPAQUE_IDS) ?? []) : []).flatMap((id) =>
        peer?.includes(id) ? [] : `${stream} ${id}`,
      ),
    ),
  );
  return told.filter((seen) => seen.attrs.peer !== undefined || !own.has(`${seen.stream} ${idIn(seen)}`));
}

function ownersOf(input: Case, losses: readonly Observation[]): Map<string | undefined, Node> {
  const missed = groupBy(losses, idIn);
  missed.delete(undefined);
  const owners = new Map<string | undefined, Node>();
  const ofNone: [string, Observation][] = [];
  for (const [id = '', records] of missed) {
    const others = othersThan(input, records);
    const [other] = others ?? [];
    const lost = records.find(({ attrs, subjects }) => attrs.peer !== undefined && subjects.length === 0);
    if (other !== undefined && others?.length === 1) owners.set(id, other);
    else if (others?.length === 0 && lost !== undefined) ofNone.push([id, lost]);
  }
  for (const [id, { observer }] of ofNone.length === 1 ? ofNone : []) {
    // The other servers of its machine may have told its name.
    const [housed, ...more] = input.directory.nodes.filter(
      (node) => node.colocated && node.cluster === observer.cluster && node.streams.length === 0,
    );
    const unheard = housed && more.length === 0 ? housed : input.directory.byHostName(id);
    unheard.cluster = observer.cluster;
    owners.set(id, unheard);
  }
  return owners;
}

/** The id that the wording gives for the peer, else the only one that the record holds. */
function idIn({ attrs, text }: Observation): string | undefined {
  const ids = [...new Set((attrs.peer ?? text).match(OPAQUE_IDS))];
  return ids.length === 1 ? ids[0] : undefined;
}

/** The nodes of the witnesses' software that are not among them; two of one software must be. Undefined for an id of no member. */
function othersThan({ nodes }: Case, records: readonly Observation[]): Node[] | undefined {
  const witnesses = new Set(records.map(({ observer }) => observer));
  const isMember =
    records.some(({ attrs }) => attrs.peer !== undefined) ||
    (records.at(-1)?.timeMs ?? 0) - (records[0]?.timeMs ?? 0) >= OUTLASTS_REQUEST_MS;
  if (!isMember) return undefined;
  const families = new Set([...witnesses].map(({ cluster: family }) => family));
  if (families.size === witnesses.size) return undefined;
  return nodes.filter((node) => families.has(node.cluster) && !witnesses.has(node));
}
