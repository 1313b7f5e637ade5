/**
 * Finds the lines that must go to the parsers because a stack trace follows closely. In a log with several interleaved
 * writers, a trace may belong to a record some lines above it. A chunk is the part of a file that is read at once.
 */

import { MAX_WAIT_LINES, TRACE_MARK } from '#formats/logs/parsers/records/interleaving';

const MARKS = new RegExp(TRACE_MARK.source, 'gm');

export class TraceFinder {
  readonly #bytes: Buffer;
  #text: string | undefined;
  /** The next trace, or else the end of the chunk, and the start of the first line that it may continue. */
  #mark = -1;
  #from = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  /** @param start the offset of a line, which must not decrease */
  isNear(start: number): boolean {
    if (start > this.#mark) {
      this.#text ??= this.#bytes.toString('latin1');
      MARKS.lastIndex = start;
      this.#from = this.#mark = MARKS.exec(this.#text)?.index ?? this.#text.length;
      for (let lines = 0; lines <= MAX_WAIT_LINES + 1 && this.#from >= start; lines++)
        this.#from = this.#text.lastIndexOf('\n', this.#from - 1);
    }
    return start >= this.#from;
  }
}
