/** Reads where a client asks a proxy to connect it: with HTTP's `CONNECT` or a full URL, or with SOCKS. */

import type { Message } from '../protocols/dissector.ts';

export interface Tunnel {
  /** A name or an IP address, without brackets. */
  readonly host: string;
  readonly port: number;
  /** The verb that `wire.log` shows for the request. */
  readonly verb: 'CONNECT' | 'connect';
}

/** Bytes of no known protocol, as in a tunnel to a second proxy, have their size before their words. */
const REQUEST = /^(?:\d{1,9} bytes )?([A-Z][A-Z_-]{0,31}) (\S+) HTTP\/[12]/;
const ABSOLUTE = /^[a-z]{2,8}:\/\//i;
const SECURE = /^(?:https|wss):/i;
/** The longest handshake of SOCKS5, with a login. */
const MAX_HANDSHAKE_BYTES = 1_100;
const SOCKS5 = { version: 5, connect: 1, login: 1, ipv4: 1, name: 3, ipv6: 4 };

/** Undefined unless a client's message is a request to a proxy. */
export function httpTunnelOf({ words }: Message): Tunnel | undefined {
  const [, method, target = ''] = REQUEST.exec(words) ?? [];
  const isConnect = method === 'CONNECT' && !target.startsWith('/');
  if (!isConnect && !ABSOLUTE.test(target)) return undefined;
  const url = URL.parse(isConnect ? `http://${target}` : target);
  // A target that cannot be parsed is treated as another machine.
  const host = url?.hostname.replace('[', '').replace(']', '') ?? 'unknown';
  const port = Number(url?.port || (SECURE.test(target) ? 443 : 80));
  return { host, port, verb: isConnect ? 'CONNECT' : 'connect' };
}

/** Looks for a SOCKS handshake in the first bytes that a client sends. */
export class SocksReader {
  /** The bytes so far. Undefined once the handshake is complete, or the bytes turn out not to be SOCKS. */
  #bytes: Buffer | undefined = Buffer.alloc(0);

  /** `login` stands for bytes that are a user's name and password. */
  read(chunk: Buffer): Tunnel | 'login' | undefined {
    if (this.#bytes === undefined) return undefined;
    const bytes = Buffer.concat([this.#bytes, chunk.subarray(0, MAX_HANDSHAKE_BYTES)]);
    const found = bytes[0] === 4 ? readSocks4(bytes) : bytes[0] === 5 ? readSocks5(bytes) : undefined;
    this.#bytes = typeof found === 'string' && bytes.length < MAX_HANDSHAKE_BYTES ? bytes : undefined;
    return found === 'more' ? undefined : found;
  }
}

/**
 * Reads a SOCKS4 request: version, command 1, port, address and user. SOCKS4a has the address `0.0.0.x`, then a name.
 */
function readSocks4(bytes: Buffer): Tunnel | 'more' | undefined {
  if ((bytes[1] ?? 1) !== 1) return undefined;
  if (bytes.length < 9) return 'more';
  const [port, hasName] = [bytes.readUInt16BE(2), bytes.readUIntBE(4, 3) === 0];
  // A message of MongoDB that has 260 bytes begins like a request for port 0.
  if (port === 0) return undefined;
  const texts = bytes.toString('latin1', 8).split('\0');
  if (texts.length <= (hasName ? 2 : 1)) return 'more';
  return { host: hasName ? (texts[1] ?? '') : bytes.subarray(4, 8).join('.'), port, verb: 'connect' };
}

/** Reads a SOCKS5 handshake: the login methods, an optional login (RFC 1929), and the request (RFC 1928). */
function readSocks5(bytes: Buffer): Tunnel | 'more' | 'login' | undefined {
  const after = (lengthAt: number): number => lengthAt + 1 + (bytes[lengthAt] ?? Infinity);
  let at = after(1);
  if (bytes[at] === SOCKS5.login) {
    at = after(after(at + 1));
    if (at >= bytes.length) return 'login';
  }
  if (at >= bytes.length) return 'more';
  const [version, command = SOCKS5.connect, , type] = bytes.subarray(at);
  if (version !== SOCKS5.version || command !== SOCKS5.connect) return undefined;
  const end = type === SOCKS5.name ? after(at + 4) : at + (type === SOCKS5.ipv6 ? 20 : 8);
  if (end + 2 > bytes.length) return 'more';
  const address = bytes.subarray(at + 4, end);
  const groups = (): string[] => address.toString('hex').match(/.{4}/g) ?? [];
  const host =
    type === SOCKS5.name
      ? address.toString('latin1', 1)
      : type === SOCKS5.ipv6
        ? groups().join(':')
        : address.join('.');
  return { host, port: bytes.readUInt16BE(end), verb: 'connect' };
}
