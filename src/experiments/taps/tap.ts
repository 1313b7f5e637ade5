/** A proxy on loopback in front of one service. */

import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { errorCode, errorReason } from '../../common/problems.ts';
import { UserError } from '../../common/user-error.ts';
import { LOOPBACK } from './loopback.ts';
import type { Wire } from './wire.ts';

/** How a machine without IPv6 refuses its address. */
const NO_SUCH_ADDRESS = ['EADDRNOTAVAIL', 'EAFNOSUPPORT'];
const SOCKET_OPTIONS = { allowHalfOpen: true, noDelay: true };

/** The name of the process that opened a connection. */
export type NameClient = (client: Socket) => Promise<string>;

export class Tap {
  readonly port: number;
  readonly #service: string;
  readonly #wire: Wire;
  readonly #nameClient: NameClient;
  readonly #sockets = new Set<Socket>();
  #servers: Server[] = [];

  constructor(service: string, port: number, wire: Wire, nameClient: NameClient) {
    this.#service = service;
    this.port = port;
    this.#wire = wire;
    this.#nameClient = nameClient;
  }

  /** Accepts connections, and leads them to a port. @throws UserError if its own port cannot be used */
  async open(to: { host: string; port: number }): Promise<void> {
    for (const host of LOOPBACK) {
      const server = createServer({ ...SOCKET_OPTIONS, pauseOnConnect: true }, (client) =>
        this.#accept(client, to),
      );
      this.#servers.push(server);
      try {
        await once(server.listen(this.port, host), 'listening');
        // A failure to accept, as when descriptors run out, only concerns that connection.
        server.on('error', () => {});
      } catch (error) {
        if (host !== LOOPBACK[0] && NO_SUCH_ADDRESS.includes(errorCode(error) ?? '')) continue;
        this.refuse();
        throw new UserError(
          `the tap of ${this.#service} cannot listen on port ${this.port}: ${errorReason(error)}. Choose a free port for "tap".`,
        );
      }
    }
  }

  /** Refuses new connections, as a dead service does. Accepting and closing them would make clients fail in other ways. */
  refuse(): void {
    for (const server of this.#servers) server.close();
    this.#servers = [];
  }

  close(): void {
    this.refuse();
    for (const socket of this.#sockets) socket.destroy();
  }

  async #accept(client: Socket, to: { host: string; port: number }): Promise<void> {
    const server = connect({ ...to, ...SOCKET_OPTIONS });
    for (const socket of [client, server]) {
      this.#sockets.add(socket);
      // The other end learns of an error when the socket closes.
      socket.on('error', () => {}).on('close', () => this.#sockets.delete(socket));
    }
    const connected = once(server, 'connect').catch(() => {});
    const [name] = await Promise.all([this.#nameClient(client), connected]);
    if (client.destroyed) server.destroy();
    else if (server.destroyed) client.resetAndDestroy();
    else this.#wire.join({ client: name, server: this.#service }, { client, server });
  }
}
