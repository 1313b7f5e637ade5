/**
 * The fallback for a connection of no known protocol: each chunk of bytes is a message, shown as its size and its
 * printable words. What a client sends after a login keyword is masked, and encrypted traffic is shown by size only.
 */
import { REDACTED } from '#common/safety/secrets/redaction';
import type { Dissector, Message, Side } from './dissector.ts';
import { joinWords, sizeWords, wordsOf } from './words.ts';

/** A word after which credentials follow: a SASL mechanism, or a command of a protocol whose parser has failed. */
const BEFORE_CREDENTIALS = /(?<!EX)PLAIN|\b(?:AUTH2?|auth2?|SETUSER|setuser|requirepass|masterauth)\b/;
const AMQP_HEADER_BYTES = 8;

function isEncrypted(bytes: Buffer): boolean {
  const isTlsHandshake = bytes[0] === 0x16 && (bytes[1] ?? 3) === 3;
  return isTlsHandshake || bytes.toString('latin1', 0, 4) === 'SSH-';
}

export function chunks(hidesWords?: boolean): Dissector {
  let isSizeOnly = hidesWords;
  let lastSide: Side | undefined;
  let clientBytes = 0;
  /** The client's words are masked until the server has answered this many times. */
  let secretTurns = 0;

  function describe(side: Side, chunk: Buffer): string {
    if (side === 'server') {
      if (lastSide === 'client' && clientBytes > AMQP_HEADER_BYTES && secretTurns > 0) secretTurns--;
      return wordsOf(chunk);
    }
    const isFirst = clientBytes === 0;
    clientBytes += chunk.length;
    if (secretTurns > 0) return REDACTED;
    // AMQP 1.0 has no decoder.
    if (isFirst && chunk.toString('latin1', 0, 4) === 'AMQP') {
      secretTurns = 1;
      return joinWords(['AMQP', chunk.length > AMQP_HEADER_BYTES ? REDACTED : '']);
    }
    const words = wordsOf(chunk);
    const match = BEFORE_CREDENTIALS.exec(words);
    if (!match) return words;
    // A client may name the mechanism in one request, and send the password in the next.
    secretTurns = match[0] === 'PLAIN' ? 2 : 1;
    return `${words.slice(0, match.index + match[0].length)} ${REDACTED}`;
  }

  return {
    read(side, chunk): Message[] {
      if (chunk.length === 0) return [];
      isSizeOnly ??= isEncrypted(chunk);
      const words = joinWords([sizeWords(chunk.length), isSizeOnly ? '' : describe(side, chunk)]);
      lastSide = side;
      return [{ words, start: 0 }];
    },
    end: () => [],
    isInMessage: () => false,
  };
}
