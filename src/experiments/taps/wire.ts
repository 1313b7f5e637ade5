/** All tapped connections of a recording. */

import type { Socket } from 'node:net';
import { increment } from '../../common/counting.ts';
import { nowMs } from '../clock.ts';
import { Flow, type Link } from './flow.ts';
import type { Passage } from './passage.ts';
import { dissect } from './protocols/dissect.ts';

/** Sees each message when it is the next to be delivered, and may hold or cut it. */
export type Watcher = (passage: Passage) => void;

export class Wire {
  /** Set while faults are armed. */
  watcher: Watcher | undefined;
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
        passage.leftMs = nowMs();
        this.#onLeft(passage);
      },
    };
    this.#flows.set(link, [new Flow(link, 'client'), new Flow(link, 'server')]);
    const both: Socket[] = [sockets.client, sockets.server];
    for (const socket of both)
      socket.on('close', () => both.every(({ destroyed }) => destroyed) && this.#flows.delete(link));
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
