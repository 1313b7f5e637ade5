const ESCAPE = '\u001b';
const COLOURS = /\u001b\[[0-9;?]*[A-Za-z]/g;

/** A text without the escape codes that colour a terminal (ECMA-48): they hide where words begin. */
export function withoutColours(text: string): string {
  return text.includes(ESCAPE) ? text.replace(COLOURS, '') : text;
}
