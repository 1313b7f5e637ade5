/**
 * Reports the bytes of one write to a socket to dsdebug, whose answer says whether they are sent, held (`wait`) or
 * lost with the connection (`cut`). A link is the number of the connection, and the origin is the source line that
 * wrote.
 */

import { Buffer } from 'node:buffer';
import { ANSWERS, type Answer, type Origin } from '../protocol.ts';
import { askOrWait, MAX_REPORTED_BYTES } from './gate.ts';

/** What `_writeGeneric` was given. Buffers are not copied. */
export function chunksOf([isList, data, encoding]: unknown[]): Buffer[] {
  const parts = (isList ? data : [{ chunk: data, encoding }]) as {
    chunk: string | Buffer;
    encoding: BufferEncoding;
  }[];
  return parts.map((part) =>
    typeof part.chunk === 'string' ? Buffer.from(part.chunk, part.encoding) : part.chunk,
  );
}

/**
 * A large write takes several reports, but has one answer: the write waits until all pieces are answered, and is cut
 * if any piece is.
 */
export function reportBytes(
  link: number,
  chunks: readonly Buffer[],
  origin: Origin,
  later: (answer: Answer) => void,
): Answer {
  let outcome: Answer = ANSWERS.go;
  let unanswered = 0;
  const hear = (answer: Answer): void => {
    if (answer === ANSWERS.cut || answer === ANSWERS.last) outcome = answer;
    if (answer === ANSWERS.wait) unanswered++;
  };
  for (const piece of piecesOf(chunks))
    hear(
      askOrWait({ type: 'send', link, base64: piece.toString('base64'), ...origin }, (late) => {
        hear(late);
        if (--unanswered === 0) later(outcome);
      }),
    );
  return unanswered > 0 ? ANSWERS.wait : outcome;
}

function* piecesOf(chunks: readonly Buffer[]): Generator<Buffer> {
  let parts: Buffer[] = [];
  let room = MAX_REPORTED_BYTES;
  for (const chunk of chunks)
    for (let at = 0; at < chunk.length;) {
      if (room === 0) {
        yield Buffer.concat(parts);
        [parts, room] = [[], MAX_REPORTED_BYTES];
      }
      const part = chunk.subarray(at, at + room);
      parts.push(part);
      room -= part.length;
      at += part.length;
    }
  yield Buffer.concat(parts);
}
