import { append, groupBy, memoize, tally } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { allMatches } from '../../common/text-search.ts';
import { hostOf, isAddress } from './address.ts';
import { clientIn, withoutWord } from './mentions.ts';
import type { Node } from './node.ts';
import type { NodeDirectory } from './node-directory.ts';

/** A line that may mention other nodes, and the node that wrote it. */
export interface ObservedLine {
  observer: Node;
  text: string;
}

const MIN_VOTES = 2;
const MIN_VOTE_SHARE = 0.8;

/**
 * Finds the owners of unclaimed addresses. Each line that mentions exactly one known node and one unclaimed address
 * (`payment: connect ECONNREFUSED 10.0.0.4:8080`) is a vote. A node cannot win if it already has an address or mentions
 * this one in its own log.
 */
export function assignAddressesByMention(directory: NodeDirectory, lines: Iterable<ObservedLine>): void {
  const votes = new Map<Node, Map<Node, number>>();
  const mentionedBy = new Map<Node, Set<Node>>();
  for (const { observer, text } of lines) {
    // An access log has the client next to the upstream, and they are different nodes.
    const client = clientIn(text);
    const rest = client === undefined ? text : withoutWord(text, client);
    const named = directory.mentionedIn(rest, observer).filter((node) => node !== observer);
    const addresses = named.filter(isBareAddress);
    const known = named.filter((node) => !isBareAddress(node));
    for (const address of addresses)
      mentionedBy.set(address, (mentionedBy.get(address) ?? new Set<Node>()).add(observer));
    const [address] = addresses;
    const [node] = known;
    if (addresses.length !== 1 || known.length !== 1 || !address || !node || node.hosts.size > 0) continue;
    const counts = votes.get(address) ?? new Map<Node, number>();
    votes.set(address, counts.set(node, (counts.get(node) ?? 0) + 1));
  }
  for (const [address, counts] of votes) {
    const possible = [...counts].filter(([node]) => !mentionedBy.get(address)?.has(node));
    const total = sumBy(possible, ([, n]) => n);
    const [best] = possible.sort((a, b) => b[1] - a[1]);
    if (best && best[1] >= MIN_VOTES && best[1] / total >= MIN_VOTE_SHARE) directory.merge(address, best[0]);
  }
}

function isBareAddress({ name, streams }: Node): boolean {
  return streams.length === 0 && isAddress(hostOf(name));
}

/** Request and trace ids that are long enough not to collide. */
const REQUEST_ID = /(?<![\w-])(?=[\d-]{0,35}[a-f])[\da-f][\da-f-]{9,35}(?![\w-])/g;
const MIN_REQUESTS = 4;
/** A request that was retried at another upstream is in the logs of both. */
const MIN_REQUEST_SHARE = 0.9;

/**
 * Finds the owners of a load balancer's upstream addresses. The owner is the only node that logs the ids of the
 * requests sent to that address and not those sent elsewhere.
 * @param linesByNode a sample of each node's lines, from about the same time
 */
export function assignUpstreams(
  directory: NodeDirectory,
  linesByNode: ReadonlyMap<Node, readonly string[]>,
): void {
  const sentTo = new Map<string, Node>();
  for (const [proxy, lines] of linesByNode) {
    for (const line of lines) {
      const upstream = directory.upstreamIn(line, proxy);
      if (upstream !== undefined) for (const id of line.match(REQUEST_ID) ?? []) sentTo.set(id, upstream);
    }
  }
  const upstreams = new Set(sentTo.values());
  if (upstreams.size < 2) return;
  const owners = new Map<Node, Node[]>();
  for (const [node, lines] of linesByNode) {
    const ids = new Set(lines.flatMap((line) => line.match(REQUEST_ID) ?? []));
    const at = [...ids].flatMap((id) => sentTo.get(id) ?? []);
    for (const [address, requests] of tally(at))
      if (requests >= Math.max(MIN_REQUESTS, at.length * MIN_REQUEST_SHARE)) append(owners, address, node);
  }
  for (const address of [...upstreams].filter(({ streams }) => streams.length === 0)) {
    const [only, other] = owners.get(address) ?? [];
    if (only?.hosts.size === 0 && other === undefined) directory.merge(address, only);
  }
}

const PORT = /(?:[\w\]]:|port[= ])(\d{4,5})(?!\d)/g;

/** Sets `calls` of each client and proxy to the co-located server whose ports it mentions most often. */
export function assignCalledServers(nodes: readonly Node[], lines: Iterable<ObservedLine>): void {
  const colocated = nodes.filter((node) => node.colocated && node.server?.role !== 'proxy');
  if (colocated.length === 0) return;
  const callers = [...lines].filter(
    ({ observer: { server, colocated } }) => server?.role === 'proxy' || (server ?? colocated) === undefined,
  );
  const serverOn = memoize((port: number) => colocated.find(({ ports }) => ports.has(port))?.server);
  for (const [caller, own] of groupBy(callers, ({ observer }) => observer)) {
    const called = own
      .flatMap(({ text }) => allMatches(text, PORT))
      .flatMap(([, port]) => serverOn(Number(port)) ?? []);
    const [top] = [...groupBy(called, (server) => server)].sort(([, a], [, b]) => b.length - a.length);
    if (top) [caller.calls] = top;
  }
}
