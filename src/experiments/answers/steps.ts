/** Events as the steps of a sequence. */

import { quoteLine } from '#common/safety/quote-line';
import type { SequenceStep } from '#reports/sequence-chart';
import type { Event } from '../events/event.ts';

export const TEXT_CHARS = { request: 100, reply: 60 };

/** A step that has its time of day. A reply that is quoted in it came at `answeredMs`. */
export type Step = SequenceStep & { readonly answeredMs?: number | undefined };
export type Replies = ReadonlyMap<Event, Event>;

/** @param quoteReply words its reply */
export function stepOf(
  event: Event,
  replies: Replies,
  subject?: Event,
  quoteReply: typeof replyOf = replyOf,
): Step {
  const { timeMs, from, to, connection, isLine } = event;
  const reply = replies.get(event);
  const text = isLine
    ? `printed "${wordsOf(event)}"`
    : wordsOf(event, subject) + quoteReply(reply) + siteOf(event);
  return { timeMs, from, to, connection, text, answeredMs: reply?.leftMs };
}

/** If its words are cut, a key that it shares with another event follows the cut. */
export function wordsOf({ text, meaning }: Event, other?: Event): string {
  const words = quoteLine(meaning.brief ?? text, TEXT_CHARS.request);
  const hidden = meaning.keys.find((key) => other?.meaning.keys.includes(key) && !words.includes(key));
  return words.endsWith('…') && hidden ? `${words} ${quoteLine(hidden, TEXT_CHARS.reply)}` : words;
}

/** ` = 200 {"owner":null}`, or nothing. */
export function replyOf(reply: Event | undefined): string {
  return reply ? ` = ${quoteLine(reply.meaning.brief ?? reply.text, TEXT_CHARS.reply)}` : '';
}

/** ` (agent.mjs:14)`, or nothing. */
export function siteOf({ site }: Event): string {
  return site === undefined ? '' : ` (${quoteLine(site, TEXT_CHARS.request)})`;
}

/** Sorts the steps, and counts their times from the first. A reply that came after the next step gets its own time. */
export function fromZero(steps: Step[]): SequenceStep[] {
  const [first] = steps.sort((a, b) => a.timeMs - b.timeMs);
  const since = (timeMs: number): number => Math.round(timeMs - (first?.timeMs ?? 0));
  return steps.map(({ answeredMs = 0, timeMs, text, ...step }, i) => {
    const isLate = since(answeredMs) > since(steps[i + 1]?.timeMs ?? Infinity);
    return { ...step, timeMs: since(timeMs), text: isLate ? `${text} (at +${since(answeredMs)} ms)` : text };
  });
}
