/** Small, fast searches in strings and bytes, for code that runs on every log line. */

/**
 * All matches of a global pattern, which must not match the empty string. Faster than `matchAll`, which spends longer
 * on copying the pattern than on searching a line.
 */
export function allMatches(text: string, pattern: RegExp): RegExpExecArray[] {
  const matches: RegExpExecArray[] = [];
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) matches.push(match);
  return matches;
}

/** A string that is compared with a known position of many lines, four bytes at a time. */
export class Literal {
  readonly text: string;
  /** In bytes of UTF-8. */
  readonly length: number;
  /** The bytes as 32-bit words, then the remaining single bytes. */
  readonly #parts: number[] = [];

  constructor(text: string) {
    const bytes = Buffer.from(text);
    this.text = text;
    this.length = bytes.length;
    let at = 0;
    for (; at + 4 <= bytes.length; at += 4) this.#parts.push(bytes.readInt32LE(at));
    this.#parts.push(...bytes.subarray(at));
  }

  /** @throws RangeError if the comparison would pass the end of the view. */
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

let cachedBuffer: Buffer | undefined;
let view: DataView = new DataView(new ArrayBuffer(0));

/** A `DataView` of a buffer. The last one is cached, because thousands of lines share a buffer. */
export function viewOf(bytes: Buffer): DataView {
  if (bytes !== cachedBuffer) {
    cachedBuffer = bytes;
    view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }
  return view;
}

/** Whether a sticky pattern matches at a position. */
export function matchesAt(pattern: RegExp, text: string, at: number): boolean {
  pattern.lastIndex = at;
  return pattern.test(text);
}

/** Whether a whole text matches a pattern with wildcards, given as the literal parts around them. */
export function matchesParts(parts: readonly string[], text: string): boolean {
  const first = parts[0] ?? '';
  if (parts.length === 1) return text === first;
  const last = parts.at(-1) ?? '';
  if (!text.startsWith(first) || !text.endsWith(last)) return false;
  let at = first.length;
  for (const part of parts.slice(1, -1)) {
    const found = text.indexOf(part, at);
    if (found < 0) return false;
    at = found + part.length;
  }
  return at <= text.length - last.length;
}
