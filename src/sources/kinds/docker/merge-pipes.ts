/**
 * `docker logs` prints a container's stdout and stderr on two pipes, which are read in no fixed order. This file merges
 * them by each line's timestamp ("stamp"), so that a resumed fetch sees the same order.
 */

import { MAX_LINE_CHARS, STAMP_LENGTH, UTC_STAMP } from '../containers/container-log.ts';
import { asRefusal, type CommandRefusal, type PipeText } from '../containers/program.ts';

/** Several times what the buffers of a pipe hold. If one pipe is this far ahead, the other has nothing earlier. */
const LEAD_CHARS = 2 * 2 ** 20;

/** Whole lines by their stamps, and stdout first among equals, so that every request gives the same order. */
export async function* mergePipes(pieces: AsyncIterable<PipeText>): AsyncGenerator<string> {
  const [out, err] = [new HeldLines(), new HeldLines()];
  const take = (lead: number): string => {
    let text = '';
    while ((out.chars > 0 && err.chars > 0) || out.chars + err.chars > lead)
      text += (err.chars === 0 || (out.chars > 0 && out.stamp <= err.stamp) ? out : err).shift();
    return text;
  };
  let refusal: CommandRefusal | undefined;
  try {
    for await (const [pipe, text] of pieces) {
      (pipe === 0 ? out : err).add(text, pipe === 1);
      yield take(LEAD_CHARS);
    }
  } catch (error) {
    refusal = asRefusal(error);
  }
  out.add('\n', false);
  err.add('\n', true);
  yield take(0);
  if (refusal) throw refusal;
}

/** The lines of one pipe that wait for their turn. */
class HeldLines {
  chars = 0;
  #lines: string[] = [];
  #next = 0;
  #tail = '';

  /** The stamp of the next line. */
  get stamp(): string {
    return this.#lines[this.#next]?.slice(0, STAMP_LENGTH) ?? '';
  }

  /** On stderr, a line without a stamp is docker's own. */
  add(text: string, isStderr: boolean): void {
    const lines = `${this.#tail}${text}`.split('\n');
    this.#tail = lines.pop()?.slice(0, 2 * MAX_LINE_CHARS) ?? '';
    [this.#lines, this.#next] = [this.#lines.slice(this.#next), 0];
    for (const line of lines) {
      const [stamp = ''] = UTC_STAMP.exec(line) ?? [];
      if (stamp === '' && (isStderr || line === '')) continue;
      // Docker stores a long line in parts of 16 KiB, and prints the line's stamp before each.
      const whole = `${stamp}${line.replaceAll(stamp, '')}\n`;
      this.#lines.push(whole);
      this.chars += whole.length;
    }
  }

  shift(): string {
    const line = this.#lines[this.#next++] ?? '';
    this.chars -= line.length;
    return line;
  }
}
