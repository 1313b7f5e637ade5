/** All tapped connections of a recording. */

import { increment } from '#common/counting';
import { nowMs } from '../clock.ts';
import { Flow, type Link } from './flow.ts';
import { OpenRequests } from './open-requests.ts';
import type { Passage } from './passage.ts';
import { dissect } from './protocols/dissect.ts';
import type { Side } from './protocols/dissector.ts';

/** Sees each message when it is the next to be delivered, and may hold or cut it. */
export type Watcher = (passage: Passage) => void;

export class Wire {
  /** Set while faults are armed. */
  watcher: Watcher | undefined;
  /** Set while the recorder ends the processes, whose open requests then say nothing. */
  isStopping = false;
  /** The servers that have answered a request. */
  readonly #answering = new Set<string>();
  readonly #onLeft: (passage: Passage) => void;
  readonly #flows = new Map<Link, Flow[]>();
  /** For each process, the number of faults that isolate it. */
  readonly #isolations = new Map<string, number>();
  #connections = 0;

  /** @param onLeft gets each message once it was delivered or cut */
  constructor(onLeft: (passage: Passage) => void) {
    this.#onLeft = onLeft;
  }

  /** Forwards between two open sockets until both are closed. */
  join(names: Link['names'], sockets: Link['sockets']): void {
    const open = new OpenRequests();
    const link: Link = {
      number: ++this.#connections,
      names,
      sockets,
      dissector: dissect(),
      requests: new WeakMap(),
      isWatched: () => this.watcher !== undefined,
      isIsolated: () => Boolean(this.#isolations.get(names.client) || this.#isolations.get(names.server)),
      onTurn: (passage) => this.watcher?.(passage),
      onLeft: (passage) => {
        open.note(passage);
        if (passage.request) this.#answering.add(names.server);
        this.#leave(passage);
      },
    };
    const [requests, replies] = [new Flow(link, 'client'), new Flow(link, 'server')];
    this.#flows.set(link, [requests, replies]);
    let closer: Side | undefined;
    for (const side of ['client', 'server'] as const) {
      sockets[side].on('end', () => {
        closer ??= side;
      });
      sockets[side].on('close', () => {
        closer ??= side;
        if (
          !sockets.client.destroyed ||
          !sockets.server.destroyed ||
          !this.#flows.delete(link) ||
          this.isStopping
        )
          return;
        for (const passage of open.close(closer, replies, this.#answering.has(names.server)))
          this.#leave(passage);
      });
    }
  }

  #leave(passage: Passage): void {
    passage.leftMs = nowMs();
    this.#onLeft(passage);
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
