/**
 * Probes and reserves TCP ports on the loopback addresses, for the services of an experiment and the proxies in front
 * of them.
 */

import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { errorCode } from '#common/errors';

/** `localhost` may resolve to either address. */
export const LOOPBACK = ['127.0.0.1', '::1'] as const;
const CONNECT_MS = 1_000;

/** The loopback address at which a port accepts connections, if any. @param localPorts gets the port of the probe */
export async function findListener(port: number, localPorts?: Set<number>): Promise<string | undefined> {
  for (const host of LOOPBACK) {
    const socket = connect({ port, host, signal: AbortSignal.timeout(CONNECT_MS) });
    const isOpen = await once(socket, 'connect').then(Boolean, () => false);
    if (isOpen) localPorts?.add(socket.localPort ?? 0);
    socket.destroy();
    if (isOpen) return host;
  }
  return undefined;
}

export interface ReservedPort extends Disposable {
  readonly port: number;
}

/**
 * The ports to reserve from. Operating systems give outgoing connections ports from 32,768 on, so such a port could
 * be taken before a server has bound it.
 */
const RESERVABLE = { first: 12_000, count: 20_000 };
const reserved = new Set<number>();

/** A free port that this process gives to nobody else, until it is disposed of. */
export async function reservePort(): Promise<ReservedPort> {
  for (;;) {
    const port = RESERVABLE.first + randomInt(RESERVABLE.count);
    if (reserved.size === reserved.add(port).size) continue;
    try {
      await freePort(port);
      return { port, [Symbol.dispose]: () => void reserved.delete(port) };
    } catch (error) {
      reserved.delete(port);
      // Windows keeps some ranges for itself.
      if (!['EADDRINUSE', 'EACCES'].includes(errorCode(error) ?? '')) throw error;
    }
  }
}

/** Finds a free port by listening on it briefly. @param wanted the port to test, or 0 for any */
export async function freePort(wanted = 0): Promise<number> {
  const server = createServer().listen(wanted, LOOPBACK[0]);
  await once(server, 'listening');
  const address = server.address();
  await once(server.close(), 'close');
  if (address === null || typeof address === 'string') throw new Error('a TCP server has no port');
  return address.port;
}
