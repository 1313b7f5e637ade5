/** The requests of a connection that have no answer yet. Those that never get one are told when it closes. */

import { nowMs } from '../clock.ts';
import { type Direction, Passage } from './passage.ts';
import type { Side } from './protocols/dissector.ts';

const MAX_REQUESTS = 100;
/** A client that leaves sooner did not wait for an answer. */
const MIN_WAIT_MS = 100;

export class OpenRequests {
  readonly #requests = new Set<Passage>();

  note(passage: Passage): void {
    if (passage.request) this.#requests.delete(passage.request);
    else if (passage.message.operation && this.#requests.size < MAX_REQUESTS) this.#requests.add(passage);
  }

  /**
   * A failed reply for each, in the name of the server.
   * @param isAnswering whether the server has ever answered. Some protocols of lines have no answers.
   */
  close(closer: Side, replies: Direction, isAnswering: boolean): Passage[] {
    const words = `no answer: ${closer === 'server' ? replies.from : replies.to} closed the connection`;
    const isAwaited = ({ message: { operation = '' }, arrivedMs, fate }: Passage): boolean =>
      fate !== 'cut' &&
      (isAnswering || operation.includes('/')) &&
      (closer === 'server' || nowMs() - arrivedMs >= MIN_WAIT_MS);
    return [...this.#requests].filter(isAwaited).map((request) => {
      return new Passage(replies, { words, start: 0, request: request.message, outcome: 'failed' }, request);
    });
  }
}
