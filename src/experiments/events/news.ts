/** Tells what is new in a run from what only repeats, such as a poll that gets the same answer. */

import type { Event } from './event.ts';

const READ_CHARS = 300;
const MAX_REMEMBERED = 50_000;

export class News {
  /** For each text, the period in which the text was last seen. */
  readonly #seen = new Map<string, number>();
  #period = 0;

  /**
   * Begins a period, as each hold of a search does. A repeated write, such as a heartbeat, is new once in each period.
   */
  beginPeriod(): void {
    this.#period++;
  }

  /** Must be called once for each event, in order. @returns whether the event is new */
  add(event: Event): boolean {
    const { request = event } = event;
    const { access } = request.meaning;
    const { news } = event.kind;
    if (news === 'never' || (news === 'data' && access === 'none')) return false;
    // Steps such as `select` have few names, so their source line is added.
    const words = `${request.from} ${event.kind.timing ? event.site : ''} ${request.text.slice(0, READ_CHARS)} ${event === request || event.text.slice(0, READ_CHARS)}`;
    // Timestamps (10 digits or more) do not make an event new. In a line of output, no number does.
    const said = words.replace(news === 'words' ? /\d+/g : /\d{10,}/g, '');
    const last = this.#seen.get(said);
    if (this.#seen.size < MAX_REMEMBERED) this.#seen.set(said, this.#period);
    return last === undefined || (access === 'write' && last !== this.#period);
  }
}
