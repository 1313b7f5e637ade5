/** Chooses a server's proxy from the variables that curl reads. */

import { unescape as percentDecode } from 'node:querystring';
import { UserError } from '../common/user-error.ts';
import type { Environment } from './source.ts';

const LOOPBACK = /^(?:localhost|127(?:\.\d+){3}|\[::1\])$/;
/** The scheme that each accepted one stands for. A SOCKS proxy always resolves the server's name. */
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
  const variable = firstSet(server.protocol === 'https:' ? 'https_proxy' : 'http_proxy', 'all_proxy');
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
  if (bitsOf(host) !== undefined) return name === hostname;
  const domain = name.replace(/^\*?\./, '').replace(/\.$/, '');
  return host === domain || host.endsWith(`.${domain}`);
}

/** A subnet without a prefix length is one address. */
function isInSubnet(host: string, subnet: string): boolean {
  const [network = '', length] = subnet.split('/');
  const [own, shared] = [bitsOf(host), bitsOf(network)];
  if (own === undefined || own.length !== shared?.length) return false;
  if (length === undefined) return own === shared;
  return (
    /^\d+$/.test(length) && Number(length) <= own.length && own.startsWith(shared.slice(0, Number(length)))
  );
}

/** The 32 or 128 binary digits of an IP address, or undefined for any other text. */
function bitsOf(address: string): string | undefined {
  const digits = (parts: string[], radix: number, width: number): string =>
    parts.map((part) => Number.parseInt(part, radix).toString(2).padStart(width, '0')).join('');
  if (/^\d{1,3}(?:\.\d{1,3}){3}$/.test(address)) return digits(address.split('.'), 10, 8);
  const groups = URL.parse(`http://[${address}]`)?.hostname.slice(1, -1);
  if (groups === undefined) return undefined;
  const [head = '', tail = ''] = groups.split('::').map((half) => half && digits(half.split(':'), 16, 16));
  return head + tail.padStart(128 - head.length, '0');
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
