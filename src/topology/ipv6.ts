import { isIPv6, SocketAddress } from 'node:net';
import { matchesIn } from '../logs/matches-in.ts';

/**
 * What may be a global, unique local or link-local address (RFC 4291, RFC 4193), bare or in brackets with its port. No time,
 * fingerprint or name of C++ begins with such a group; the year in Erlang's `1-Jan-2027::18:45:46.7` does.
 */
const IPV6 =
  /(\[)?(?<![\w.]|[\da-f]:|\d-[a-z]{3}-)((?:[23][\da-f]{3}|f[cd][\da-f]{2}|fe80)(?::[\da-f]{0,4}){1,6}:[\da-f]{1,4})(?![\w]|\.\d)(?:%\w{1,16})?(\])?(?:(?:[: ]|":"|['"], )(\d{2,5})(?!\d|\.\d))?/gi;
/** `fd00::7:6379`: some servers leave the brackets out. Few addresses end like that. */
const BARE_PORT = /^(.+::[\da-f]{1,4}):([1-9]\d{3})$/i;
/** Soon looked for, and in each address. */
const GROUPS = /::[\da-f]|(?::[\da-f]{1,4}){7}/i;

/** An IPv6 address in a text, with where it ends: behind its bracket, before its port. */
interface Ipv6Mention {
  host: string;
  port: number | undefined;
  at: number;
  end: number;
}

/** All IPv6 addresses of a text that can name a node, each in its one canonical form (RFC 5952). */
export function ipv6In(text: string): Ipv6Mention[] {
  if (!GROUPS.test(text)) return [];
  return matchesIn(text, IPV6).flatMap((match) => {
    const [whole, open = '', groups = '', close, behind] = match;
    const [, address = groups, port = behind] =
      (close === undefined && behind === undefined ? BARE_PORT.exec(groups) : null) ?? [];
    if (!isIPv6(address)) return [];
    const isBracketed = open !== '' && close !== undefined;
    const at = match.index + (isBracketed ? 0 : open.length);
    return {
      host: new SocketAddress({ address, family: 'ipv6' }).address,
      port: port === undefined ? undefined : Number(port),
      at,
      end: at + (isBracketed ? whole.indexOf(']') + 1 : address.length),
    };
  });
}

/** `[::ffff:10.0.0.1]`: how a socket of both families tells an IPv4 peer (RFC 4291, 2.5.5.2). */
const MAPPED = /\[::ffff:(\d{1,3}(?:\.\d{1,3}){3})\]|::ffff:(?=\d{1,3}\.)/gi;

/** A text with each IPv4 address as itself, where it stands in the form of an IPv6 one. */
export function unmapped(text: string): string {
  return text.includes('::') ? text.replace(MAPPED, '$1') : text;
}

/** Reserved (RFC 1112), and so nobody's. */
const STAND_IN = /240\.0\.1\.(\d{1,3})/g;

/**
 * A text with an IPv4 address in the place of each IPv6 one, and what puts them back into any part of it: all that is known
 * of how logs write addresses then holds for both. Undefined where it has none.
 */
export function withStandIns(text: string): { text: string; restore: (part: string) => string } | undefined {
  const found = ipv6In(text);
  if (found.length === 0) return undefined;
  const hosts = [...new Set(found.map(({ host }) => host))];
  return {
    text: found.reduceRight(
      (rest, { host, at, end }) => `${rest.slice(0, at)}240.0.1.${hosts.indexOf(host)}${rest.slice(end)}`,
      text,
    ),
    restore: (part) =>
      part.replace(STAND_IN, (standIn, n: string, at: number) => {
        const host = hosts[Number(n)] ?? standIn;
        return part[at + standIn.length] === ':' ? `[${host}]` : host;
      }),
  };
}
