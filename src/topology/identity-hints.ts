import { matchesIn } from '../logs/matches-in.ts';
import { type AddressMention, addressesIn, hostOf, isAddress, isNodeAddress } from './address.ts';
import { unmapped, withStandIns } from './ipv6.ts';
import { ownAddressesIn } from './own-addresses.ts';
import { servedPortsIn } from './served-ports.ts';
import { peerToldTwice } from './told-endpoints.ts';

/** What the lines of one stream say of its own names and of which names belong together at other nodes. */
export interface IdentityHints {
  /** Keys under which a stream names itself → value → how often. */
  self: Map<string, Map<string, number>>;
  /** `a\0b` → how often a line put two names of one other node side by side. */
  pairs: Map<string, number>;
  /** `word\0address` → how often a word stood before an address: a name only where a node that speaks bears it. */
  before: Map<string, number>;
  /** Ports that the stream says it serves. */
  ports: Set<number>;
  /** The leaders, masters or primaries that it says it follows, and when. */
  upstreams: { address: string; timeMs: number }[];
  /** Addresses that its lines name, its own or others'. */
  addresses: Map<string, number>;
  /** `address:port`, as its lines name them. */
  endpoints: Set<string>;
}

const MAX_VALUES = 16;
const MAX_PAIRS = 2_000;
const MAX_ADDRESSES = 500;
const MAX_UPSTREAMS = 200;

/** Keys that systems use for their own id, name or address. Group 1: the key, group 2: the value. */
const SELF =
  /(?<![a-z0-9-])((?:local|my)[-_ .]?(?:member[-_]?id|node[-_]?id|peer[-_]?id|server[-_]?id|address|addr|id|name|host)|laddr|myid|(?:sentinel|node|server|member) id is|pnn is|(?:instance|[a-z]{1,4}node) uuid|(?:initial[-_])?advertise(?:[-_](?:peer|client|rpc|http|sql))?[-_](?:urls?|addr(?:ess)?|host)|listen[-_]peer[-_]urls?|bind[-_ ]?addr(?:ess)?|node[-_. ]?(?:name|id)|broker[-_. ]?id|member[-_]name|raft[-_]?id)"?\s{0,3}[:= ]\s{0,3}\[?"?([^\s",;[\]]{1,80})/gi;
/** `I'm 2b13d8312ca4`, `this node is db-2`: what a stream calls itself in a sentence; a name with a digit in it. */
const CALLS_ITSELF =
  /(?<![a-z])(?:i'm|i am|(?:my|this|local) (?:node|server|member|broker|peer|instance)?(?: ?id)? ?(?:is|=|:)) ?"?(?=[^\s",;]{0,40}\d)([\w.@-]{3,64})(?![\w@-])/gi;
/** `sessionid = 0x10001830d9b0002`: how a client of ZooKeeper tells its session, by which the server knows it. */
const SESSION = / session ?id(?: =)? (0x[0-9a-f]{8,16})(?!\w)/i;
/** Key of `self` for the sessions that a stream has had; all of them are its own. */
export const SESSIONS = 'sessions';
/** `member failed: elm 10.0.0.2`, `elm: 10.0.0.2:7946`, `elm[10.0.0.2]` (mail), `elm[user@10.0.0.2]` (IRC): a word directly before an address. */
const WORD_ADDRESS =
  /(?<![\w.-])([a-z][\w.-]{1,60})(?::? \(?|\[(?:\w{1,16}@)?)(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})(?![\d.]*\d)/gi;
/** `name=http://host:port`, as in an initial cluster list; with a path (`url=http://host:port/write`) it is a field. */
const NAME_URL = /(?<![\w.-])([A-Za-z][\w.-]{0,60})=https?:\/\/([\w.-]{1,80}):\d{1,5}(?![\d/])/g;
/** `server.3=host:2888:3888`. */
const SERVER_N = /server\.(\d{1,4})\s{0,2}=\s{0,2}([\w.-]{1,80}):\d/g;
/** `"name" (10.0.0.1)`, `name (last seen at 10.0.0.1)`, `name/10.0.0.1:2888`: a host name and its address. */
const NAME_ADDRESS =
  /"?([A-Za-z][\w.-]{0,60}\w)"?(?: \((?:(?:last seen |now )?at )?|\/)(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})/g;
/** `to 3 at election address /10.0.0.3:3888`, `sid: 3 : info : 10.0.0.3:2888`: a numeric id and its address. */
const ID_AT_ADDRESS =
  /(?:to|for|server|sid|peer|id):? (\d{1,4}) (?:at|on|: info :) [\w ]{0,30}\/?[\w.-]{0,60}?\/?(?<![\d.])(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})/g;
/** An id directly followed by an address and a port. */
const ID_ADDRESS =
  /(?<![\w-])([0-9a-f]{12,40}|[0-9a-f-]{36}) (?:at )?(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})[: ]\d{2,5}/g;
/** `node=01hq7 addr=10.0.0.1:9094`, `"peer":"b-2","address":"10.0.0.2"`: a name or an id, and next to it its address. */
const NAME_BESIDE_ADDRESS =
  /(?<![a-z])(?:peer|member|node|server|replica|broker|instance)(?:[-_ .]?(?:id|name))?"?[=:] ?"?(?=[^\s",]{0,63}[a-z])([\w.-]{2,64})"?,? "?(?:peer|member|node|server|remote)?[-_ .]?(?:addr|address|ip|endpoint)"?[=:] ?"?(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})(?![\d.])/gi;
/** `<Worker 'tcp://10.0.0.3:39643', name: loom2, ...>`: the same the other way round. */
const ADDRESS_BESIDE_NAME =
  /(?<![\d.])(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})(?::\d{2,5})?["')\]]{0,2},? ["']?(?:(?:node[-_ ]?|host[-_ ]?|server[-_ ]?)?name|[a-z]{0,4}node[-_ ]?uuid)["']?[=:] ?["']?(?=[^\s"',]{0,63}[a-z])([\w.-]{2,64})/gi;
/** `{node-3}{Xl2a}{9fQw}{10.0.0.3}`: a name, ids and an address, each in braces. */
const BRACED =
  /(?<![}\w])\{([\w.-]{2,60})\}(?:\{[^{}\s]{1,60}\}){1,4}?\{(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})\}/g;
/** What each match of `NAME_ADDRESS` ends with, and what each of `WORD_ADDRESS` and `ID_ADDRESS` does: soon looked for, seldom there. */
const BEHIND_NAME = /(?:\w"?(?: \(|\/)|[( ]at )\d{1,3}\.\d{1,3}\.\d{1,3}\.\d/;
const BEHIND_WORD = /[\w.-](?::? \(?|\[(?:\w{1,16}@)?)\d{1,3}\.\d{1,3}\.\d{1,3}\.\d/;
/** The id of another member under a telling key. */
const PEER_ID =
  /(?:peer|member|node|remote|server|replica|store)(?:[-_ .](?:peer|member|node|server))?[-_ .]?id"?\s{0,2}[:=]\s{0,2}"?([0-9a-f]{8,40})(?![\w-])/gi;
/** `Connecting to MASTER 10.0.0.1:6379`, `primary server: connection to server at "db" (10.0.0.1), port 5432`. */
const UPSTREAM =
  /(?<![a-z])(?:master|primary|leader)(?: server: connection to server at "[\w.-]{1,60}" \(|[^\w\n]{1,8}(?:with address: \/)?)(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}(?:[: ]\d{2,5})?)/i;
/** `Connecting to MASTER cache-0.cache:6379`: the same by name. */
const NAMED_UPSTREAM = /(?<![a-z])to (?:master|primary|leader) ([a-z][\w.-]{0,120}:\d{2,5})(?!\w)/i;

export function newIdentityHints(): IdentityHints {
  return {
    self: new Map(),
    pairs: new Map(),
    before: new Map(),
    ports: new Set(),
    upstreams: [],
    addresses: new Map(),
    endpoints: new Set(),
  };
}

/**
 * Reads one line for names: cheap enough for the first lines of each kind, not meant for every line.
 * Returns whether it names anything new: where it does not, further lines of its kind hardly do.
 */
export function readIdentityHints(hints: IdentityHints, line: string, timeMs = 0): boolean {
  const before = namesKnown(hints);
  const plain = withStandIns(line);
  if (plain === undefined) readLine(hints, unmapped(line), timeMs);
  else {
    const told = newIdentityHints();
    readLine(told, plain.text, timeMs);
    mergeIdentityHints(hints, told, plain.restore);
  }
  return namesKnown(hints) > before;
}

function readLine(hints: IdentityHints, line: string, timeMs: number): void {
  const own = new Set<string>();
  for (const match of matchesIn(line, SELF)) {
    const key = (match[1] ?? '').toLowerCase().replace(/[-_ .]/g, '');
    const value = nameOf(match[2] ?? '', key);
    if (value !== undefined) {
      own.add(value);
      count(mapOf(hints.self, key), value, MAX_VALUES);
    }
  }
  for (const match of matchesIn(line, CALLS_ITSELF)) {
    const value = nameOf(match[1] ?? '', 'id');
    if (value === undefined) continue;
    own.add(value);
    count(mapOf(hints.self, 'called'), value, MAX_VALUES);
  }
  const session = SESSION.exec(line)?.[1];
  if (session !== undefined) count(mapOf(hints.self, SESSIONS), session, MAX_VALUES);
  const addresses = addressesIn(line);
  for (const [kind, host] of addresses.length > 0 ? ownAddressesIn(line) : []) {
    own.add(host);
    count(mapOf(hints.self, kind), host, MAX_VALUES);
  }
  const upstream = (addresses.length > 0 ? UPSTREAM : NAMED_UPSTREAM).exec(line)?.[1];
  if (upstream !== undefined && hints.upstreams.length < MAX_UPSTREAMS)
    hints.upstreams.push({ address: upstream, timeMs });
  for (const { host, port } of addresses) {
    count(hints.addresses, host, MAX_ADDRESSES);
    if (port !== undefined && hints.endpoints.size < MAX_ADDRESSES) hints.endpoints.add(`${host}:${port}`);
  }
  for (const port of servedPortsIn(line)) hints.ports.add(port);
  readPairs(hints, line, own, addresses);
}

function namesKnown({ self, pairs, ports, upstreams, addresses }: IdentityHints): number {
  let known = pairs.size + ports.size + upstreams.length + addresses.size;
  for (const values of self.values()) known += values.size;
  return known;
}

function readPairs(
  hints: IdentityHints,
  line: string,
  own: ReadonlySet<string>,
  addresses: readonly AddressMention[],
): void {
  const pair = (a: string, b: string): void =>
    count(hints.pairs, `${a.toLowerCase()}\0${b.toLowerCase()}`, MAX_PAIRS);
  if (line.includes('=http'))
    for (const match of matchesIn(line, NAME_URL)) pair(match[1] ?? '', hostOf(match[2] ?? ''));
  for (const match of matchesIn(line, SERVER_N)) pair(`#${match[1]}`, hostOf(match[2] ?? ''));
  if (addresses.length === 0) return;
  const told = peerToldTwice(line, addresses);
  if (told && !own.has(told.address) && !own.has(told.name.toLowerCase())) pair(told.name, told.address);
  for (const match of matchesIn(line, ID_AT_ADDRESS)) pair(`#${match[1]}`, match[2] ?? '');
  for (const match of BEHIND_NAME.test(line) ? matchesIn(line, NAME_ADDRESS) : []) {
    if (isNodeAddress(match[2] ?? '')) pair(match[1] ?? '', match[2] ?? '');
  }
  for (const match of line.includes('}{') ? matchesIn(line, BRACED) : []) {
    if (isNodeAddress(match[2] ?? '')) pair(match[1] ?? '', match[2] ?? '');
  }
  for (const match of matchesIn(line, NAME_BESIDE_ADDRESS)) {
    if (isNodeAddress(match[2] ?? '')) pair(match[1] ?? '', match[2] ?? '');
  }
  for (const [, address = '', name = ''] of matchesIn(line, ADDRESS_BESIDE_NAME)) {
    if (isNodeAddress(address)) pair(name, address);
  }
  if (BEHIND_WORD.test(line)) {
    for (const [, word = '', address = ''] of matchesIn(line, WORD_ADDRESS)) {
      if (isNodeAddress(address)) count(hints.before, `${word.toLowerCase()}\0${address}`, MAX_PAIRS);
    }
    for (const match of matchesIn(line, ID_ADDRESS)) pair(match[1] ?? '', match[2] ?? '');
  }
  const ids = new Set(
    matchesIn(line, PEER_ID)
      .map((match) => (match[1] ?? '').toLowerCase())
      .filter((id) => !own.has(id)),
  );
  if (ids.size !== 1) return;
  const hosts = new Set(addresses.map((mention) => mention.host).filter((host) => !own.has(host)));
  const [id] = ids;
  const [host] = hosts;
  if (hosts.size === 1 && id !== undefined && host !== undefined) pair(id, host);
}

/** `rabbit@rmq1` of `tracked_connection_on_node_rabbit@rmq1`. */
const ERLANG_NODE = /(?<=_)[a-z][a-z0-9-]*@[\w.-]+$/i;

/** The name a value stands for; a small number becomes `#n`, so that it is never taken for a word of a text. */
function nameOf(value: string, key: string): string | undefined {
  if (/^\d{1,4}$/.test(value)) return /id|pnn/.test(key) ? `#${value}` : undefined;
  const host = hostOf(ERLANG_NODE.exec(value)?.[0] ?? value);
  if (
    host.length < 2 ||
    /^(?:null|none|nil|undefined|localhost|true|false|default|unknown|unassigned|-+|\*|::1?)$/.test(host)
  )
    return undefined;
  if (/^[\d.]+$/.test(host) && (!isAddress(host) || !isNodeAddress(host))) return undefined;
  return host;
}

function mapOf(self: Map<string, Map<string, number>>, key: string): Map<string, number> {
  let values = self.get(key);
  if (!values) {
    values = new Map();
    self.set(key, values);
  }
  return values;
}

function count(counts: Map<string, number>, key: string, limit: number): void {
  const seen = counts.get(key);
  if (seen !== undefined) counts.set(key, seen + 1);
  else if (counts.size < limit) counts.set(key, 1);
}

/** Adds what another part of the same stream's log said; `named`: what each of its names stands for. */
export function mergeIdentityHints(
  into: IdentityHints,
  from: IdentityHints,
  named = (name: string) => name,
): void {
  const add = (sums: Map<string, number>, counts: ReadonlyMap<string, number>): void => {
    for (const [name, n] of counts) sums.set(named(name), (sums.get(named(name)) ?? 0) + n);
  };
  for (const [key, values] of from.self) add(mapOf(into.self, key), values);
  for (const kind of ['pairs', 'before', 'addresses'] as const) add(into[kind], from[kind]);
  for (const port of from.ports) into.ports.add(port);
  for (const endpoint of from.endpoints)
    if (into.endpoints.size < MAX_ADDRESSES) into.endpoints.add(named(endpoint));
  for (const { address, timeMs } of from.upstreams.slice(0, MAX_UPSTREAMS))
    into.upstreams.push({ address: named(address), timeMs });
}
