/**
 * Finds and normalizes the IPv4 and IPv6 addresses in log text, so that a line can be linked to the node that it
 * mentions. A node is a process, pod or machine.
 */

import { isIP, isIPv6, SocketAddress } from 'node:net';
import { allMatches } from '#common/text-search';

/** An address in a text, with the port that follows it after a colon, a comma or a space. Either may be quoted. */
export interface AddressMention {
  host: string;
  port: number | undefined;
  /** Offset of the address in the text. */
  at: number;
}

/**
 * An IPv4 address and its optional port. Skips parts of words (`task_3ukm3.1.0.0`), ids
 * (`BP-1027272848-10.0.0.1-17982`), reverse names (`1.0.0.10.in-addr.arpa`), networks (`10.0.1.0/24`) and versions
 * (`java.version=17.0.4.1`). An escaped line break may precede the address.
 */
const IPV4 =
  /(?<![\d.]|(?<!\\)[a-z]|\d{6}-|version"?[=: ] ?"?)(\d{1,3}\.\d{1,3}\.\d{1,3}\.(?!0\/\d\d)\d{1,3})(?:(?:[: ]|\]:|":"|['")]{1,2}, (?:port[= ])?)(\d{2,5})(?!\d|\.\d))?(?![\d.]*\d|\.in-addr)/gi;

/** `tcp://{10, 90, 1, -2}:4000`: Tomcat's cluster logs addresses as signed bytes. */
const BYTES = /:\/\/\{(-?\d{1,3}), (-?\d{1,3}), (-?\d{1,3}), (-?\d{1,3})\}:(\d{2,5})/g;

function byteAddressesIn(text: string): AddressMention[] {
  return allMatches(text, BYTES).map((match) => ({
    host: match
      .slice(1, 5)
      .map((byte) => Number(byte) & 0xff)
      .join('.'),
    port: Number(match[5]),
    at: match.index,
  }));
}

/** The addresses in a text that can identify a node. See `isNodeAddress`. */
export function addressesIn(text: string): AddressMention[] {
  const found = text.includes('://{') ? byteAddressesIn(text) : [];
  for (const match of allMatches(text, IPV4)) {
    const host = match[1] ?? '';
    if (isNodeAddress(host))
      found.push({ host, port: match[2] ? Number(match[2]) : undefined, at: match.index });
  }
  found.push(...ipv6In(text));
  return found;
}

/** Whether a name is an IPv4 or IPv6 address. */
export function isAddress(name: string): boolean {
  return isIP(name) !== 0;
}

/** `ip-10-0-3-17.ec2.internal`, `10-0-3-17.shop.pod`: default host names in clouds and Kubernetes. */
const ENCODED_ADDRESS = /^(?:ip-)?((?:10|100|172|192)(?:-\d{1,3}){3})(?:\.|$)/;

/** The address that is encoded in a host name. */
export function addressInHostName(name: string): string | undefined {
  return ENCODED_ADDRESS.exec(name)?.[1]?.replaceAll('-', '.');
}

/**
 * The usual loopback addresses; 127.0.0.6 is Istio's sidecar. Others in 127/8 identify the nodes of a local cluster.
 */
const LOOPBACK = /^127\.0\.(?:0\.(?:[016]|11|5[34])|1\.1)$/;

/** Whether an address identifies one node. Wildcards, loopback, networks, broadcasts and octets above 255 do not. */
export function isNodeAddress(host: string): boolean {
  if (LOOPBACK.test(host) || host.startsWith('0.') || host.startsWith('255.') || host.endsWith('.0.0'))
    return false;
  return host.split('.').every((part) => Number(part) <= 255);
}

/** The bare host of `scheme://host:port/path`, `host:port` or `name@host`; lower case, brackets and quotes removed. */
export function hostOf(text: string): string {
  const [address] = ipv6In(text);
  if (address !== undefined) return address.host;
  let host = unmapped(text)
    .replace(/^[a-z][a-z0-9+.-]{0,20}:\/\//i, '')
    .replace(/["'[\]()<>]/g, '');
  const slash = host.indexOf('/');
  if (slash === 0) host = host.slice(1);
  else if (slash > 0) host = host.slice(0, slash);
  const colon = host.lastIndexOf(':');
  if (colon > 0 && /^\d{1,5}$/.test(host.slice(colon + 1))) host = host.slice(0, colon);
  return host.toLowerCase();
}

/**
 * A possible global, unique local or link-local address (RFC 4291, RFC 4193), bare or in brackets with a port. Times,
 * fingerprints and C++ names do not start with such a group. The year in Erlang's `1-Jan-2027::18:45:46.7` does.
 */
const IPV6 =
  /(\[)?(?<![\w.]|[\da-f]:|\d-[a-z]{3}-)((?:[23][\da-f]{3}|f[cd][\da-f]{2}|fe80)(?::[\da-f]{0,4}){1,6}:[\da-f]{1,4})(?![\w]|\.\d)(?:%\w{1,16})?(\])?(?:(?:[: ]|":"|['"], )(\d{2,5})(?!\d|\.\d))?/gi;
/** `fd00::7:6379`: some servers omit the brackets. Few real addresses end like that. */
const BARE_PORT = /^(.+::[\da-f]{1,4}):([1-9]\d{3})$/i;
/** A fast test that every IPv6 address passes. */
const IPV6_PREFILTER = /::[\da-f]|(?::[\da-f]{1,4}){7}/i;

/** An IPv6 address in a text. `end` is the offset after the closing bracket, before the port. */
interface Ipv6Mention {
  host: string;
  port: number | undefined;
  at: number;
  end: number;
}

/** The IPv6 addresses in a text that can identify a node, in canonical form (RFC 5952). */
function ipv6In(text: string): Ipv6Mention[] {
  if (!IPV6_PREFILTER.test(text)) return [];
  return allMatches(text, IPV6).flatMap((match) => {
    const [matched, open = '', groups = '', close, trailingPort] = match;
    const [, address = groups, port = trailingPort] =
      (close === undefined && trailingPort === undefined ? BARE_PORT.exec(groups) : null) ?? [];
    if (!isIPv6(address)) return [];
    const isBracketed = open !== '' && close !== undefined;
    const at = match.index + (isBracketed ? 0 : open.length);
    return {
      host: new SocketAddress({ address, family: 'ipv6' }).address,
      port: port === undefined ? undefined : Number(port),
      at,
      end: at + (isBracketed ? matched.indexOf(']') + 1 : address.length),
    };
  });
}

/** `[::ffff:10.0.0.1]`: an IPv4 peer of a dual-stack socket (RFC 4291, 2.5.5.2). */
const MAPPED = /\[::ffff:(\d{1,3}(?:\.\d{1,3}){3})\]|::ffff:(?=\d{1,3}\.)/gi;

/** Rewrites the IPv4-mapped addresses in a text as plain IPv4. */
export function unmapped(text: string): string {
  return text.includes('::') ? text.replace(MAPPED, '$1') : text;
}

/** The IPv4 placeholder for an IPv6 address. Its range is reserved (RFC 1112), so no real address collides. */
const PLACEHOLDER = /240\.0\.1\.(\d{1,3})/g;

/**
 * Replaces each IPv6 address with an IPv4 placeholder, so that patterns written for IPv4 match both. `restore` puts the
 * addresses back into any part of the text. Undefined if the text has no IPv6 address.
 */
export function maskIpv6(text: string): { text: string; restore: (part: string) => string } | undefined {
  const found = ipv6In(text);
  if (found.length === 0) return undefined;
  const hosts = [...new Set(found.map(({ host }) => host))];
  return {
    text: found.reduceRight(
      (rest, { host, at, end }) => `${rest.slice(0, at)}240.0.1.${hosts.indexOf(host)}${rest.slice(end)}`,
      text,
    ),
    restore: (part) =>
      part.replace(PLACEHOLDER, (placeholder, n: string, at: number) => {
        const host = hosts[Number(n)] ?? placeholder;
        return part[at + placeholder.length] === ':' ? `[${host}]` : host;
      }),
  };
}

/** `10.0.0.7:80`, `[fd00::7]:80`. */
export function joinHostPort(host: string, port: number | string): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
