/**
 * Splits the bytes of a line-based protocol, such as SMTP, NATS or memcached, into messages of one or more lines. A
 * line's words are its text without control characters or repeated spaces.
 */

import type { Input, Parser } from './input.ts';
import { wordsOf } from './words.ts';

/** The words of a line, and of the data that it announces. */
export interface Line {
  readonly text: string;
  data?: string;
}

/** The expressions are tested on the words of a line. */
export interface Framing {
  /** A line that the next line continues, in the same message. */
  readonly continued?: RegExp | undefined;
  /** Matches a line that is followed by data. The first group is the data's length. */
  readonly data?: RegExp | undefined;
}

/** Reads the messages of one side. Those without any words are left out. */
export function* readLines(
  input: Input,
  framing: Framing,
  onMessage: (input: Input, lines: readonly Line[]) => void,
): Parser {
  for (;;) {
    const first = yield* input.next();
    // Of the control characters, only white space and the codes from ESC (0x1b) on may begin a line.
    if (first < 0x09 || (first > 0x0d && first < 0x1b)) throw new Error('Not a line of text');
    const lines: Line[] = [];
    input.begin(() => {
      if (lines[0]?.text) onMessage(input, lines);
    });
    let line: Line;
    do {
      line = { text: wordsOf(yield* input.line(true)) };
      if (input.isInMessage) lines.push(line);
      const length = framing.data?.exec(line.text)?.[1];
      if (length !== undefined) line.data = wordsOf(yield* input.payload(Number(length) + 2));
    } while (framing.continued?.test(line.text));
    input.finish();
  }
}
