/** Finds the near misses of a fault that never fired, so that the user can correct the fault's selector. */

import { firstOfEach } from '#common/collections';
import { type Selector, splitLine } from '#common/fault';
import { quoteLine } from '#common/safety/quote-line';
import { keepStart } from '#common/shorten';
import { type Event, routeOf } from '../events/event.ts';
import { likeness } from './likeness.ts';

const TEXT_CHARS = 200;
const SHOWN = 3;

/**
 * Returns the 3 events that are most like a fault's `on`, each with its route. In a tie, the shorter event comes first.
 * For a fault with `at`, source lines are shown too, and without `on` the source lines are compared.
 */
export function nearestTo({ on, at }: Selector, events: readonly Event[]): string[] {
  const likenessTo = likeness(on ?? splitLine(at ?? '')?.file ?? '');
  const placeOf = ({ site }: Event): string =>
    at === undefined || site === undefined ? '' : ` (at ${site})`;
  return firstOfEach(events, (event) => event.words.slice(0, TEXT_CHARS) + placeOf(event))
    .map((event) => {
      const { text, site = '' } = event;
      const start = text.length > TEXT_CHARS ? keepStart(text, TEXT_CHARS) : text;
      return {
        line: `${routeOf(event)}: ${start}${placeOf(event)}`,
        score: likenessTo(on === undefined ? site : start),
      };
    })
    .sort((a, b) => b.score - a.score || a.line.length - b.line.length)
    .slice(0, SHOWN)
    .map(({ line }) => quoteLine(line));
}
