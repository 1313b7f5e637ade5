import { firstOfEach } from '#common/collections';
import { quoteLine } from '#common/safety/quote-line';
import { keepStart } from '#common/shorten';
import type { Event } from '../events/event.ts';
import { likeness } from './likeness.ts';

const TEXT_CHARS = 200;
const SHOWN = 3;

/** The events that are most like a fault's `on`, each with its route. Of two that are equally so, the shorter comes first. */
export function nearestTo(on: string, events: readonly Event[]): string[] {
  const likenessTo = likeness(on);
  return firstOfEach(events, ({ words }) => words.slice(0, TEXT_CHARS))
    .map(({ route, text }) => {
      const start = text.length > TEXT_CHARS ? keepStart(text, TEXT_CHARS) : text;
      return { line: `${route}: ${start}`, score: likenessTo(start) };
    })
    .sort((a, b) => b.score - a.score || a.line.length - b.line.length)
    .slice(0, SHOWN)
    .map(({ line }) => quoteLine(line));
}
