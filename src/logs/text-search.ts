/**
 * All matches of a global pattern that matches no empty text. `matchAll` copies its pattern at each call, which takes longer
 * than searching a line.
 */
export function allMatches(text: string, pattern: RegExp): RegExpExecArray[] {
  const matches: RegExpExecArray[] = [];
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) matches.push(match);
  return matches;
}

/** A text that is looked for at a known place of many lines; compared four bytes at a time. */
export class Literal {
  readonly text: string;
  /** In bytes of UTF-8. */
  readonly length: number;
  /** Its bytes in fours, then those that are left. */
  readonly #parts: number[] = [];

  constructor(text: string) {
    const bytes = Buffer.from(text);
    this.text = text;
    this.length = bytes.length;
    let at = 0;
    for (; at + 4 <= bytes.length; at += 4) this.#parts.push(bytes.readInt32LE(at));
    this.#parts.push(...bytes.subarray(at));
  }

  /** @throws RangeError where it would reach beyond the view. */
  matchesAt(view: DataView, start: number): boolean {
    const parts = this.#parts;
    const end = start + this.length;
    let at = start;
    let part = 0;
    for (; at + 4 <= end; at += 4) if (view.getInt32(at, true) !== parts[part++]) return false;
    for (; at < end; at++) if (view.getUint8(at) !== parts[part++]) return false;
    return true;
  }
}

let viewed: Buffer | undefined;
let view: DataView = new DataView(new ArrayBuffer(0));

/** A view of some bytes; the latest is kept, since thousands of lines stand in the same. */
export function viewOf(bytes: Buffer): DataView {
  if (bytes !== viewed) {
    viewed = bytes;
    view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }
  return view;
}
