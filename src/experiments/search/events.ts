/** What happened in a run, as far as a reader cares: messages with their replies, and the lines of services. */

import { tally } from '#common/collections';
import { sumBy } from '#common/counting';
import { maskSecrets } from '#common/safety/mask-secrets';
import { quoteLine } from '#common/safety/quote-line';
import type { Passage } from '../taps/passage.ts';
import { isUnasked, isWrite, keysOf } from './keys.ts';
import type { Trial } from './lab.ts';

const TEXT_CHARS = { request: 100, reply: 60 };
/** What has less than this share of the best match in common with an event is about something else. */
const RELATED_SHARE = 0.25;
/** A script's hash, or a UUID. */
const HASH = /\b([\da-f]{8})(?:[\da-f]{32}|(?:-[\da-f]{4}){3}-[\da-f]{12})\b/g;

export interface Event {
  readonly timeMs: number;
  readonly from: string;
  readonly text: string;
  /** Undefined for a line of output. */
  readonly passage: Passage | undefined;
  readonly reply: Passage | undefined;
  readonly keys: ReadonlySet<string>;
}

/** In the order of their times. */
export function eventsOf({ passages, lines }: Trial): Event[] {
  const replies = new Map(passages.map((passage) => [passage.request, passage]));
  const messages = passages.filter(isUnasked).map((passage) => {
    const { arrivedMs, direction, text } = passage;
    const reply = replies.get(passage);
    const keys = new Set([...keysOf(text), ...keysOf(reply?.text ?? '')]);
    return { timeMs: arrivedMs, from: direction.from, text, passage, reply, keys };
  });
  const printed = lines.map(({ timeMs, writer, text }) => ({
    timeMs,
    from: writer,
    text,
    passage: undefined,
    reply: undefined,
    keys: keysOf(maskSecrets(text)),
  }));
  return [...messages, ...printed].sort((a, b) => a.timeMs - b.timeMs);
}

export function changesState({ passage }: Event): boolean {
  return passage !== undefined && isWrite(passage);
}

/** Returns a function that keeps the events that share a key or id with one, the closest first. A rare key counts more. */
export function relatedTo(
  subject: Event | undefined,
  all: readonly Event[],
): (events: readonly Event[]) => Event[] {
  const wanted = [...(subject?.keys ?? [])];
  const uses = tally(all.flatMap(({ keys }) => wanted.filter((key) => keys.has(key))));
  const closeness = ({ keys }: Event): number =>
    sumBy(wanted, (key) => (keys.has(key) ? 1 / (uses.get(key) ?? 1) : 0));
  return (events) => {
    const scored = events.map((event) => ({ event, score: closeness(event) }));
    const [best] = scored.sort((a, b) => b.score - a.score);
    const least = RELATED_SHARE * (best?.score ?? 0);
    return scored.flatMap(({ event, score }) => (score > 0 && score >= least ? event : []));
  };
}

/** Its words, without its reply. If they are cut, a key that it shares with another event follows the cut. */
export function requestOf({ text }: Event, other?: Event): string {
  const words = brief(text, TEXT_CHARS.request);
  const hidden = [...keysOf(text)].filter(
    (key) => other?.keys.has(key) && !words.includes(key) && key.search(HASH) < 0,
  );
  return words.endsWith('…') && hidden[0] ? `${words} ${brief(hidden[0], TEXT_CHARS.reply)}` : words;
}

/** ` = 200 {"owner":null}`, or nothing. */
export function replyOf({ reply }: Event): string {
  return reply ? ` = ${brief(reply.text, TEXT_CHARS.reply)}` : '';
}

/** Without HTTP's version, the name of its status, and the ends of hashes. */
function brief(text: string, maxChars: number): string {
  const words = text.replace(/^HTTP\/[\d.]{1,3} (\d{3})(?: OK\b)?| HTTP\/[\d.]{1,3}/, '$1');
  return quoteLine(words.replace(HASH, '$1…'), maxChars);
}
