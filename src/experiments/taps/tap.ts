/**
 * A tap is a TCP proxy on loopback in front of one service, through which an experiment sees and disturbs the
 * service's traffic. This file accepts connections and names their clients. `Wire` then forwards the bytes.
 */

import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { errorCode, errorReason } from '#common/errors';
import { UserError } from '#common/user-error';
import { LOOPBACK } from './loopback.ts';
import type { Wire } from './wire.ts';

/** The errors with which a machine without IPv6 refuses to listen on `::1`. */
const NO_SUCH_ADDRESS = ['EADDRNOTAVAIL', 'EAFNOSUPPORT'];
/**
 * Connections wait in the kernel until they are accepted, so only a pause of `quietMs` shows that there are no more.
 * Draining takes at most `maxMs`, or `maxWaitingMs` while an accepted connection is not forwarded yet.
 */
const DRAIN = { quietMs: 20, maxMs: 2_000, maxWaitingMs: 30_000 };
const BACKLOG = 4_096;
const SOCKET_OPTIONS = { allowHalfOpen: true, noDelay: true };

export type Client = Pick<Socket, 'remoteAddress' | 'remotePort' | 'localPort'>;
/** The name of the process that opened a connection. */
export type NameClient = (client: Client) => Promise<string>;

export class Tap {
  /** The tap's own port. If it is 0, `open` chooses a free port. */
  port: number;
  readonly #service: string;
  readonly #wire: Wire;
  readonly #nameClient: NameClient;
  readonly #sockets = new Set<Socket>();
  #servers: Server[] = [];
  /** The number of connections that are not forwarded yet, and when forwarding last began. */
  #waiting = 0;
  #joinedMs = 0;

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
        await once(server.listen(this.port, host, BACKLOG), 'listening');
        this.port = (server.address() as AddressInfo).port;
        this.#wire.tapPorts.set(to.port, this.port);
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

  /** Waits until the connections that clients have opened are forwarded, even if those clients have exited. */
  async drain(): Promise<void> {
    const startMs = performance.now();
    // A service may never stop connecting. But a connection that waits on a busy machine would lose its messages.
    const isBusy = (now: number): boolean =>
      this.#waiting > 0
        ? now < startMs + DRAIN.maxWaitingMs
        : now < Math.min(this.#joinedMs + DRAIN.quietMs, startMs + DRAIN.maxMs);
    do await sleep(1);
    while (isBusy(performance.now()));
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
    server.once('connect', () => this.#wire.localPorts.add(server.localPort ?? 0));
    this.#waiting++;
    const connected = once(server, 'connect').catch(() => {});
    const [name] = await Promise.all([this.#nameClient(client), connected]);
    this.#waiting--;
    this.#joinedMs = performance.now();
    if (client.destroyed) server.destroy();
    else if (server.destroyed) client.resetAndDestroy();
    else this.#wire.join({ client: name, server: this.#service }, { client, server });
  }
}
