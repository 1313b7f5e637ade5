/**
 * Chooses a server's proxy from the variables `https_proxy`, `http_proxy`, `all_proxy` and `no_proxy`, in lower or
 * upper case.
 */

import { BlockList, isIP } from 'node:net';
import { unescape as percentDecode } from 'node:querystring';
import { UserError } from '#common/user-error';
import type { Environment } from './source.ts';

const LOOPBACK = /^(?:localhost|127(?:\.\d+){3}|\[::1\])$/;
/**
 * Each accepted scheme of a proxy, and the scheme that it stands for. A SOCKS proxy always resolves the server's name.
 */
const SCHEMES: ReadonlyMap<string, string> = new Map([
  ['http:', 'http:'],
  ['https:', 'https:'],
  ['socks:', 'socks5:'],
  ['socks5:', 'socks5:'],
  ['socks5h:', 'socks5:'],
]);

export interface ProxyServer {
  /** The variable that names it. */
  variable: string;
  /** `SCHEME://HOST:PORT`, without the login. */
  origin: string;
  login?: { username: string; password: string; basic: string };
  /** Each form of the password, which no message may show. */
  secrets: string[];
}

/**
 * The proxy for a server, or undefined if it is reached directly.
 * @throws UserError if the variable that applies cannot be used
 */
export function proxyFor(server: URL, env: Environment): ProxyServer | undefined {
  const firstSet = (...names: string[]): string | undefined =>
    names.flatMap((name) => [name, name.toUpperCase()]).find((name) => env[name]?.trim());
  const variable = firstSet(
    ...(server.protocol === 'https:' ? ['https_proxy'] : []),
    'http_proxy',
    'all_proxy',
  );
  if (variable === undefined || LOOPBACK.test(server.hostname)) return undefined;
  const exempt = (env[firstSet('no_proxy') ?? 'no_proxy'] ?? '').toLowerCase().split(/[\s,]/);
  if (exempt.some((entry) => entry !== '' && covers(entry, server))) return undefined;
  return parseProxy(variable, env[variable]?.trim() ?? '');
}

/** Whether an entry of `no_proxy` covers a server: `*`, a domain or an address with an optional port, or a subnet. */
function covers(entry: string, { hostname, port, protocol }: URL): boolean {
  const host = hostname.startsWith('[') ? hostname.slice(1, -1) : hostname.replace(/\.$/, '');
  if (entry === '*' || isInSubnet(host, entry)) return true;
  const ownPort = `:${port || (protocol === 'https:' ? 443 : 80)}`;
  const name = entry.endsWith(ownPort) ? entry.slice(0, -ownPort.length) : entry;
  if (isIP(host) !== 0) return name === hostname;
  const domain = name.replace(/^\*?\./, '').replace(/\.$/, '');
  return host === domain || host.endsWith(`.${domain}`);
}

/** A subnet without a prefix length is one address. */
function isInSubnet(host: string, subnet: string): boolean {
  const version = isIP(host);
  const [family, bits] = version === 4 ? (['ipv4', 32] as const) : (['ipv6', 128] as const);
  const [network = '', length = String(bits)] = subnet.split('/');
  if (version === 0 || isIP(network) !== version || !/^\d+$/.test(length) || Number(length) > bits)
    return false;
  const list = new BlockList();
  list.addSubnet(network, Number(length), family);
  return list.check(host, family);
}

/** The error does not quote the value: in a malformed one, the password cannot be told from the rest. */
function parseProxy(variable: string, value: string): ProxyServer {
  const text = value.includes('://') ? value : `http://${value}`;
  const url = URL.parse(text);
  const scheme = SCHEMES.get(url?.protocol ?? '');
  if (!url?.hostname || scheme === undefined || `${url.pathname.slice(1)}${url.search}${url.hash}` !== '')
    throw new UserError(
      `${variable} names no usable proxy. Expected HOST:PORT, optionally after http://, https:// or socks5:// and a percent-encoded USER:PASSWORD@. Correct it, or add the server to no_proxy.`,
    );
  const origin = `${scheme}//${url.host}`;
  if (url.username === '' && url.password === '') return { variable, origin, secrets: [] };
  const [username, password] = [percentDecode(url.username), percentDecode(url.password)];
  const basic = Buffer.from(`${username}:${password}`).toString('base64');
  const secrets = [url.password, password, basic].filter((secret) => secret !== '');
  return { variable, origin, login: { username, password, basic }, secrets };
}
