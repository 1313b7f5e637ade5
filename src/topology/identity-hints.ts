import { allMatches } from '../logs/text-search.ts';
import {
  type AddressMention,
  addressesIn,
  hostOf,
  isAddress,
  isNodeAddress,
  maskIpv6,
  unmapped,
} from './address.ts';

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
const SELF_IN_SENTENCE =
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
const NAME_ADDRESS_PREFILTER = /(?:\w"?(?: \(|\/)|[( ]at )\d{1,3}\.\d{1,3}\.\d{1,3}\.\d/;
const WORD_ADDRESS_PREFILTER = /[\w.-](?::? \(?|\[(?:\w{1,16}@)?)\d{1,3}\.\d{1,3}\.\d{1,3}\.\d/;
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
  const before = hintCount(hints);
  const plain = maskIpv6(line);
  if (plain === undefined) readLine(hints, unmapped(line), timeMs);
  else {
    const found = newIdentityHints();
    readLine(found, plain.text, timeMs);
    mergeIdentityHints(hints, found, plain.restore);
  }
  return hintCount(hints) > before;
}

function readLine(hints: IdentityHints, line: string, timeMs: number): void {
  const own = new Set<string>();
  for (const match of allMatches(line, SELF)) {
    const key = (match[1] ?? '').toLowerCase().replace(/[-_ .]/g, '');
    const value = normalizeName(match[2] ?? '', key);
    if (value !== undefined) {
      own.add(value);
      count(countsFor(hints.self, key), value, MAX_VALUES);
    }
  }
  for (const match of allMatches(line, SELF_IN_SENTENCE)) {
    const value = normalizeName(match[1] ?? '', 'id');
    if (value === undefined) continue;
    own.add(value);
    count(countsFor(hints.self, 'called'), value, MAX_VALUES);
  }
  const session = SESSION.exec(line)?.[1];
  if (session !== undefined) count(countsFor(hints.self, SESSIONS), session, MAX_VALUES);
  const addresses = addressesIn(line);
  for (const [kind, host] of addresses.length > 0 ? ownAddressesIn(line) : []) {
    own.add(host);
    count(countsFor(hints.self, kind), host, MAX_VALUES);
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

function hintCount({ self, pairs, ports, upstreams, addresses }: IdentityHints): number {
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
    for (const match of allMatches(line, NAME_URL)) pair(match[1] ?? '', hostOf(match[2] ?? ''));
  for (const match of allMatches(line, SERVER_N)) pair(`#${match[1]}`, hostOf(match[2] ?? ''));
  if (addresses.length === 0) return;
  const found = pairByPort(line, addresses);
  if (found && !own.has(found.address) && !own.has(found.name.toLowerCase())) pair(found.name, found.address);
  for (const match of allMatches(line, ID_AT_ADDRESS)) pair(`#${match[1]}`, match[2] ?? '');
  for (const match of NAME_ADDRESS_PREFILTER.test(line) ? allMatches(line, NAME_ADDRESS) : []) {
    if (isNodeAddress(match[2] ?? '')) pair(match[1] ?? '', match[2] ?? '');
  }
  for (const match of line.includes('}{') ? allMatches(line, BRACED) : []) {
    if (isNodeAddress(match[2] ?? '')) pair(match[1] ?? '', match[2] ?? '');
  }
  for (const match of allMatches(line, NAME_BESIDE_ADDRESS)) {
    if (isNodeAddress(match[2] ?? '')) pair(match[1] ?? '', match[2] ?? '');
  }
  for (const [, address = '', name = ''] of allMatches(line, ADDRESS_BESIDE_NAME)) {
    if (isNodeAddress(address)) pair(name, address);
  }
  if (WORD_ADDRESS_PREFILTER.test(line)) {
    for (const [, word = '', address = ''] of allMatches(line, WORD_ADDRESS)) {
      if (isNodeAddress(address)) count(hints.before, `${word.toLowerCase()}\0${address}`, MAX_PAIRS);
    }
    for (const match of allMatches(line, ID_ADDRESS)) pair(match[1] ?? '', match[2] ?? '');
  }
  const ids = new Set(
    allMatches(line, PEER_ID)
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
function normalizeName(value: string, key: string): string | undefined {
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

function countsFor(self: Map<string, Map<string, number>>, key: string): Map<string, number> {
  let values = self.get(key);
  if (!values) {
    values = new Map();
    self.set(key, values);
  }
  return values;
}

function count(counts: Map<string, number>, key: string, limit: number): void {
  const current = counts.get(key);
  if (current !== undefined) counts.set(key, current + 1);
  else if (counts.size < limit) counts.set(key, 1);
}

/** Adds what another part of the same stream's log said; `named`: what each of its names stands for. */
export function mergeIdentityHints(
  into: IdentityHints,
  from: IdentityHints,
  rename = (name: string) => name,
): void {
  const add = (sums: Map<string, number>, counts: ReadonlyMap<string, number>): void => {
    for (const [name, n] of counts) sums.set(rename(name), (sums.get(rename(name)) ?? 0) + n);
  };
  for (const [key, values] of from.self) add(countsFor(into.self, key), values);
  for (const kind of ['pairs', 'before', 'addresses'] as const) add(into[kind], from[kind]);
  for (const port of from.ports) into.ports.add(port);
  for (const endpoint of from.endpoints)
    if (into.endpoints.size < MAX_ADDRESSES) into.endpoints.add(rename(endpoint));
  for (const { address, timeMs } of from.upstreams.slice(0, MAX_UPSTREAMS))
    into.upstreams.push({ address: rename(address), timeMs });
}

/** `read tcp 10.0.0.1:5000->10.0.0.2:2380`: the left side is the stream's own end. Go's JSON escapes the arrow. */
const SOCKET = /(?:tcp[46]?|udp[46]?) \[?(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})\]?:\d{1,5}-(?:>|\\u003e)/g;
/**
 * `Listening for connections on 10.0.0.1:4222`, `listening at http://10.0.0.1:8080`, `msg="Listening on"
 * address=10.0.0.1:9093`, `listening on 10.0.0.1#53`: where the stream itself serves.
 */
const LISTENING =
  /(?:listen(?:ing|s|er)?|bound|binding|(?:command|server) socket|(?:serving|start(?:ing|ed)?|running)(?![\w -]{0,60} to[ :]))(?: [\w-]{1,20}){0,5}[ ,:]{0,3}(?:on|at|to)(?::?[ \t]{1,16}(?:ipv4 )?(?:address )?|",? ?"?(?:listen_?)?addr(?:ess)?"?[=:] ?"?)["'<]?(?:[a-z]{2,5}:\/\/)?"?\[?(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})\]?(?:[:#]\d|",? port \d)/gi;
/** `IP address for this node updated to 10.0.0.1`, `my election bind port: /10.0.0.1:3888`: an address that a stream calls its own. */
const OWN_ADDRESS =
  /(?:address|ip|endpoint) (?:for|of) (?:this|the local|my) (?:node|server|member|host|instance|broker)[\w ]{0,24}?[ :=]"?(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})|(?<![a-z])(?:my|our|own|local|this (?:node|server|member)'s) (?:[a-z]{2,12} ){0,3}(?:address|ip|endpoint|port)(?: is| set to| changed to|:|=) ?"?\/?(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})|(?:advertise addrs?: (?:[a-z]{2,8}: )?|publish_address \{(?:[\w.-]{1,80}\/)?)(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})/gi;
/** A caller that quotes why a server turned it away, and with that the address by which the server knows it. */
const REFUSED_AS =
  /(?:error (?:re)?connecting to|could not connect to) .{0,300}?(?:denied for user '[^']{0,64}'@'|entry for (?:replication connection from )?host ")(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})/gi;
/** `10.0.0.1:4379: connected to 10.0.0.2:4379`: a line about another that begins with the stream's own address. */
const OWN_PREFIX =
  /(?<![\d.>-])(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}):\d{2,5}: (?:connected to|node|peer|lost) \d{1,3}\.\d/g;
/** `[10.0.0.1]:5701 [orders] [5.3.2] `: the stream's own address before the name of its cluster and its version. */
const OWN_HEADER =
  /(?<![\w\]>-])\[(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})\]:\d{2,5} \[[\w.-]{0,60}\] \[\d{1,3}\.\d{1,3}[\w.-]{0,30}\] /g;
/** `Node at 10.0.0.1:8300 [Follower] entering Follower state`: a member that tells of its own role. */
const OWN_ROLE =
  /(?<![a-z])node at (\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}):\d{2,5} \[(?:follower|candidate|leader)\]/gi;
/**
 * `local="10.0.0.1:8443" remote="10.0.0.2:8443"`, `fd 19, aka 10.0.0.1:49376, peer of 10.0.0.2:3301`: the stream's own end
 * of a connection that it tells both ends of.
 */
const LOCAL_END =
  /(?<![\w.-])(?:local"?[=:] ?"?[[/]?|fd \d{1,6}, aka )(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})\]?:\d{2,5}(?!\d)/g;
/** `neighbor 10.0.0.2 on eth0:10.0.0.1`, `interface bond0 (10.0.0.1)`: the address of a network interface of its own. */
const INTERFACE =
  /(?<![\w.-])(?:eth|en[ops]|bond|vlan|wlan|tun|tap|wg)\d[\w.-]{0,15}(?::| ?\(|\/| address )(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})(?![\d.]*\d)/g;
/** `API: http://10.0.0.1:9000  http://127.0.0.1:9000`: an address beside that of the machine itself. */
const BESIDE_LOOPBACK =
  /(?<![\d.])(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}):\d{2,5}[/, ]{1,4}(?:https?:\/\/)?127\.0\.0\.1:\d/g;
/** `accepting AMQP connection <0.1.0> (10.0.0.9:40116 -> 10.0.0.1:5672)`: of a connection that it accepts, the right side. */
const ACCEPTED =
  /accept(?:ing|ed) (?:\w{1,12} )?connection (?:[^()]{0,40}\()?\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}:\d{1,5} -> (\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}):\d/gi;

/** `[ListenerHandler-zk1/10.0.0.1:3888:...]`: a thread that is named after where it listens. */
const LISTENER = /ListenerHandler-[\w.-]{0,120}\/(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}):\d/g;

/** The way of a server that tells its address with each connection that it accepts. */
export const ACCEPTING = 'accepted';

const OWN_ADDRESSES: readonly (readonly [string, RegExp])[] = [
  ['socket', SOCKET],
  ['socket', REFUSED_AS],
  [ACCEPTING, ACCEPTED],
  ['listening', LISTENING],
  ['listening', LISTENER],
  ['address', OWN_ADDRESS],
  ['prefix', OWN_PREFIX],
  ['header', OWN_HEADER],
  ['interface', INTERFACE],
  ['role', OWN_ROLE],
  ['local', LOCAL_END],
  ['loopback', BESIDE_LOOPBACK],
];

/** The addresses that a line gives as its stream's own, each after the way in which it does: ends of sockets, where it listens. */
export function ownAddressesIn(line: string): [way: string, address: string][] {
  const found: [string, string][] = [];
  for (const [way, pattern] of OWN_ADDRESSES) {
    for (const match of allMatches(line, pattern)) {
      const address = match[1] ?? match[2] ?? match[3] ?? '';
      if (isNodeAddress(address)) found.push([way, address]);
    }
  }
  return found;
}

const HERE = /(?:127\.\d{1,3}\.\d{1,3}\.\d{1,3}|0\.0\.0\.0|localhost|\*|\[?::1?\]?)/.source;
const BEGINS = /(?<![a-z])(?:running|listen(?:ing|s)?|serv(?:ing|es)|bound|binding|started|ready|up|open)/
  .source;

/**
 * `started on port 8080`, `listen on *:9422`, `listening at http://127.0.0.1:3000`, `msg="server up" addr=:8080`: the
 * port that the stream itself serves.
 */
const SERVED = [
  /(?<![a-z])listen[-_]?port"?[=: ] ?"?(\d{4,5})(?!\d)/gi,
  /(?<![a-z])listening on :?(\d{4,5})(?![\w.:])/gi,
  new RegExp(`${BEGINS}[^\\n]{0,80}?\\bport\\b[^\\w\\n]{0,4}(\\d{3,5})(?!\\d)`, 'gi'),
  new RegExp(
    `${BEGINS}(?: [\\w-]{1,20}){0,4} (?:on|at|to):? (?:[a-z]{2,5}://)?${HERE}:(\\d{3,5})(?!\\d)`,
    'gi',
  ),
  new RegExp(
    `(?:${BEGINS}(?: [\\w-]{1,20}){0,4}",? ?"?addr(?:ess)?|(?<![a-z])listen(?:[-_]?addr(?:ess)?)?)"?[=:] ?"?${HERE}?:(\\d{3,5})(?!\\d)`,
    'gi',
  ),
];

/** The ports that a line says its stream serves. */
export function servedPortsIn(line: string): number[] {
  return SERVED.flatMap((pattern) => allMatches(line, pattern).map(([, port]) => Number(port)));
}

/** `localhost:6379`, `http://127.0.0.1:8080/health`: an endpoint on the stream's own machine. */
const LOCAL_ENDPOINT = /(?<![\w.-])(?:localhost|127\.0\.0\.1|\[::1\]):(\d{2,5})(?!\d)/gi;

/** The ports of the stream's own machine that a text names. */
export function localPortsIn(text: string): number[] {
  return allMatches(text, LOCAL_ENDPOINT).map(([, port]) => Number(port));
}

/** `http://stock:7000/`, `redis:6379`: a host name with its port. */
const NAME_PORT = /(?<![\w.-])([a-z][\w.-]{1,60}):(\d{2,5})(?![\w.]|:\S)/gi;
/** `host='stock', port=7000`, `"host":"stock","port":7000`. */
const HOST_PORT = /host"?[=:] ?["']?([a-z][\w.-]{1,60})["']?,? ?"?port"?[=:] ?["']?(\d{2,5})(?!\d)/gi;

/**
 * The host name and the address of one peer that a line names both: `Post "http://stock:7000/take": dial tcp
 * 10.0.0.3:7000: connection refused`. They bear the same port, and no other name or address of the line does, so that a
 * list of members pairs nobody.
 */
export function pairByPort(
  line: string,
  addresses: readonly AddressMention[],
): { name: string; address: string } | undefined {
  for (const port of new Set(addresses.flatMap((mention) => mention.port ?? []))) {
    const [address, ...moreAddresses] = new Set(
      addresses.filter((mention) => mention.port === port).map(({ host }) => host),
    );
    const [name, ...moreNames] = new Set(namesWithPort(line, port));
    const isOne = moreAddresses.length === 0 && moreNames.length === 0;
    if (isOne && address !== undefined && name !== undefined) return { name, address };
  }
  return undefined;
}

function namesWithPort(line: string, port: number): string[] {
  return [NAME_PORT, HOST_PORT].flatMap((pattern) =>
    allMatches(line, pattern).flatMap(([, name = '', at]) =>
      Number(at) === port && name.toLowerCase() !== 'localhost' ? [name.toLowerCase()] : [],
    ),
  );
}
