/** Tracks outages: periods after an injected cut in which a client's new connections to a server have to wait. */

import type { Side } from './dissector.ts';

type Ends = Readonly<Record<Side, string>>;

interface Outage extends Ends {
  readonly waiting: (() => void)[];
}

export class Outages {
  readonly #current = new Set<Outage>();

  /** @returns a function that ends the outage */
  begin(ends: Ends): () => void {
    const outage: Outage = { ...ends, waiting: [] };
    this.#current.add(outage);
    return () => {
      this.#current.delete(outage);
      for (const goOn of outage.waiting.splice(0)) this.whenOver(ends, goOn);
    };
  }

  has(ends: Ends): boolean {
    return this.#between(ends) !== undefined;
  }

  /** Calls back when the client can connect again, at once if it can. */
  whenOver(ends: Ends, goOn: () => void): void {
    const outage = this.#between(ends);
    if (outage) outage.waiting.push(goOn);
    else goOn();
  }

  #between({ client, server }: Ends): Outage | undefined {
    return this.#current.values().find((one) => one.client === client && one.server === server);
  }
}
