/** Ports on this machine. */

import { once } from 'node:events';
import { connect, createServer } from 'node:net';

/** `localhost` may stand for either. */
export const LOOPBACK = ['127.0.0.1', '::1'] as const;
const CONNECT_MS = 1_000;

/** The loopback address at which a port accepts connections, if any. */
export async function findListener(port: number): Promise<string | undefined> {
  for (const host of LOOPBACK) {
    const socket = connect({ port, host, signal: AbortSignal.timeout(CONNECT_MS) });
    const isOpen = await once(socket, 'connect').then(Boolean, () => false);
    socket.destroy();
    if (isOpen) return host;
  }
  return undefined;
}

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, LOOPBACK[0]);
  await once(server, 'listening');
  const address = server.address();
  await once(server.close(), 'close');
  if (address === null || typeof address === 'string') throw new Error('a TCP server has no port');
  return address.port;
}
