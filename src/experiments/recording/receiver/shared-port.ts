/** Serves HTTP/1 and HTTP/2 on one port, since SDKs take the endpoints of HTTP and gRPC from the same variable. */

import { once } from 'node:events';
import { createServer as createHttp1Server } from 'node:http';
import { createServer as createHttp2Server } from 'node:http2';
import { createServer, type Socket } from 'node:net';
import { errorCode, errorReason } from '#common/errors';
import { MIB } from '#common/quantity';
import { UserError } from '#common/user-error';
import type { ExportRequest, ExportResponse } from './protocol.ts';

/** The start of the preface of HTTP/2. HTTP/1 has no such method. */
const PREFACE = Buffer.from('PRI');
/** The first byte of a TLS handshake. */
const TLS_HANDSHAKE = 0x16;
/** The flow-control window of HTTP/2. With the default of 64 KiB, a sender waits several times in each batch. */
const WINDOW_BYTES = MIB;

export interface SharedPort {
  /** The URL for senders on this machine. */
  readonly endpoint: string;
  /** Also ends the open connections. */
  close(): Promise<void>;
}

interface Handlers {
  onRequest(request: ExportRequest, response: ExportResponse): void;
  onTls(): void;
}

/** @throws UserError if the address cannot be used */
export async function listen(
  host: string,
  port: number,
  { onRequest, onTls }: Handlers,
): Promise<SharedPort> {
  const http1 = createHttp1Server(onRequest);
  const http2 = createHttp2Server({ settings: { initialWindowSize: WINDOW_BYTES } }, onRequest);
  http2.on('session', (session) => session.setLocalWindowSize(WINDOW_BYTES));
  const sockets = new Set<Socket>();
  const server = createServer({ noDelay: true }, (socket) => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket)).on('error', () => {});
    const route = (): void => {
      const start: Buffer | null = socket.read(PREFACE.length);
      if (start === null) return;
      socket.off('readable', route);
      if (start.length < PREFACE.length) socket.destroy();
      else if (start[0] === TLS_HANDSHAKE) {
        onTls();
        socket.destroy();
      } else {
        socket.unshift(start);
        (start.equals(PREFACE) ? http2 : http1).emit('connection', socket);
      }
    };
    socket.on('readable', route);
  });
  try {
    await once(server.listen(port, host), 'listening');
  } catch (error) {
    throw new UserError(
      errorCode(error) === 'EADDRINUSE'
        ? `port ${port} on ${host} is in use, perhaps by a collector or another recording. Stop that, or pass --port 0 for a free port.`
        : `cannot listen on port ${port} of ${host}: ${errorReason(error)}. Pass an address of this machine as --host, and a port above 1023 as --port.`,
    );
  }
  const bound = server.address();
  if (bound === null || typeof bound === 'string') throw new Error('the receiver has no port');
  const address = { '0.0.0.0': '127.0.0.1', '::': '::1' }[bound.address] ?? bound.address;
  return {
    endpoint: `http://${address.includes(':') ? `[${address}]` : address}:${bound.port}`,
    async close() {
      const closed = new Promise((resolve) => server.close(resolve));
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}
