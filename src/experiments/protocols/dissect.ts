/**
 * Creates the dissector of a connection, which splits its bytes into messages. The dissector detects the protocol
 * from the first bytes and runs its parsers. If the protocol is unknown or a parser fails, each chunk of bytes is one
 * message.
 */

import { chunks } from './chunks.ts';
import { detect, detectUnderway } from './detect.ts';
import type { Dissector, Message, Side } from './dissector.ts';
import { Input, NO_BYTES, type Protocol } from './input.ts';

/** Runs the parsers of a protocol. Once either fails, the rest of the connection is chunks. */
function parse(protocol: Protocol): Dissector {
  const inputs = { client: new Input(protocol.client), server: new Input(protocol.server) };
  let fallback: Dissector | undefined;

  function read(side: Side, chunk?: Buffer): Message[] {
    if (fallback) return fallback.read(side, chunk ?? NO_BYTES);
    const messages: Message[] = [];
    try {
      inputs[side].feed(chunk, messages);
    } catch {
      fallback = chunks(protocol.hidesUnparsed);
      const { start } = inputs[side];
      for (const message of read(side, chunk?.subarray(start))) messages.push({ ...message, start });
    }
    return messages;
  }

  return { read, end: (side) => read(side), isInMessage: (side) => !fallback && inputs[side].isInMessage };
}

/** A dissector for one connection. @param isUnderway whether the connection's login has passed unseen */
export function dissect(isUnderway = false): Dissector {
  let chosen: Dissector | undefined;
  /** The first bytes that are seen may be the end of a login, so each request may tell the protocol. */
  let mayJoin = isUnderway;
  /** The first bytes, while they are too few to tell the protocol. */
  const early = { client: NO_BYTES, server: NO_BYTES };

  function readEarly(side: Side, dissector: Dissector): Message[] {
    const bytes = early[side];
    early[side] = NO_BYTES;
    return bytes.length > 0 ? dissector.read(side, bytes) : [];
  }

  function choose(side: Side, chunk: Buffer): Message[] {
    const offset = early[side].length;
    early[side] = Buffer.concat([early[side], chunk]);
    const protocol = detect(side, early[side]);
    if (protocol === 'undecided') return [];
    chosen = protocol === 'unknown' ? chunks() : parse(protocol);
    mayJoin &&= protocol === 'unknown';
    // Changed in place, because a reply refers to its request by identity.
    return readEarly(side, chosen).map((message) =>
      Object.assign(message, { start: Math.max(0, message.start - offset) }),
    );
  }

  return {
    read(side, chunk) {
      if (chunk.length === 0) return [];
      const joined = mayJoin && side === 'client' && detectUnderway(chunk);
      if (joined) [chosen, mayJoin, early.client, early.server] = [parse(joined), false, NO_BYTES, NO_BYTES];
      // An answer to bytes that told no protocol shows that there is none.
      if (!chosen && early[side === 'client' ? 'server' : 'client'].length > 0) chosen = chunks();
      if (!chosen) return choose(side, chunk);
      if (early[side].length === 0) return chosen.read(side, chunk);
      return [...readEarly(side, chosen), ...chosen.read(side, chunk)];
    },
    end(side) {
      if (early[side].length > 0) chosen ??= chunks();
      return chosen ? [...readEarly(side, chosen), ...chosen.end(side)] : [];
    },
    isInMessage: (side) => (chosen ? chosen.isInMessage(side) : early[side].length > 0),
  };
}
