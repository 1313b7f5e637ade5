/** What a primary of Redis or Valkey sends to a replica after `PSYNC` or `SYNC`: a snapshot, and then its writes. */

import type { Meaning } from '../events/meaning.ts';
import type { Message } from './dissector.ts';
import type { Input, Parser } from './input.ts';
import { joinWords, sizeWords } from './words.ts';

const SNAPSHOT = 'RDB snapshot';
/** A snapshot has a length, or is streamed up to a mark. No line end follows it. */
const FRAMING = /^\$(?:(\d{1,15})|EOF:(.{40}))$/;

export type Phase = 'snapshot' | 'commands';

/** What the primary sends after its reply to `PSYNC`. Undefined if the replica must ask again. */
export function phaseAfter(reply: string): Phase | undefined {
  if (reply.startsWith('FULLRESYNC')) return 'snapshot';
  return /^(?:CONTINUE|RDBCHANNELSYNC)/.test(reply) ? 'commands' : undefined;
}

function snapshotMeaning(): Meaning {
  return { access: 'write', keys: [], head: SNAPSHOT, form: SNAPSHOT };
}

/**
 * Reads a snapshot. Its content is never shown. It is emitted as a message at its first line, so that a fault can
 * hold all of it.
 * @param request the `SYNC` that it answers
 * @returns false if the line was only `$ENDOFF`, the offset that Valkey sends first on a connection for the snapshot
 * alone
 */
export function* readSnapshot(input: Input, request: Message | undefined): Parser<boolean> {
  const line = (yield* input.line()).toString('latin1');
  if (/^\$ENDOFF:[\w -]{1,200}$/.test(line)) {
    input.emit(line.slice(1), {
      request,
      decode: () => ({ ...snapshotMeaning(), access: 'none', head: 'ENDOFF' }),
    });
    return false;
  }
  const [framing, length, mark] = FRAMING.exec(line) ?? [];
  if (!framing) throw new Error('Not the start of a snapshot');
  input.emit(joinWords([SNAPSHOT, length && sizeWords(Number(length))]), {
    request,
    decode: snapshotMeaning,
  });
  if (mark) yield* input.skipThrough(Buffer.from(mark, 'latin1'));
  else yield* input.bytes(Number(length), 0);
  return true;
}
