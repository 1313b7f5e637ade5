/** All tapped connections of a system. */

import { increment } from '#common/counting';
import type { EventFacts } from '../events/event.ts';
import type { Journal } from '../events/journal.ts';
import { Flow, type Link } from './flow.ts';
import { OpenRequests } from './open-requests.ts';
import { dissect } from './protocols/dissect.ts';
import type { Side } from './protocols/dissector.ts';

export class Wire {
  #isEnding = false;
  /** The servers that have answered a request. */
  readonly #answering = new Set<string>();
  readonly #journal: Journal;
  readonly #flows = new Map<Link, Flow[]>();
  /** For each process, the number of faults that isolate it. */
  readonly #isolations = new Map<string, number>();

  constructor(journal: Journal) {
    this.#journal = journal;
  }

  /** Forwards between two open sockets until both are closed. */
  join(names: Link['names'], sockets: Link['sockets']): void {
    const journal = this.#journal;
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
      isIsolated: () => Boolean(this.#isolations.get(names.client) || this.#isolations.get(names.server)),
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
          for (const note of open.close(closer)) report(note);
      });
    }
  }

  /** Notes that the processes are being stopped. A request that stays unanswered from now on says nothing. */
  end(): void {
    this.#isEnding = true;
  }

  /** Holds all tapped traffic of a process, also that of new connections. @returns a function that ends this */
  isolate(name: string): () => void {
    increment(this.#isolations, name);
    return () => {
      increment(this.#isolations, name, -1);
      for (const flows of this.#flows.values()) for (const flow of flows) flow.pump();
    };
  }
}
