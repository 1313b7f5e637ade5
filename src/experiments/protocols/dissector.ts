/**
 * The types shared by all protocol parsers. A dissector splits the bytes of a connection into messages, so that each
 * can be logged and an injected fault can delay it. The words of a message are its printable text on one line, which
 * logs show and by which faults select it. An exchange is a request with its reply.
 */

import type { Wait } from '../events/event.ts';
import type { Decode } from '../events/meaning.ts';

/** The end of a connection that sent some bytes. */
export type Side = 'client' | 'server';

/** A fault sees this much of a message. A longer one counts as complete once this much has arrived. */
export const MAX_MESSAGE_BYTES = 64 * 1024;

/** How far an exchange has got in bytes that complete no message. Its decoder keeps this up to date. */
export interface Progress {
  /** Whether the client is streaming its request, and has not ended it. */
  isSending: boolean;
  /** When the head of a possible stream arrived, if that head is reported only together with the first chunk. */
  begunMs?: number;
}

export interface Message {
  /**
   * The message's words as they were sent, joined by single spaces, without the protocol's framing. Credentials that
   * only the protocol can identify are replaced. Other secrets are not masked yet.
   */
  readonly words: string;
  /** Where its bytes begin in the chunk that completed it. 0 if they began in an earlier chunk. */
  readonly start: number;
  /** Set for a request: what it asks for, without its arguments, such as `HSET`, `SELECT` or `PUT /tasks/lint`. */
  readonly operation?: string | undefined;
  /** Set for a request that does not simply await a prompt reply. */
  readonly wait?: Wait | undefined;
  /** Set for a request that says how long its reply may take. A client that leaves after that time has given up. */
  readonly deadlineMs?: number | undefined;
  /** Set for a message with which a client withdraws a request that has no reply yet. */
  readonly cancels?: Message | undefined;
  /** Set for a further part of an exchange whose reply is still to come, from either side: the exchange's request. */
  readonly continues?: Message | undefined;
  /** Set for a request that may be streamed, or whose answer may. */
  readonly progress?: Progress | undefined;
  /** Set for a reply: the message that it answers. */
  readonly request?: Message | undefined;
  /** Set for a reply that reports a fault of the server, or that turns the request down. */
  readonly outcome?: 'failed' | 'rejected' | undefined;
  /** Set for a request that names a secret. Its values are masked, and so must be those of all that answers it. */
  isSecret?: boolean | undefined;
  /** Tells what the message reads or writes. Without this function, that is guessed from the words. */
  readonly decode?: Decode | undefined;
}

/** Reads both directions of one connection. It never changes or holds back a byte, and its memory is bounded. */
export interface Dissector {
  /** The messages that a chunk completes, in their order. It does not throw. */
  read(side: Side, chunk: Buffer): Message[];
  /** The message that the end of a side's bytes completes, if any. */
  end(side: Side): Message[];
  /** Whether a side has sent the start of a message that is not complete yet. */
  isInMessage(side: Side): boolean;
}
