/** The requests of a connection that have no answer yet. Those that never get one are told when it closes. */

import { nowMs } from '../clock.ts';
import type { Event, EventFacts } from '../events/event.ts';
import type { Side } from './protocols/dissector.ts';

const MAX_REQUESTS = 100;
/** A client that leaves sooner did not wait for an answer. */
const MIN_WAIT_MS = 100;

export class OpenRequests {
  readonly #requests = new Set<Event>();

  note(event: Event): void {
    if (event.request) this.#requests.delete(event.request);
    else if (event.operation && this.#requests.size < MAX_REQUESTS) this.#requests.add(event);
  }

  /**
   * A failed reply for each, in the name of the end that was asked.
   * @param isAnswering whether the server has ever answered. Some protocols of lines have no answers.
   */
  close(closer: Side, isAnswering: boolean): EventFacts[] {
    const isAwaited = ({ operation = '', timeMs, fate }: Event): boolean =>
      fate !== 'cut' &&
      (isAnswering || operation.includes('/')) &&
      (closer === 'server' || nowMs() - timeMs >= MIN_WAIT_MS);
    return [...this.#requests].filter(isAwaited).map((request) => {
      const { from: to, to: from = '', connection } = request;
      // A broker also asks its clients, for acknowledgments.
      const isFromServer = !request.isFromServer;
      const words = `no answer: ${(closer === 'server') === isFromServer ? from : to} closed the connection`;
      return { from, to, connection, isFromServer, words, request, outcome: 'failed' };
    });
  }
}
