/** Converts events to the records that a recording's manifest stores. */

import { maskSecrets } from '#common/safety/mask-secrets';
import { quoteLine } from '#common/safety/quote-line';
import { keepStart } from '#common/shorten';
import type { MessageRecord, RecordingManifest } from '#formats/files/recording-manifest';
import { type Event, isUnasked, repliesIn, routeOf } from './event.ts';
import { type EventList, lacksSteps } from './event-list.ts';
import { KINDS } from './kinds.ts';

/** A manifest stores only the first 1,000 characters of a message. */
export const RECORDED_CHARS = 1_000;
const MAX_KEYS = 20;
const MAX_LISTED_CHARS = 100_000;

/** `worker -> db #3: HSET job:7`, or `worker: a line of output`. */
export function quoteEvent(event: Event): string {
  return quoteLine(`${routeOf(event)}: ${event.text}`);
}

export function messageRecordOf({ from, to, text, meaning, site }: Event): MessageRecord {
  const { head, keys, access } = meaning;
  return {
    from,
    ...(to !== undefined && { to }),
    text: text.length > RECORDED_CHARS ? keepStart(text, RECORDED_CHARS) : text,
    head,
    keys: keys.slice(0, MAX_KEYS).map((key) => maskSecrets(key)),
    access,
    ...(site !== undefined && { site: maskSecrets(site) }),
  };
}

/** A manifest does not store the kind. Only a line of output has no receiver and touches no data. */
export function isLineRecord({ to, access }: MessageRecord): boolean {
  return to === undefined && access === 'none';
}

/**
 * Lists each distinct message that is not a reply, up to 100,000 characters. Messages between replicas come last.
 * @param hasStep whether a step that moves no data is listed too
 */
export function listMessages(
  list: EventList,
  hasStep: (step: Event) => boolean,
): Pick<RecordingManifest, 'messages' | 'more_messages'> {
  const different = Map.groupBy(
    list.events
      .filter((event) => isUnasked(event) && (!event.kind.timing || hasStep(event)))
      .sort((a, b) => Number(!b.isBetweenReplicas) - Number(!a.isBetweenReplicas)),
    ({ from, to, site, words }) => `${from} ${to} ${site} ${words.slice(0, RECORDED_CHARS)}`,
  );
  const messages: MessageRecord[] = [];
  const replies = repliesIn(list.events);
  let room = MAX_LISTED_CHARS;
  for (const [event, ...repeats] of different.values()) {
    if (event === undefined) continue;
    const record: MessageRecord = {
      ...messageRecordOf(event),
      ...(repeats.length > 0 && { count: 1 + repeats.length }),
      ...([event, ...repeats].every((sent) => isError(replies.get(sent))) && { failed: true }),
    };
    room -= JSON.stringify(record).length;
    if (room < 0) break;
    messages.push(record);
  }
  return { messages, ...((room < 0 || lacksSteps(list)) && { more_messages: true }) };
}

/**
 * Whether a reply is an error. For SQLite only `SQLITE_ERROR` counts: codes such as `SQLITE_BUSY` are about the data.
 */
function isError(reply: Event | undefined): boolean {
  return (
    reply?.outcome === 'failed' || (reply?.kind === KINDS.statement && reply.words.endsWith('SQLITE_ERROR'))
  );
}
