/**
 * The character code at `pos`, or -1 outside the text. `charCodeAt` returns NaN there, which makes V8 deoptimize the
 * caller permanently.
 */
export function codeAt(text: string, pos: number): number {
  return pos >= 0 && pos < text.length ? text.charCodeAt(pos) : -1;
}
