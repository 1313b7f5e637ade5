/**
 * Holds all connections that pass through the taps, which are the proxies in front of a system's services. It reports
 * their messages as events, and applies network partitions to them. A `Link` is one connection, and a `Flow` one of
 * its directions.
 */

import type { Journal } from '../events/journal.ts';
import { KINDS } from '../events/kinds.ts';
import type { Observed, Source } from '../events/source.ts';
import type { Unseen } from '../events/unseen.ts';
import { Connection, type Network, newNetwork } from '../protocols/connection.ts';
import type { Side } from '../protocols/dissector.ts';
import { Flow, type Link } from './flow.ts';
import { blockOf, type Partition } from './partitions.ts';

export class Wire implements Source {
  readonly kinds = [KINDS.message];
  /** The local ports of the connections that this process has made to the services. */
  readonly localPorts = new Set<number>();
  /** The port of each tap, by the port of its service. */
  readonly tapPorts = new Map<number, number>();
  readonly #flows = new Map<Link, Flow[]>();
  readonly #partitions = new Set<Partition>();
  /** For each process, the processes with which it has had a connection. */
  readonly #partners = new Map<string, Set<string>>();
  readonly #replicas: ReadonlySet<string>;
  #network: Network | undefined;

  constructor(replicas: ReadonlySet<string> = new Set()) {
    this.#replicas = replicas;
  }

  async start(journal: Journal): Promise<void> {
    this.#network = newNetwork(journal);
  }

  hasConnection(localPort: number): boolean {
    return this.localPorts.has(localPort);
  }

  /**
   * Reports the connections that no source has seen. A connection straight to a tapped service's port has bypassed
   * the tap, whose port is added.
   */
  unseen({ connections }: Observed): Unseen[] {
    return connections.map((connection) => {
      const tap = this.tapPorts.get(connection.port);
      return tap === undefined ? connection : { ...connection, tap };
    });
  }

  end(): void {
    if (this.#network) this.#network.isEnding = true;
  }

  /** Forwards between two open sockets until both are closed. */
  join(names: Connection['names'], sockets: Link['sockets']): void {
    if (this.#network === undefined) throw new Error('a tap was opened before its source had started');
    if (this.#replicas.size > 0) {
      this.#partners.getOrInsert(names.client, new Set()).add(names.server);
      this.#partners.getOrInsert(names.server, new Set()).add(names.client);
    }
    const link: Link = {
      connection: new Connection(this.#network, names),
      sockets,
      journal: this.#network.journal,
      isBetweenReplicas: this.#replicas.has(names.client) && this.#replicas.has(names.server),
      blockOf: (from, to) => blockOf(this.#partitions, from, to),
    };
    const flows = [new Flow(link, 'client'), new Flow(link, 'server')];
    this.#flows.set(link, flows);
    link.connection.waitForOutage(flows);
    let closer: Side | undefined;
    for (const side of ['client', 'server'] as const) {
      sockets[side].on('end', () => {
        closer ??= side;
      });
      sockets[side].on('close', () => {
        closer ??= side;
        if (sockets.client.destroyed && sockets.server.destroyed && this.#flows.delete(link))
          link.connection.close(link.isReset ? 'partition' : closer);
      });
    }
    this.#resetIfCutOff(link);
  }

  /** The processes with which a process has had a connection. Empty unless the system has replicas. */
  partnersOf(name: string): string[] {
    return [...(this.#partners.get(name) ?? [])];
  }

  /** Stops the traffic between two sides, also that of new connections, until the result is disposed of. */
  partition(partition: Partition): Disposable {
    this.#partitions.add(partition);
    for (const link of this.#flows.keys()) this.#resetIfCutOff(link);
    return {
      [Symbol.dispose]: () => {
        this.#partitions.delete(partition);
        for (const flows of this.#flows.values()) for (const flow of flows) flow.pump();
      },
    };
  }

  /** If only one direction is stopped, a connection lasts until something is sent that way. */
  #resetIfCutOff(link: Link): void {
    const { client, server } = link.connection.names;
    if (link.blockOf(client, server) === 'reset' && link.blockOf(server, client) === 'reset')
      this.#flows.get(link)?.[0]?.reset();
  }
}
