/**
 * Words events as steps: the lines of the sequence that an answer shows, such as `agent -> files: exists lint.claim =
 * false`.
 */

import { counted } from '#common/plural';
import { quoteLine } from '#common/safety/quote-line';
import type { SequenceStep } from '#reports/sequence-chart';
import { type Actor, type Event, repliesIn } from '../events/event.ts';
import { libraryLinesIn } from '../events/libraries.ts';
import { BRIEF_CHARS } from '../events/meaning.ts';

export const REPLY_CHARS = 60;

/** A step whose time is still absolute. `answeredMs` is the time of the reply that it quotes. */
export type Step = SequenceStep & { readonly answeredMs?: number | undefined };

/** What is needed to word the events of one run. */
export interface Scene {
  readonly replies: ReadonlyMap<Event, Event>;
  libraryLineOf(event: Event): string | undefined;
  /** The name of an actor, if it is not that of its process. */
  nameOf?(actor: Actor): string | undefined;
}

/** @param others the events of another run, which may have got further */
export function sceneOf(events: readonly Event[], others: readonly Event[] = []): Scene {
  return { replies: repliesIn(events), libraryLineOf: libraryLinesIn([...events, ...others]) };
}

/** An event's sender and receiver. The side that is its actor gets the actor's name, such as `app/a`. */
export function endsOf({ from, to, actor, isFromServer }: Event, scene: Scene): Pick<Step, 'from' | 'to'> {
  const name = scene.nameOf?.(actor);
  return isFromServer ? { from, to: name ?? to } : { from: name ?? from, to };
}

/** @param quoteReply words its reply */
export function stepOf(
  event: Event,
  scene: Scene,
  subject?: Event,
  quoteReply: typeof replyOf = replyOf,
): Step {
  const { timeMs, actor, kind, call = actor.number } = event;
  const reply = scene.replies.get(event);
  const text =
    kind.news === 'words'
      ? `printed "${wordsOf(event)}"`
      : wordsOf(event, subject) + quoteReply(reply) + siteOf(event, scene);
  return { timeMs, ...endsOf(event, scene), connection: call, text, answeredMs: reply?.timeMs };
}

/** Keeps the first and the last of many events. @returns those, and a step that counts the others */
export function abridge(events: readonly Event[], first: number, last: number): [Event[], Step[]] {
  const skipped = events.slice(first, Math.max(0, events.length - last));
  const [next] = skipped;
  if (next === undefined || skipped.length < 2) return [[...events], []];
  const gap = {
    timeMs: next.timeMs,
    from: next.actor.process,
    text: `(${counted(skipped.length, 'event')} not shown)`,
  };
  return [events.toSpliced(first, skipped.length), [gap]];
}

/** An event's text, shortened. If that cuts off a key which it shares with `other`, the key is appended. */
export function wordsOf({ text, meaning }: Event, other?: Event): string {
  const words = quoteLine(meaning.brief?.() ?? text, BRIEF_CHARS);
  const hidden = meaning.keys.find((key) => other?.meaning.keys.includes(key) && !words.includes(key));
  return words.endsWith('…') && hidden ? `${words} ${quoteLine(hidden, REPLY_CHARS)}` : words;
}

/** ` = 200 {"owner":null}`, or nothing. */
export function replyOf(reply: Event | undefined): string {
  return reply ? ` = ${quoteLine(reply.meaning.brief?.() ?? reply.text, REPLY_CHARS)}` : '';
}

/** ` (agent.mjs:14 via knex/lib/lock.js:9)`, either line, or nothing. */
export function siteOf(event: Event, { libraryLineOf }: Scene): string {
  const lines =
    [event.isInLibrary ? undefined : event.site, libraryLineOf(event)].filter(Boolean).join(' via ') ||
    event.site;
  return lines ? ` (${quoteLine(lines, 2 * BRIEF_CHARS)})` : '';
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
