import { matchesIn } from '../logs/matches-in.ts';
import { isNodeAddress } from './address.ts';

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
    for (const match of matchesIn(line, pattern)) {
      const address = match[1] ?? match[2] ?? match[3] ?? '';
      if (isNodeAddress(address)) found.push([way, address]);
    }
  }
  return found;
}
