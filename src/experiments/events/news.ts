/** Tells what is new in a run from what only repeats, such as a poll that gets the same answer. */

import type { Event } from './event.ts';

const READ_CHARS = 300;
const MAX_REMEMBERED = 50_000;

export class News {
  /** By what was said, the period in which it was last said. */
  readonly #seen = new Map<string, number>();
  #period = 0;

  /** A write that repeats, such as a heartbeat, is new once in each period. */
  beginPeriod(): void {
    this.#period++;
  }

  /** Takes each event once, in their order. */
  add(event: Event): boolean {
    const { request = event } = event;
    const { access } = request.meaning;
    const { news } = event.kind;
    if (news === 'never' || (news === 'data' && access === 'none')) return false;
    // Steps have few names, and differ in their lines.
    const words = `${request.from} ${event.kind.timing ? event.site : ''} ${request.text.slice(0, READ_CHARS)} ${event === request || event.text.slice(0, READ_CHARS)}`;
    // A time makes no news, and in a line of output no number does.
    const said = words.replace(news === 'words' ? /\d+/g : /\d{10,}/g, '');
    const last = this.#seen.get(said);
    if (this.#seen.size < MAX_REMEMBERED) this.#seen.set(said, this.#period);
    return last === undefined || (access === 'write' && last !== this.#period);
  }
}
