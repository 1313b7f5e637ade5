/**
 * Parses the network messages in a recording, as in `db -> worker #3: ERR no such key`. A tap is the
 * recorder's proxy between two programs, which logs each message. The words of a message are data that a
 * program sent, so they are not read as a statement of a problem.
 */

import type { Level, LogEvent } from '../event.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';

const FORMAT = 'wire';
const HEADER = /^([\w.:-]{1,200}) -> ([\w.:-]{1,200}) #(\d{1,12}):(?: |$)/;
const FAULT = /^\((?:(cut|then cut)|held (\d{1,12}(?:\.\d{1,6})?) ms)\)$/;
const REPLY = /^\((answered|failed|rejected|canceled) (in|after) (\d{1,12}(?:\.\d{1,6})?) ms: ?([^()]*)\)$/;
const HTTP_STATUS = /^HTTP\/\d(?:\.\d)? ([1-5]\d\d)\b/;
/** Redis's commands that always wait for data. Earlier recordings do not mark them with `after`. */
const BLOCKING = /^B[LRZ](?:M?POP|MOVE)/i;
/** An error that answers no known request, as when a broker closes a channel. */
const UNPAIRED = /^\((failed|rejected), unpaired\)$/;
const NO_ANSWER = 'no answer: ';
const LEVELS: Readonly<Record<string, Level>> = { failed: 'error', rejected: 'warn' };

/** The fields of a network message. The fields from `outcome` on are only set for a reply. */
type WireFields = {
  from: string;
  to: string;
  connection: number;
  /** What an injected fault did to the message. With `then cut`, the message was delivered first. */
  fault?: 'held' | 'cut' | 'then cut';
  held_ms?: number;
  outcome?: string;
  operation?: string;
  duration_ms?: number;
  /** Set if the request waited by design, so that its duration is no latency. */
  blocking?: true;
  status?: number;
};

export type WireMessage = WireFields & { words: string };

/** Whether a record, or a form of records, is a message on the wire. */
export function isWire({ format }: { readonly format?: string | undefined }): boolean {
  return format === FORMAT;
}

/** Whether a record is no message, but the tap's note that a request ended without an answer. */
export function isNoAnswer({ words, outcome }: Pick<WireMessage, 'words' | 'outcome'>): boolean {
  return outcome === 'failed' && words.startsWith(NO_ANSWER);
}

/** Whether the client closed the connection, or canceled its request, before an answer came. */
export function isGivenUp({ words, to }: Pick<WireMessage, 'words' | 'to'>): boolean {
  return words.startsWith(`${NO_ANSWER}${to} `);
}

/** The network message in a record. Undefined for a record of another format. */
export function wireMessageOf(event: LogEvent): WireMessage | undefined {
  return isWire(event) ? parseMessage(event.message) : undefined;
}

function parseMessage(text: string): WireMessage | undefined {
  const [header, from = '', to = '', connection] = HEADER.exec(text) ?? [];
  if (header === undefined) return undefined;
  let words = text.slice(header.length);
  const takeSuffix = (suffix: RegExp): string[] | undefined => {
    const start = words.lastIndexOf('(');
    const found = start === 0 || words[start - 1] === ' ' ? suffix.exec(words.slice(start)) : null;
    if (found !== null) words = words.slice(0, start).trimEnd();
    return found?.slice(1);
  };
  const [cut, heldMs] = takeSuffix(FAULT) ?? [];
  const [written, preposition, durationMs, operation = ''] = takeSuffix(REPLY) ?? [];
  const isUnmarked = preposition === 'in' && BLOCKING.test(operation);
  // Closing the connection is the usual way to stop waiting for work.
  const outcome = isUnmarked && isGivenUp({ words, to }) ? 'canceled' : written;
  const [unpaired] = (written === undefined && takeSuffix(UNPAIRED)) || [];
  const status = outcome && HTTP_STATUS.exec(words)?.[1];
  return {
    from,
    to,
    connection: Number(connection),
    ...((cut === 'cut' || cut === 'then cut') && { fault: cut }),
    ...(heldMs && { fault: 'held', held_ms: Number(heldMs) }),
    ...(outcome && { outcome, operation, duration_ms: Number(durationMs) }),
    ...((preposition === 'after' || isUnmarked) && { blocking: true }),
    ...(unpaired && { outcome: unpaired, operation: words.split(' ', 1)[0] ?? '' }),
    ...(status && { status: Number(status) }),
    words,
  };
}

function readMessage(text: string, pos: number, context: FormatContext): ReadResult {
  const line = text.slice(pos + 1);
  const message = text[pos] === ' ' ? parseMessage(line) : undefined;
  if (message === undefined) return undefined;
  const { words: _, ...fields } = message;
  return createEvent(FORMAT, line, {
    timeMs: context.time.ms,
    level: LEVELS[message.outcome ?? ''] ?? 'info',
    node: message.from,
    resource: { service: undefined, host: undefined, isDeclared: true },
    fields,
  });
}

export const wireFormat: LogFormat = {
  name: FORMAT,
  after: 'iso-time',
  parse: readMessage,
  samples: [
    {
      text: '2024-01-15T10:30:45.123000Z db -> worker #3: ERR no such key (failed in 0.41 ms: RENAME)',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: 'db',
      message: 'db -> worker #3: ERR no such key (failed in 0.41 ms: RENAME)',
    },
  ],
};
