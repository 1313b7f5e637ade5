import type { LineTaker } from './files/line-splitter.ts';
import { isPartialCriLine } from './formats/envelopes/partial-lines.ts';
import { type FormatContext } from './formats/format.ts';
import { type RecordJoiner } from './formats/records/joiner.ts';
import type { GlimpsedEvent } from './glimpsed-event.ts';
import type { LineGlimpser } from './line-glimpser.ts';

/**
 * Keeps from the joiner, and from being decoded, the lines of which a glimpse is enough. A record is handed on once the
 * next begins: should further lines belong to it, it is read wholly.
 */
export class LineSieve implements LineTaker {
  readonly #joiner: RecordJoiner;
  readonly #glimpser: LineGlimpser;
  readonly #context: FormatContext;
  #waiting: GlimpsedEvent | undefined;

  constructor(joiner: RecordJoiner, glimpser: LineGlimpser, context: FormatContext) {
    this.#joiner = joiner;
    this.#glimpser = glimpser;
    this.#context = context;
  }

  take(bytes: Buffer, start: number, end: number, line: number): boolean {
    const joiner = this.#joiner;
    const { heading, columns, margin } = this.#context;
    if (
      heading !== undefined ||
      columns !== undefined ||
      margin !== undefined ||
      isPartialCriLine(bytes, start, end) ||
      !this.#glimpser.knows(bytes, start, end, line, this.#context) ||
      !joiner.endsHere()
    ) {
      this.#readWaiting();
      return false;
    }
    if (this.#waiting !== undefined) joiner.add(this.#waiting);
    this.#waiting = this.#glimpser.read();
    return this.#waiting !== undefined;
  }

  settle(): void {
    this.#readWaiting();
    this.#glimpser.settle();
  }

  #readWaiting(): void {
    const waiting = this.#waiting;
    if (waiting === undefined) return;
    this.#waiting = undefined;
    this.#joiner.push(waiting.raw, waiting.line);
  }
}
