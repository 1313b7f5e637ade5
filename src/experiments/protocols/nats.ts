/**
 * Parses NATS, between a client and a server or between two servers, into messages with a line of text each, and
 * masks secrets. Only `PING` is paired with a reply: the answer to a NATS request is an ordinary publication, to a
 * subject called an inbox.
 */

import { REDACTED } from '#common/safety/secrets/redaction';
import { resourceOf } from '../events/keys.ts';
import { type Meaning, meaningOfChore, withoutDigits } from '../events/meaning.ts';
import type { Message, Side } from './dissector.ts';
import type { Input, Parser, Protocol } from './input.ts';
import { type Line, readLines } from './read-lines.ts';
import { isReplyAddress, mentionsSecret, namesSecret, noteReplyAddress, veiled } from './secrets.ts';
import { Unanswered } from './unanswered.ts';
import { joinWords } from './words.ts';

export const NATS_GREETING = /^(?:INFO|CONNECT) \{/;
const DATA = /^(?:H?PUB|[HRL]?MSG) (?:[^ ]+ ){1,12}(\d+)$/i;
const INBOX = /^_(?:INBOX|R_)/;
const JETSTREAM = /^\$JS\.(?:API\.[A-Z_]{1,20}\.[A-Z_]{1,20}|[A-Z]{1,20}\.)/;

function decode(text: string): Meaning {
  const words = text.split(' ', 3);
  const [verb = ''] = words;
  if (!/^(?:H?PUB|[HRL]?MSG|SUB)$/i.test(verb)) return meaningOfChore(text);
  // Between servers, the account comes before the subject.
  const named = words.slice(0, verb === 'RMSG' ? 3 : 2);
  const subject = named.at(-1) ?? '';
  // An inbox has a random name.
  const inbox = INBOX.exec(subject)?.[0];
  // JetStream's subjects begin with their purpose, as in `$JS.ACK.` and `$JS.FC.`, and go on with ids.
  const purpose = JETSTREAM.exec(subject)?.[0];
  const resource = subject.includes(':') ? withoutDigits(resourceOf(subject)) : purpose;
  return {
    access: /^SUB$/i.test(verb) ? 'read' : 'write',
    keys: [subject],
    head: named.with(-1, inbox ?? purpose ?? subject).join(' '),
    form: joinWords([verb, resource]),
  };
}

export function nats(): Protocol {
  const pings = new Unanswered<{ message: Message }>();

  function isSecretPublication(text: string, data: string): boolean {
    const subjects = text.split(' ').filter((word, index) => index > 0 && !/^\d+$/.test(word));
    const isSecret =
      subjects.some((subject) => isReplyAddress(subject) || (!INBOX.test(subject) && namesSecret(subject))) ||
      // JetStream's requests name the subject that they read in their payload.
      (text.includes(' $JS.API.STREAM.MSG.GET.') && mentionsSecret(data));
    if (isSecret && subjects.length > 1) noteReplyAddress(subjects.at(-1));
    return isSecret;
  }

  function onLine(side: Side, input: Input, { text, data }: Line): void {
    const verb = text.split(' ', 1)[0]?.toUpperCase();
    if (data !== undefined)
      input.emit(joinWords([text, veiled(isSecretPublication(text, data), data)]), { decode });
    else if (verb === 'CONNECT') input.emit(`${text.slice(0, verb.length)} ${REDACTED}`, { decode });
    else if (verb === '-ERR') input.emit(text, { outcome: 'failed', decode });
    else if (verb === 'PING' && side === 'client')
      pings.add({ message: input.emit(text, { operation: text, decode }) });
    else
      input.emit(text, {
        request: verb === 'PONG' && side === 'server' ? pings.take()?.message : undefined,
        decode,
      });
  }

  const read = (side: Side, input: Input): Parser =>
    readLines(input, { data: DATA }, (_, [line]) => line && onLine(side, input, line));
  return { client: (input) => read('client', input), server: (input) => read('server', input) };
}
