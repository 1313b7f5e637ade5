/**
 * Pairs the sends and receives that structured log records report, by message id, so that lost, duplicated and slow
 * messages can be found.
 */

import { asString } from '#common/json';
import type { LogEvent } from '#formats/logs/event';

/** Records of further messages are only counted. */
const MAX_MESSAGES = 200_000;

/** Field names for a message's id, direction, receiver and sender, in lower case without `_`, `-` and `.`. */
const ID_KEYS = new Set(['messageid', 'msgid', 'mid', 'eventid', 'packetid', 'correlationid', 'deliveryid']);
const DIRECTION_KEYS = new Set(['direction', 'dir', 'action', 'event', 'op', 'type', 'kind']);
const TO_KEYS = new Set(['to', 'dst', 'dest', 'destination', 'target', 'receiver', 'recipient']);
const FROM_KEYS = new Set(['from', 'src', 'source', 'sender', 'origin']);
/** Words that give the direction. */
const SENDS =
  /^(?:send|sends|sent|sending|publish|published|publishing|enqueued?|produced?|out|outgoing|outbound|tx)$/i;
const RECEIVES =
  /^(?:receive|receives|received|receiving|recv|recvd|deliver|delivered|consume|consumed|consuming|dequeued?|in|incoming|inbound|rx)$/i;

interface Deliveries {
  sender: string | undefined;
  sentMs: number;
  /** The receiver that the sender names. It counts if the message is never received. */
  addressee?: string | undefined;
  /** Receive times by receiver. */
  received: Map<string, number[]>;
}

/** The delivery of a message to one receiver. */
export interface LoggedMessage {
  from: string | undefined;
  to: string | undefined;
  sentMs: number;
  /** The time of each delivery. */
  receivedMs: number[];
}

/** Pairs the sends and receives in log records by message id. */
export class LogMessages {
  /** Records dropped because of the limit. */
  dropped = 0;
  readonly #messages = new Map<string, Deliveries>();

  /** Ignores records without a message id and a direction. */
  add(event: LogEvent, service: string): void {
    const found = event.fields === undefined ? undefined : readMessage(event.fields, event.message);
    if (found === undefined) return;
    const message = this.#getMessage(found.id);
    if (message === undefined) return;
    const timeMs = event.timeMs ?? Number.NaN;
    if (found.sends) {
      message.sender ??= service;
      if (Number.isNaN(message.sentMs)) message.sentMs = timeMs;
      message.addressee = found.peer ?? message.addressee;
      return;
    }
    message.sender ??= found.peer;
    message.received.getOrInsert(service, []).push(timeMs);
  }

  #getMessage(id: string): Deliveries | undefined {
    const known = this.#messages.get(id);
    if (known !== undefined) return known;
    if (this.#messages.size >= MAX_MESSAGES) {
      this.dropped += 1;
      return undefined;
    }
    const message: Deliveries = { sender: undefined, sentMs: Number.NaN, received: new Map() };
    this.#messages.set(id, message);
    return message;
  }

  get size(): number {
    return this.#messages.size;
  }

  /** One entry per message and receiver. */
  *list(): Generator<LoggedMessage> {
    for (const { sender, addressee, sentMs, received } of this.#messages.values()) {
      if (received.size === 0) yield { from: sender, to: addressee, sentMs, receivedMs: [] };
      for (const [to, receivedMs] of received) yield { from: sender, to, sentMs, receivedMs };
    }
  }
}

function readMessage(
  fields: Record<string, unknown>,
  text: string,
): { id: string; sends: boolean; peer: string | undefined } | undefined {
  let id: string | undefined;
  let direction: string | undefined;
  let to: string | undefined;
  let from: string | undefined;
  for (const key in fields) {
    const name = key.toLowerCase().replace(/[_.-]/g, '');
    if (ID_KEYS.has(name)) id ??= asString(fields[key]);
    else if (TO_KEYS.has(name)) to ??= asString(fields[key]);
    else if (FROM_KEYS.has(name)) from ??= asString(fields[key]);
    else if (DIRECTION_KEYS.has(name)) direction = parseDirection(asString(fields[key])) ?? direction;
  }
  direction ??= parseDirection(text.split(' ', 1)[0]);
  if (id === undefined || direction === undefined) return undefined;
  const sends = direction === 'sends';
  return { id, sends, peer: sends ? to : from };
}

function parseDirection(word: string | undefined): 'sends' | 'receives' | undefined {
  if (word === undefined) return undefined;
  if (SENDS.test(word)) return 'sends';
  return RECEIVES.test(word) ? 'receives' : undefined;
}
