import { increment } from '../common/counting.ts';
import { allMatches } from '../common/text-search.ts';
import {
  type AddressMention,
  addressesIn,
  hostOf,
  isAddress,
  isNodeAddress,
  maskIpv6,
  unmapped,
} from './address.ts';
import { capturedIn, products } from './products.ts';

/** What a stream logs about its own identity and about the names and addresses of other nodes. */
export interface IdentityHints {
  /** Key → value → count, for the keys under which the stream logs its own id, name or address. */
  self: Map<string, Map<string, number>>;
  /** `name\0address` → the number of lines that have both for one other node. */
  pairs: Map<string, number>;
  /** `word\0address` → how often the word precedes the address. It counts only if the word is a known node's name. */
  before: Map<string, number>;
  /** The ports that it listens on. */
  ports: Set<number>;
  /** The leaders or primaries that it follows, and when. */
  upstreams: { address: string; timeMs: number }[];
  /** How often it mentions each address, including its own. */
  addresses: Map<string, number>;
}

const MAX_VALUES = 16;
const MAX_PAIRS = 2_000;
const MAX_ADDRESSES = 500;
const MAX_UPSTREAMS = 200;

/** Keys that systems use for their own id, name or address. Group 1: the key, group 2: the value. */
const SELF =
  /(?<![a-z0-9-])((?:local|my)[-_ .]?(?:member[-_]?id|node[-_]?id|peer[-_]?id|server[-_]?id|address|addr|id|name|host)|laddr|myid|(?:sentinel|node|server|member) id is|pnn is|(?:instance|[a-z]{1,4}node) uuid|(?:initial[-_])?advertise(?:[-_](?:peer|client|rpc|http|sql))?[-_](?:urls?|addr(?:ess)?|host)|listen[-_]peer[-_]urls?|bind[-_ ]?addr(?:ess)?|node[-_. ]?(?:name|id)|broker[-_. ]?id|member[-_]name|raft[-_]?id)"?\s{0,3}[:= ]\s{0,3}\[?"?([^\s",;[\]]{1,80})/gi;
/** A fast test that every match of `SELF` passes. */
const SELF_PREFILTER =
  /local|my|laddr|(?:id|pnn) is|uuid|advertise|listen|bind|(?:node|broker|member|raft)[-_. ]?(?:name|id)/i;
/** `I'm 2b13d8312ca4`, `this node is db-2`. The name must contain a digit. */
const SELF_IN_SENTENCE =
  /(?<![a-z])(?:i'm|i am|(?:my|this|local) (?:node|server|member|broker|peer|instance)?(?: ?id)? ?(?:is|=|:)) ?"?(?=[^\s",;]{0,40}\d)([\w.@-]{3,64})(?![\w@-])/gi;
/** The key in `self` for session ids. Unlike with other keys, all values are the stream's own. */
export const SESSIONS = 'sessions';
/** `member failed: elm 10.0.0.2`, `elm: 10.0.0.2:7946`, `elm[10.0.0.2]` (mail), `elm[user@10.0.0.2]` (IRC): a word directly before an address. */
const WORD_ADDRESS =
  /(?<![\w.-])([a-z][\w.-]{1,60})(?::? \(?|\[(?:\w{1,16}@)?)(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})(?![\d.]*\d)/gi;
/**
 * `name=http://host:port`, as in an initial cluster list. With a path (`url=http://host:port/write`) it is just a
 * field.
 */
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
/** `node=01hq7 addr=10.0.0.1:9094`, `"peer":"b-2","address":"10.0.0.2"`: a name or id followed by its address. */
const NAME_BESIDE_ADDRESS =
  /(?<![a-z])(?:peer|member|node|server|replica|broker|instance)(?:[-_ .]?(?:id|name))?"?[=:] ?"?(?=[^\s",]{0,63}[a-z])([\w.-]{2,64})"?,? "?(?:peer|member|node|server|remote)?[-_ .]?(?:addr|address|ip|endpoint)"?[=:] ?"?(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})(?![\d.])/gi;
/** `<Worker 'tcp://10.0.0.3:39643', name: loom2, ...>`: an address followed by its name. */
const ADDRESS_BESIDE_NAME =
  /(?<![\d.])(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})(?::\d{2,5})?["')\]]{0,2},? ["']?(?:(?:node[-_ ]?|host[-_ ]?|server[-_ ]?)?name|[a-z]{0,4}node[-_ ]?uuid)["']?[=:] ?["']?(?=[^\s"',]{0,63}[a-z])([\w.-]{2,64})/gi;
/** `{node-3}{Xl2a}{9fQw}{10.0.0.3}`: a name, ids and an address, each in braces. */
const BRACED =
  /(?<![}\w])\{([\w.-]{2,60})\}(?:\{[^{}\s]{1,60}\}){1,4}?\{(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})\}/g;
/** Fast tests that most lines fail. The first guards `NAME_ADDRESS`, the second `WORD_ADDRESS` and `ID_ADDRESS`. */
const NAME_ADDRESS_PREFILTER = /(?:\w"?(?: \(|\/)|[( ]at )\d{1,3}\.\d{1,3}\.\d{1,3}\.\d/;
const WORD_ADDRESS_PREFILTER = /[\w.-](?::? \(?|\[(?:\w{1,16}@)?)\d{1,3}\.\d{1,3}\.\d{1,3}\.\d/;
/** How many characters before the match of its prefilter a guarded pattern can start. */
const MAX_NAME_LEAD = 80;
/** `remote-peer-id: 8e9e05c52164694d`: the id of another member. */
const PEER_ID =
  /(?:peer|member|node|remote|server|replica|store)(?:[-_ .](?:peer|member|node|server))?[-_ .]?id"?\s{0,2}[:=]\s{0,2}"?([0-9a-f]{8,40})(?![\w-])/gi;

export function newIdentityHints(): IdentityHints {
  return {
    self: new Map(),
    pairs: new Map(),
    before: new Map(),
    ports: new Set(),
    upstreams: [],
    addresses: new Map(),
  };
}

/** What a line says: something about its writer, only something about other nodes, or nothing. */
export type HintKind = 'own' | 'others' | 'none';

/** The result of searching a line. If nothing is new, more lines of its template are unlikely to add anything. */
export interface HintsFound {
  kind: HintKind;
  isNew: boolean;
}

/** Adds the hints in one line. It is cheap enough for the first lines of each template, but not for every line. */
export function readIdentityHints(hints: IdentityHints, line: string, timeMs = 0): HintsFound {
  const before = hintCount(hints);
  const plain = maskIpv6(line);
  const into = plain === undefined ? hints : newIdentityHints();
  const kind = readLine(into, plain?.text ?? unmapped(line), timeMs);
  if (plain !== undefined) mergeIdentityHints(hints, into, plain.restore);
  return { kind, isNew: hintCount(hints) > before };
}

function readLine(hints: IdentityHints, line: string, timeMs: number): HintKind {
  const own = new Set<string>();
  for (const match of SELF_PREFILTER.test(line) ? allMatches(line, SELF) : []) {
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
  const [session] = capturedIn(line, 'session');
  if (session !== undefined) count(countsFor(hints.self, SESSIONS), session, MAX_VALUES);
  const addresses = addressesIn(line);
  for (const [key, host] of addresses.length > 0 ? ownAddressesIn(line) : []) {
    own.add(host);
    count(countsFor(hints.self, key), host, MAX_VALUES);
  }
  const [upstream] = capturedIn(line, addresses.length > 0 ? 'leader_address' : 'leader_name');
  if (upstream !== undefined && hints.upstreams.length < MAX_UPSTREAMS)
    hints.upstreams.push({ address: upstream, timeMs });
  for (const { host } of addresses) count(hints.addresses, host, MAX_ADDRESSES);
  const ports = servedPortsIn(line);
  for (const port of ports) hints.ports.add(port);
  const listsMembers = readMemberList(hints, line);
  if (addresses.length > 0) readPairs(hints, line, own, addresses);
  if (own.size > 0 || ports.length > 0 || session !== undefined || upstream !== undefined) return 'own';
  return listsMembers || addresses.length > 0 ? 'others' : 'none';
}

function hintCount({ self, pairs, ports, upstreams, addresses }: IdentityHints): number {
  let known = pairs.size + ports.size + upstreams.length + addresses.size;
  for (const values of self.values()) known += values.size;
  return known;
}

function addPair(hints: IdentityHints, name: string, address: string): void {
  count(hints.pairs, `${name.toLowerCase()}\0${address.toLowerCase()}`, MAX_PAIRS);
}

/** Adds the members that a line lists with their hosts, and returns whether it has any. */
function readMemberList(hints: IdentityHints, line: string): boolean {
  const named = line.includes('=http') ? allMatches(line, NAME_URL) : [];
  const numbered = allMatches(line, SERVER_N);
  for (const [, name = '', host = ''] of named) addPair(hints, name, hostOf(host));
  for (const [, id, host = ''] of numbered) addPair(hints, `#${id}`, hostOf(host));
  return named.length + numbered.length > 0;
}

/** The part of a line in which the patterns that a prefilter guards can match. Empty if it fails. */
function guardedPart(line: string, prefilter: RegExp): string {
  const at = line.search(prefilter);
  return at < 0 ? '' : line.slice(Math.max(0, at - MAX_NAME_LEAD));
}

function readPairs(
  hints: IdentityHints,
  line: string,
  own: ReadonlySet<string>,
  addresses: readonly AddressMention[],
): void {
  const pair = (name: string, address: string): void => addPair(hints, name, address);
  const found = pairByPort(line, addresses);
  if (found && !own.has(found.address) && !own.has(found.name.toLowerCase())) pair(found.name, found.address);
  for (const match of allMatches(line, ID_AT_ADDRESS)) pair(`#${match[1]}`, match[2] ?? '');
  for (const match of allMatches(guardedPart(line, NAME_ADDRESS_PREFILTER), NAME_ADDRESS)) {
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
  const worded = guardedPart(line, WORD_ADDRESS_PREFILTER);
  for (const [, word = '', address = ''] of allMatches(worded, WORD_ADDRESS)) {
    if (isNodeAddress(address)) count(hints.before, `${word.toLowerCase()}\0${address}`, MAX_PAIRS);
  }
  for (const match of allMatches(worded, ID_ADDRESS)) pair(match[1] ?? '', match[2] ?? '');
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

/** The name in a value, if any. A small numeric id becomes `#n`, so that it never matches a number in a text. */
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

/** Adds the hints from another part of the same log. `rename` is applied to each name. */
export function mergeIdentityHints(
  into: IdentityHints,
  from: IdentityHints,
  rename = (name: string) => name,
): void {
  const add = (sums: Map<string, number>, counts: ReadonlyMap<string, number>): void => {
    for (const [name, n] of counts) increment(sums, rename(name), n);
  };
  for (const [key, values] of from.self) add(countsFor(into.self, key), values);
  for (const kind of ['pairs', 'before', 'addresses'] as const) add(into[kind], from[kind]);
  for (const port of from.ports) into.ports.add(port);
  for (const { address, timeMs } of from.upstreams.slice(0, MAX_UPSTREAMS))
    into.upstreams.push({ address: rename(address), timeMs });
}

/** The addresses that a line shows to be the writer's own, each with its key in `IdentityHints.self`. */
export function ownAddressesIn(line: string): [key: string, address: string][] {
  const found: [string, string][] = [];
  for (const [key, pattern] of products().ownAddresses) {
    for (const match of allMatches(line, pattern)) {
      const address = match[1] ?? match[2] ?? match[3] ?? '';
      if (isNodeAddress(address)) found.push([key, address]);
    }
  }
  return found;
}

/** The ports on which the writer of a line listens. */
export function servedPortsIn(line: string): number[] {
  return products().listeningPorts.flatMap((pattern) =>
    allMatches(line, pattern).map(([, port]) => Number(port)),
  );
}

/** `localhost:6379`, `http://127.0.0.1:8080/health`: an endpoint on the writer's own machine. */
const LOCAL_ENDPOINT = /(?<![\w.-])(?:localhost|127\.0\.0\.1|\[::1\]):(\d{2,5})(?!\d)/gi;
const LOCAL_ENDPOINT_PREFILTER = /(?:host|\.0\.1|::1\]):\d/i;

/** The ports of the loopback endpoints in a text. */
export function localPortsIn(text: string): number[] {
  if (!LOCAL_ENDPOINT_PREFILTER.test(text)) return [];
  return allMatches(text, LOCAL_ENDPOINT).map(([, port]) => Number(port));
}

/** `http://stock:7000/`, `redis:6379`: a host name with its port. */
const NAME_PORT = /(?<![\w.-])([a-z][\w.-]{1,60}):(\d{2,5})(?![\w.]|:\S)/gi;
/** `host='stock', port=7000`, `"host":"stock","port":7000`. */
const HOST_PORT = /host"?[=:] ?["']?([a-z][\w.-]{1,60})["']?,? ?"?port"?[=:] ?["']?(\d{2,5})(?!\d)/gi;

/**
 * The host name and address of one peer in a line that has both: `Post "http://stock:7000/take": dial tcp
 * 10.0.0.3:7000: connection refused`. They must be the only name and address with that port, so a member list yields no
 * pair.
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
