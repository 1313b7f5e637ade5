/** All tapped connections of a system. */

import type { EventFacts } from '../events/event.ts';
import type { Journal } from '../events/journal.ts';
import { Flow, type Link } from './flow.ts';
import { OpenRequests } from './open-requests.ts';
import { blockOf, type Partition } from './partitions.ts';
import { dissect } from './protocols/dissect.ts';
import type { Side } from './protocols/dissector.ts';

export class Wire {
  /** The local ports of the connections that this process has made to the services. */
  readonly localPorts = new Set<number>();
  #isEnding = false;
  /** The servers that have answered a request. */
  readonly #answering = new Set<string>();
  readonly #journal: Journal;
  readonly #flows = new Map<Link, Flow[]>();
  readonly #partitions = new Set<Partition>();
  /** For each process, those with which it has had a connection. */
  readonly #partners = new Map<string, Set<string>>();
  readonly #replicas: ReadonlySet<string>;

  constructor(journal: Journal, replicas: ReadonlySet<string> = new Set()) {
    this.#journal = journal;
    this.#replicas = replicas;
  }

  /** Forwards between two open sockets until both are closed. */
  join(names: Link['names'], sockets: Link['sockets']): void {
    const journal = this.#journal;
    if (this.#replicas.size > 0) {
      this.#partners.getOrInsert(names.client, new Set()).add(names.server);
      this.#partners.getOrInsert(names.server, new Set()).add(names.client);
    }
    const open = new OpenRequests(() => this.#answering.has(names.server));
    const report = (note: EventFacts): void => {
      if (!this.#isEnding) journal.depart(journal.arrive(note));
    };
    const link: Link = {
      number: journal.newConnection(),
      names,
      sockets,
      dissector: dissect(),
      requests: new WeakMap(),
      journal,
      isBetweenReplicas: this.#replicas.has(names.client) && this.#replicas.has(names.server),
      blockOf: (from, to) => blockOf(this.#partitions, from, to),
      onDeparture: (event, message) => {
        const note = open.note(event, message);
        if (event.request) this.#answering.add(names.server);
        journal.depart(event);
        if (note) report(note);
      },
    };
    this.#flows.set(link, [new Flow(link, 'client'), new Flow(link, 'server')]);
    let closer: Side | undefined;
    for (const side of ['client', 'server'] as const) {
      sockets[side].on('end', () => {
        closer ??= side;
      });
      sockets[side].on('close', () => {
        closer ??= side;
        if (sockets.client.destroyed && sockets.server.destroyed && this.#flows.delete(link))
          for (const note of open.close(link.isReset ? 'partition' : closer)) report(note);
      });
    }
    this.#resetIfCutOff(link);
  }

  /** In a cluster, the processes with which one has had a connection. */
  partnersOf(name: string): string[] {
    return [...(this.#partners.get(name) ?? [])];
  }

  /** Notes that the processes are being stopped. A request that stays unanswered from now on says nothing. */
  end(): void {
    this.#isEnding = true;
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
    const { client, server } = link.names;
    if (link.blockOf(client, server) === 'reset' && link.blockOf(server, client) === 'reset')
      this.#flows.get(link)?.[0]?.reset();
  }
}
